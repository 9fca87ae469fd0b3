"""Each engine unpacks a workbook and verifies its checksums."""

import datetime
import io
import zipfile

from workbooks import read_with, saved, workbook


def test_a_workbook_is_read_unless_its_checksum_is_wrong(desk):
    file = saved(workbook([n, "王芳", datetime.date(2026, 12, 14)] for n in range(3000)))
    csv = "".join(f"{n},王芳,2026-12-14\n" for n in range(3000))
    assert read_with(desk.tab.evaluate, file) == [{"name": "Sheet", "csv": csv}]
    checksum = zipfile.ZipFile(io.BytesIO(file)).getinfo("xl/worksheets/sheet1.xml").CRC
    damaged = file.replace(checksum.to_bytes(4, "little"), bytes(4))
    assert "is damaged" in read_with(desk.tab.evaluate, damaged)
