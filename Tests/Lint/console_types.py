"""Checks the JSDoc types of the console's files that are given as arguments.

tsc would infer misleading types from the other files, such as `null` for a field that is set later.
So it runs on a copy of the console in which their exports have the type `any`.
"""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml
from api_types import declarations

ROOT = Path(__file__).resolve().parents[2]
TSC = [
    "tsc", "--allowJs", "--checkJs", "--strict", "--noEmit", "--target", "es2022",
    "--module", "es2022"]
EXPORT = re.compile(r"^export (?:async )?(?:function|const|let|class) (\w+)", re.MULTILINE)
EXPORT_LIST = re.compile(r"^export \{([^}]*)\}", re.MULTILINE)
VALUE = "export const {}: any;\n"
CLASS = "export class {} {{ constructor(...values: any[]); [member: string]: any }}\n"


def untyped_exports(source: str) -> str:
    listed = re.findall(r"(\w+)\s*(?:,|$)", ",".join(EXPORT_LIST.findall(source)))
    return "export {};\n" + "".join(
        (CLASS if f"export class {name} " in source else VALUE).format(name)
        for name in EXPORT.findall(source) + listed)


def main(files: list[str]) -> int:
    description = yaml.load((ROOT / "docs" / "openapi.yaml").read_text(), yaml.CSafeLoader)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "api.d.ts").write_text(declarations(description))
        for script in [*Path("Sources").rglob("*.js"), *Path("cluster").rglob("*.js")]:
            copy = folder / script
            copy.parent.mkdir(parents=True, exist_ok=True)
            if str(script) in files:
                shutil.copy(script, copy)
            else:
                copy.with_suffix(".d.ts").write_text(untyped_exports(script.read_text()))
        return subprocess.run([*TSC, "api.d.ts", *files], cwd=folder, check=False).returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
