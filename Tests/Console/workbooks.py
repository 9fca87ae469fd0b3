"""Saves workbooks with real programs, and reads them with the console's reader."""

import base64
import io
import os
import pathlib
import subprocess
from collections.abc import Callable, Iterable

import openpyxl

READ = """async (base64) => {
    const { queued } = await import('/assets/lib/modules.js');
    const { isWorkbook, readWorkbook } = await queued(() => import('/assets/lib/workbook/xlsx.js'));
    const file = new File([Uint8Array.from(atob(base64), (each) => each.charCodeAt(0))], 'a.csv');
    if (!await isWorkbook(file)) return null;
    return readWorkbook(file).catch((error) => error.message);
}"""


def read_with(evaluate: Callable[[str, str], object], file: bytes) -> object:
    """The sheets, the message of a refusal, or None for a file that is no workbook."""
    return evaluate(READ, base64.b64encode(file).decode())


def workbook(rows: Iterable[list[object]]) -> openpyxl.Workbook:
    book = openpyxl.Workbook()
    for row in rows:
        book.worksheets[0].append(row)
    return book


def saved(book: openpyxl.Workbook) -> bytes:
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def libreoffice(source: pathlib.Path, target: str, *options: str, locale: str = "en_US") -> bytes:
    """Opens a file in LibreOffice, and saves it in a format such as `xlsx`."""
    folder = source.parent / "libreoffice"
    subprocess.run(
        ["soffice", f"-env:UserInstallation={folder.as_uri()}", "--headless", *options,
         "--convert-to", target, "--outdir", str(folder), str(source)],
        env={**os.environ, "LC_ALL": f"{locale}.UTF-8"}, check=True)
    return (folder / f"{source.stem}.{target}").read_bytes()
