"""The one-line changes that can be made to services, querysets and rules, and how they are compiled.

No file is modified. A mutable expression `x` is compiled as `changed if __mutant__(name) else x`, so that
one process can switch each change on in turn.
"""

import ast
from collections.abc import Iterator
from copy import copy, deepcopy
from dataclasses import dataclass
from pathlib import Path
from types import CodeType

ROOT = Path(__file__).parents[2]
#: Django is not set up yet. tests/project/test_configuration.py checks that these are the installed apps.
PRODUCT_PACKAGES = {path.parent.name for path in ROOT.glob("*/__init__.py")} - {"benchmarks", "demo", "tests"}
#: The scope is every module or package that has one of these names.
AREAS = ("querysets", "rules", "services")

OPERATOR_SWAPS = {
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq,
    ast.In: ast.NotIn, ast.NotIn: ast.In, ast.Add: ast.Sub, ast.Sub: ast.Add,
}  # fmt: skip
FUNCTION_SWAPS = {"all": "any", "any": "all", "max": "min", "min": "max"}
LOOKUP_SWAPS = {"lt": "lte", "lte": "lt", "gt": "gte", "gte": "gt"}
#: The calls whose arguments are the conditions of a query.
FILTERS = {"Q", "exclude", "filter"}
#: The calls that write. Forgetting one is a mutant.
WRITES = {"delete", "save", "update"}


@dataclass(frozen=True)
class Mutant:
    """One change. Its `name` is "path:line:rank", and identifies it as long as the file is unchanged."""

    name: str
    area: str
    original: ast.expr
    changed: ast.expr

    @property
    def path(self) -> str:
        return self.name.partition(":")[0]

    def __str__(self) -> str:
        return f"{self.name}\n  - {ast.unparse(self.original)}\n  + {ast.unparse(self.changed)}"


def replace(node: ast.AST, **fields: object) -> ast.AST:
    """Return a shallow copy of a node with other values in some fields."""
    node = copy(node)
    vars(node).update(fields)
    return node


def get_called_name(node: ast.AST) -> str:
    """Return "filter" for `rows.filter(…)` or `filter(…)`, and "" for anything but a call."""
    function = getattr(node, "func", None)
    return getattr(function, "attr", getattr(function, "id", ""))


def iter_call_changes(call: ast.Call) -> Iterator[ast.AST]:
    """Yield a call with the opposite function, without one condition, or with the bound of a date moved."""
    name = get_called_name(call)
    if name in FUNCTION_SWAPS and isinstance(call.func, ast.Name):
        yield replace(call, func=ast.Name(FUNCTION_SWAPS[name], ast.Load()))
    if name not in FILTERS or (name == "filter" and isinstance(call.func, ast.Name)):
        return
    for condition in (*call.args, *call.keywords):
        yield replace(
            call,
            args=[other for other in call.args if other is not condition],
            keywords=[other for other in call.keywords if other is not condition],
        )
    for keyword in call.keywords:
        field, _, lookup = (keyword.arg or "").rpartition("__")
        # Columns named "…_at" hold microseconds: no real row falls on their bound.
        if lookup in LOOKUP_SWAPS and not field.endswith("_at"):
            moved = replace(keyword, arg=f"{field}__{LOOKUP_SWAPS[lookup]}")
            yield replace(call, keywords=[moved if other is keyword else other for other in call.keywords])


def iter_changes(node: ast.AST, parent: ast.AST) -> Iterator[ast.AST]:
    """Yield the plausible mistakes in an expression: a missing condition or write, a wrong sign or bound."""
    if isinstance(parent, ast.If) and node is parent.test and not isinstance(node, ast.NamedExpr):
        yield ast.Constant(False)
    if isinstance(parent, ast.Expr) and get_called_name(node) in WRITES:
        yield ast.Constant(None)
    match node:
        case ast.Compare(ops=[operator]) if type(operator) in OPERATOR_SWAPS:
            yield replace(node, ops=[OPERATOR_SWAPS[type(operator)]()])
        case ast.BinOp(op=ast.BitAnd() | ast.BitOr()):
            yield from (node.left, node.right)
        case ast.BinOp(op=ast.Add() | ast.Sub()):
            yield replace(node, op=OPERATOR_SWAPS[type(node.op)]())
        case ast.BoolOp():
            for dropped in node.values:
                values = [value for value in node.values if value is not dropped]
                yield values[0] if len(values) == 1 else replace(node, values=values)
        case ast.UnaryOp(op=ast.Not() | ast.Invert()):
            yield node.operand
        case ast.Call():
            yield from iter_call_changes(node)


def walk(node: ast.AST, names: tuple[str, ...] = (), runs: bool = False) -> Iterator[tuple]:
    """Yield (qualified name, node, parent) for each node that runs when a function or a lambda is called."""
    for field, value in ast.iter_fields(node):
        for child in value if isinstance(value, list) else [value]:
            if not isinstance(child, ast.AST) or field in ("annotation", "returns", "decorator_list"):
                continue
            is_body = field == "body" and isinstance(node, ast.FunctionDef | ast.Lambda)
            if runs or is_body:
                yield ".".join(names), child, node
            name = "" if runs or is_body else getattr(child, "name", None) or getattr(child, "arg", None)
            yield from walk(child, (*names, name) if name else names, runs or is_body)


def get_area(path: str, function: str) -> str | None:
    """Return the area of a function, from its path and its qualified name, or None if it is out of scope."""
    parts = path.removesuffix(".py").split("/")
    if "QuerySet." in function:  # A short queryset lives beside its model.
        return "querysets"
    if "personal_data" in parts:  # These modules erase and purge.
        return "services"
    return next((part for part in reversed(parts) if part in AREAS), None)


def find_mutants(path: str, tree: ast.Module) -> list[Mutant]:
    """Return the mutants of the functions of a module that are in scope."""
    mutants: list[Mutant] = []
    for function, node, parent in walk(tree):
        if area := get_area(path, function):
            for changed in iter_changes(node, parent):
                name = f"{path}:{node.lineno}:{len(mutants)}"
                mutants.append(Mutant(name, area, node, deepcopy(changed)))
    return mutants


def list_mutants() -> list[Mutant]:
    """Return every mutant of the scope, in a stable order."""
    mutants = []
    for package in sorted(PRODUCT_PACKAGES):
        for file in sorted((ROOT / package).rglob("*.py")):
            if "migrations" not in file.parts:
                path = file.relative_to(ROOT).as_posix()
                mutants += find_mutants(path, ast.parse(file.read_text()))
    return mutants


def compile_with_mutants(path: str, source: str, names: set[str]) -> CodeType:
    """Compile a module so that each named mutant takes effect whenever `__mutant__(its name)` is true."""
    tree = ast.parse(source)
    by_node: dict[ast.AST, list[Mutant]] = {}
    for mutant in find_mutants(path, tree):
        if mutant.name in names:
            by_node.setdefault(mutant.original, []).append(mutant)

    class Switcher(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST:
            switched = self.generic_visit(node)
            for mutant in by_node.get(node, ()):
                is_on = ast.Call(ast.Name("__mutant__", ast.Load()), [ast.Constant(mutant.name)], [])
                switched = ast.copy_location(ast.IfExp(is_on, mutant.changed, switched), node)
            return switched

    return compile(ast.fix_missing_locations(Switcher().visit(tree)), ROOT / path, "exec", dont_inherit=True)
