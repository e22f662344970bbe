"""Tests that each PDF or Word document is declared as issued or as a working copy."""

import ast

import pytest

from cms.documents.kinds import issued_kinds, working_copies
from tests.packages import PRODUCT_PACKAGES
from tests.project.test_architecture import ROOT, list_sources

pytestmark = pytest.mark.lint

#: The functions of `cms.documents` that make a PDF or a Word file.
RENDERERS = {
    "pdf.compile",
    "pdf.compile_source",
    "blocks.render_pdf",
    "word.render_docx",
    "pdf_bundle.build_bundle",
}


def find_rendering_functions(source):
    """Return the qualified names of the functions of a module that use one of RENDERERS."""
    tree = ast.parse(source)
    imported = {
        alias.asname or alias.name: f"{node.module}.{alias.name}"
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom)
        for alias in node.names
    }

    def renders(node):
        if not isinstance(node, ast.Name | ast.Attribute):
            return False
        first, dot, rest = ast.unparse(node).partition(".")
        return (imported.get(first, "") + dot + rest).removeprefix("cms.documents.") in RENDERERS

    names = set()
    for node in tree.body:
        is_class = isinstance(node, ast.ClassDef)
        prefix = f"{node.name}." if is_class else ""
        for part in node.body if is_class else [node]:
            if any(map(renders, ast.walk(part))):
                names.add(prefix + getattr(part, "name", "<module>"))
    return names


def test_function_that_renders_is_found_under_any_import():
    source = """
from cms.documents import pdf as files
from cms.documents.word import render_docx

def letter(): return files.compile("a.typ", {})
def pattern(): return re.compile("a")
class Sheet:
    def serve(self): return map(render_docx, [])
"""
    assert find_rendering_functions(source) == {"letter", "Sheet.serve"}


def test_every_function_that_renders_a_document_is_declared():
    rendering = set()
    for path in list_sources(*(f"{package}/*.py" for package in PRODUCT_PACKAGES)):
        module = ".".join(path.relative_to(ROOT).with_suffix("").parts)
        source = path.read_text()
        if "cms.documents" in source and not module.startswith(("cms.documents.", "demo.")):
            rendering |= {f"{module}.{name}" for name in find_rendering_functions(source)}
    functions = [*working_copies, *(kind.render for kind in issued_kinds.values())]
    assert rendering <= {f"{function.__module__}.{function.__qualname__}" for function in functions}
