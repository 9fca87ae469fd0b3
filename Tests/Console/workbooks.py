"""Saves workbooks with real programs, and reads them with the console's reader."""

import base64
import io
import os
import pathlib
import subprocess
from collections.abc import Callable, Iterable
from typing import Any

import openpyxl
from openpyxl.cell import Cell

READ = """async ([base64, asShown]) => {
    const { queued } = await import('/assets/lib/modules.js');
    const { isWorkbook, readWorkbook } = await queued(() => import('/assets/lib/workbook/xlsx.js'));
    const { shownText } = await import('/assets/lib/workbook/cell.js');
    const { csvOf } = await import('/assets/lib/workbook/csv.js');
    const file = new File([Uint8Array.from(atob(base64), (each) => each.charCodeAt(0))], 'a.csv');
    if (!await isWorkbook(file)) return null;
    const textOf = asShown ? (cell) => shownText(cell) ?? 'unsupported' : undefined;
    return readWorkbook(file).then(
        (sheets) => sheets.map(({ name, rows }) => ({ name, csv: csvOf(rows, textOf) })),
        (error) => error.message);
}"""


def read_with(
    evaluate: Callable[[str, list[object]], object], file: bytes, as_shown: bool = False,
) -> object:
    """The sheets, the message of a refusal, or None for a file that is no workbook."""
    return evaluate(READ, [base64.b64encode(file).decode(), as_shown])


def workbook(rows: Iterable[list[object]]) -> openpyxl.Workbook:
    """A cell is a value, or a tuple of a value and its number format."""
    book = openpyxl.Workbook()
    sheet = book.worksheets[0]

    def formatted(value: Any, code: str) -> Cell:
        cell = Cell(sheet, 1, 1, value)
        cell.number_format = code
        return cell

    for row in rows:
        if isinstance(row, list):
            row = [formatted(*each) if isinstance(each, tuple) else each for each in row]
        sheet.append(row)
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
    return (folder / f"{source.stem}.{target.partition(':')[0]}").read_bytes()
