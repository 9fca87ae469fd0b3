"""The console's JavaScript modules have no import cycle, and their imports point one way."""

import graphlib
import pathlib
import re

import pytest
from asset_files import FOLDER as ASSETS
from asset_files import SCRIPTS, STATIC_IMPORT, static_imports

pytestmark = pytest.mark.quick

# The layers that each layer may import besides itself. "entry" is the top of the Assets folder.
LOWER_LAYERS = {
    "entry": {"inbox", "admin", "state", "lib"},
    "inbox": {"state", "lib"},
    "admin": {"state", "lib"},
    "state": {"lib"},
    "lib": set(),
}
# The group is empty when the argument is not a plain string.
DYNAMIC_IMPORT = re.compile(r"""\bimport\s*\(\s*(?:['"]([^'"]+)['"]\s*\))?""")
TOP_LEVEL_AWAIT = re.compile(r"^(?:(?:export )?(?:const|let) [^=]+= )?await ", re.MULTILINE)


def specifiers(source: str) -> list[str]:
    return STATIC_IMPORT.findall(source) + DYNAMIC_IMPORT.findall(source)


def layer(module: pathlib.Path) -> str:
    parts = module.relative_to(ASSETS).parts
    return parts[0] if len(parts) > 1 else "entry"


@pytest.fixture(scope="module")
def imports() -> dict[pathlib.Path, list[pathlib.Path]]:
    """Maps each module to the modules that it imports, statically or dynamically."""
    graph = {module: [] for module in sorted(ASSETS.rglob("[!.]*.js"))}
    for module, targets in graph.items():
        for specifier in specifiers(module.read_text()):
            assert specifier.startswith(("./", "../")), (
                f"{module} has an import that is not a literal relative path")
            target = (module.parent / specifier).resolve()
            assert target in graph, f"{module} imports {specifier}, which does not exist"
            targets.append(target)
    return graph


@pytest.mark.parametrize(("source", "expected"), [
    ("import { a } from './a.js';", ["./a.js"]),
    ("import {\n    a, b as c,\n} from '../a.js';", ["../a.js"]),
    ('import * as a from "./a.js";', ["./a.js"]),
    ("import './a.js';", ["./a.js"]),
    ("export { a } from './a.js';", ["./a.js"]),
    ("const load = async () => (await import('./a.js')).open;", ["./a.js"]),
    ("import(`./${name}.js`);", [""]),
    ("export const text = 'a';", []),
])
def test_every_form_of_import_is_recognised(source, expected):
    assert specifiers(source) == expected


def test_there_is_no_import_cycle(imports):
    try:
        graphlib.TopologicalSorter(imports).prepare()
    except graphlib.CycleError as error:
        cycle = [str(module.relative_to(ASSETS)) for module in reversed(error.args[1])]
        pytest.fail("import cycle: " + " -> ".join(cycle))


def test_imports_point_to_lower_layers(imports):
    assert {layer(module) for module in imports} == set(LOWER_LAYERS)
    forbidden = [
        f"{module.relative_to(ASSETS)} imports {target.relative_to(ASSETS)}"
        for module, targets in imports.items() for target in targets
        if layer(target) not in {layer(module), *LOWER_LAYERS[layer(module)]}]
    assert forbidden == []


def test_every_module_but_the_entry_point_is_imported(imports):
    imported = {target for targets in imports.values() for target in targets}
    assert set(imports) - imported == {ASSETS / "app.js", ASSETS / "worker.js"}


def test_the_page_preloads_exactly_the_modules_of_the_first_load():
    page = (ASSETS / "index.html").read_text()
    preloaded = re.findall(r'rel="modulepreload" href="/assets/([^"]+)"', page)
    assert {ASSETS / name for name in preloaded} == static_imports(ASSETS / "app.js")


def test_imports_that_reach_a_top_level_await_are_queued():
    """Safari before 27 fails when two such imports overlap; see lib/modules.js."""
    # The first load has finished before any dynamic import starts.
    awaiting = {module for module in SCRIPTS if TOP_LEVEL_AWAIT.search(module.read_text())}
    awaiting -= static_imports(ASSETS / "app.js")
    assert awaiting
    unqueued = []
    for module in SCRIPTS:
        source = module.read_text().replace("queued(() => import(", "")
        for specifier in DYNAMIC_IMPORT.findall(source):
            target = (module.parent / specifier).resolve()
            if awaiting & {target, *static_imports(target)}:
                unqueued.append(f"{module.relative_to(ASSETS)} imports {specifier}")
    assert unqueued == []
