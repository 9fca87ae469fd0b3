"""The table and the summary of test durations."""

import durations


def test_tests_and_files_are_ranked_across_reports(tmp_path, monkeypatch):
    monkeypatch.setattr(durations, "SHOWN", 2)
    reports = {
        "one.xml": '<s><testcase classname="api.test_a" name="x" time="3"/>'
                   '<testcase classname="api.test_a" name="y" time="2.25"/></s>',
        "two.xml": '<s><testcase classname="test_b" name="z" time="4"/></s>',
        "crashed.xml": "<s><testcase"}
    for name, text in reports.items():
        (tmp_path / name).write_text(text)
    table = tmp_path / "durations.tsv"
    summary = durations.record([tmp_path / name for name in [*reports, "missing.xml"]], table)
    assert table.read_text() == "4.000\ttest_b\tz\n3.000\tapi/test_a\tx\n2.250\tapi/test_a\ty\n"
    assert [line.strip() for line in summary] == [
        "slowest tests", "4 s  test_b: z", "3 s  api/test_a: x",
        "slowest files", "5 s  api/test_a", "4 s  test_b"]
