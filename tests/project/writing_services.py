"""Which services write, and which functions a test calls by name."""

import ast
import inspect
from collections.abc import Callable, Iterator
from pathlib import Path
from types import CodeType, ModuleType

import pytest
from django.conf import settings
from django.tasks import Task

from tests.packages import PRODUCT_PACKAGES

#: A function writes if it names one of these, or a private function of its module that does.
WRITES = {
    "atomic",
    "bulk_create",
    "bulk_update",
    "create",
    "delete",
    "get_or_create",
    "save",
    "update_or_create",
}


def list_writing_services() -> list[str]:
    """Return the dotted names of the public functions that write, in the modules and packages `services`."""
    services = []
    for package in PRODUCT_PACKAGES:
        for file in sorted(Path(settings.BASE_DIR, package).rglob("*.py")):
            parts = file.relative_to(settings.BASE_DIR).with_suffix("").parts
            if "services" in parts:
                module = ".".join(parts).removesuffix(".__init__")
                services += [f"{module}.{name}" for name in find_writing_functions(file.read_text())]
    return services


def find_writing_functions(source: str) -> list[str]:
    functions = {node.name: node for node in ast.parse(source).body if isinstance(node, ast.FunctionDef)}

    def writes(name: str, callers: set[str]) -> bool:
        nodes = list(ast.walk(functions[name]))
        if any(map(is_write, nodes)):
            return True
        names = {node.id for node in nodes if isinstance(node, ast.Name) and node.id.startswith("_")}
        return any(writes(helper, callers | {name}) for helper in (names & set(functions)) - callers)

    return [name for name in functions if not name.startswith("_") and writes(name, set())]


def is_write(node: ast.AST) -> bool:
    match node:
        case ast.Attribute(attr=name) if name in WRITES:
            return True
        case ast.Attribute(value=ast.Name(id="audit"), attr="record"):
            return True
        case ast.Call(func=ast.Attribute(attr="update"), args=[]):  # That of a dict or a set takes a value.
            return True
    return False


def list_named_functions(items: list[pytest.Function]) -> set[str]:
    """Return the dotted names of the functions that these tests name, or that the helpers of their files do.

    Fixtures and the factories of other files do not count: nothing asserts what they do.
    """
    names = set()
    seen = set()

    def visit(value: object, test_module: str) -> None:
        if isinstance(value, Task):
            value = value.func
        if not inspect.isfunction(value):
            return
        function = inspect.unwrap(value)
        names.add(f"{function.__module__}.{function.__name__}")
        if function.__module__ == test_module and function not in seen:
            seen.add(function)
            for named in iter_named_values(function):
                visit(named, test_module)

    for item in items:
        parameters = item.callspec.params.values() if hasattr(item, "callspec") else []
        for value in [item.function, *parameters]:
            visit(value, item.module.__name__)
    return names


def iter_named_values(function: Callable) -> Iterator[object]:
    """Yield the global values that a function names, and the attributes that it names in modules."""
    names = set(iter_names(function.__code__))
    for name in names & function.__globals__.keys():
        value = function.__globals__[name]
        if isinstance(value, ModuleType):
            yield from (vars(value)[attribute] for attribute in names & vars(value).keys())
        else:
            yield value


def iter_names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):  # A lambda, a comprehension or an inner function.
            yield from iter_names(constant)
