"""Tests that monkey patches of the frameworks are few, live in cms/patches/ and fail loudly on upgrade."""

import ast
import hashlib
import inspect
import json
import os
import sys
import sysconfig
from functools import cache
from pathlib import Path

import pytest
from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db.migrations.state import ProjectState
from django.template.utils import get_app_template_dirs
from django.urls import get_resolver
from wagtail.admin.views.bulk_action import BulkAction

from cms.patches import patch
from tests.packages import PACKAGES
from tests.project.test_architecture import ROOT, list_sources

FRAMEWORKS = ("django", "wagtail", "allauth", "willow")
#: The fifteenth, cms/patches/swappable.py, is made on an instance.
MAX_PATCHES = 14
TEMPLATE_DIGESTS = Path(__file__).with_name("overridden_templates.json")


@cache
def is_ours(path):
    # `.ci/run release` installs another Python inside the checkout.
    if Path(path).is_relative_to(sysconfig.get_path("stdlib")):
        return False
    return Path(path).is_relative_to(ROOT) and "site-packages" not in Path(path).parts


def parse_product_modules():
    for path in list_sources(*(f"{package}/*.py" for package in PACKAGES)):
        if not path.is_relative_to(ROOT / "cms/patches"):
            yield path.relative_to(ROOT), list(ast.walk(ast.parse(path.read_text())))


def find_replaced_functions():
    """Return {framework attribute: function} for each attribute replaced by a project function."""
    assert get_resolver().url_patterns  # This imports every view and every wagtail_hooks module.
    replaced = {}
    for module_name, module in list(sys.modules.items()):
        if module_name.partition(".")[0] not in FRAMEWORKS:
            continue
        classes = [value for value in vars(module).values() if issubclass(type(value), type)]
        for owner in (module, *(cls for cls in classes if cls.__module__ == module_name)):
            for name, value in vars(owner).items():
                function = value.fget if type(value) is property else value
                if type(function) is type(patch) and is_ours(function.__code__.co_filename):
                    replaced[f"{owner.__name__}.{name}"] = function
    replaced.pop("wagtail.admin.urls.fn", None)  # This loop variable holds the last hook that was called.
    return {
        name: function for name, function in replaced.items() if "/tests/" not in inspect.getfile(function)
    }


def test_framework_functions_are_replaced_only_by_a_few_documented_patches():
    replaced = find_replaced_functions()
    assert 0 < len(set(replaced.values())) <= MAX_PATCHES, sorted(replaced)
    for name, function in replaced.items():
        assert inspect.getfile(function) == inspect.getfile(patch), f"Use cms.patches.patch for {name}."
        replacement = inspect.getclosurevars(function).nonlocals["replacement"]
        assert replacement.__module__.startswith("cms.patches."), f"Move {name} to cms/patches/."
        assert "\n\n" in (replacement.__doc__ or ""), f"Say in its docstring why {name} is patched."


def find_modified_objects(nodes):
    """Yield each expression whose attribute is set or deleted in a module."""
    for node in nodes:
        if isinstance(node, ast.Attribute) and not isinstance(node.ctx, ast.Load):
            yield node.value
        elif isinstance(node, ast.Call) and getattr(node.func, "id", "") in ("setattr", "delattr"):
            yield node.args[0]


def find_imports(nodes):
    """Yield the local name and the dotted path of everything that a module imports."""
    for node in nodes:
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            for alias in node.names:
                yield alias.asname or alias.name.partition(".")[0], prefix + alias.name


@pytest.mark.lint
def test_other_modules_neither_modify_a_framework_nor_import_allauth_internals():
    offences = []
    for path, nodes in parse_product_modules():
        imports = {name: dotted for name, dotted in find_imports(nodes) if dotted.split(".")[0] in FRAMEWORKS}
        offences += [
            f"{path} imports {dotted}"
            for dotted in imports.values()
            if dotted.startswith("allauth.") and "internal" in dotted.split(".")
        ]
        offences += [
            f"{path}:{target.lineno} modifies {ast.unparse(target)}"
            for target in find_modified_objects(nodes)
            if ast.unparse(target).partition(".")[0] in imports
        ]
    assert offences == []


#: Names that Django documents despite their underscore, and those of named tuples.
DOCUMENTED_NAMES = {
    "_base_manager",
    "_db",
    "_default_manager",
    "_meta",
    "_state",
    "_asdict",
    "_fields",
    "_replace",
}
#: The private names that we use of lxml, http.client, os, and python-docx for its XML.
LIBRARY_NAMES = {"_Element", "_create_connection", "_exit", "_inline", "_p", "_r", "_tbl", "_tr"}


@pytest.mark.lint
def test_other_modules_use_only_the_private_attributes_that_the_project_defines():
    defined = DOCUMENTED_NAMES | LIBRARY_NAMES
    used = {}
    for path, nodes in parse_product_modules():
        for node in nodes:
            match node:
                case ast.FunctionDef(name=name) | ast.Name(id=name, ctx=ast.Store()):
                    defined.add(name)
                case ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store()):
                    defined.add(name)
                case ast.Attribute(attr=name) if name.startswith("_") and not name.endswith("_"):
                    used[name] = str(path)
    assert {name: path for name, path in used.items() if name not in defined} == {}


@pytest.mark.parametrize("name", ["renamed_upstream", "dispatch"], ids=["missing", "only inherited"])
def test_patch_refuses_a_target_that_its_owner_does_not_define(name):
    with pytest.raises(ImproperlyConfigured, match=name):
        patch(BulkAction, name)


def get_upstream_template_digests():
    """Return a digest of each third-party template that the project overrides."""
    folders = [ROOT / "templates", *get_app_template_dirs("templates")]
    ours = {
        str(path.relative_to(folder))
        for folder in filter(is_ours, folders)
        for path in folder.rglob("*")
        if path.is_file()
    }
    return {
        name: hashlib.sha256((folder / name).read_bytes()).hexdigest()[:16]
        for name in sorted(ours)
        for folder in reversed(folders)
        if not is_ours(folder) and (folder / name).is_file()
    }


def test_overridden_templates_have_not_changed_upstream():
    current = get_upstream_template_digests()
    if os.environ.get("WRITE_TEMPLATE_DIGESTS"):
        TEMPLATE_DIGESTS.write_text(json.dumps(current, indent=2) + "\n")
    recorded = json.loads(TEMPLATE_DIGESTS.read_text())
    changed = sorted(name for name in current | recorded if current.get(name) != recorded.get(name))
    assert changed == [], "Compare these templates with upstream, then run `make template-digests`."


def test_migrations_do_not_clear_the_cache_of_swappable_models(settings):
    assert apps.get_swappable_settings_name(settings.AUTH_USER_MODEL) == "AUTH_USER_MODEL"
    assert apps.get_swappable_settings_name("auth.Group") is None
    ProjectState().apps.clear_cache()
    assert apps.get_swappable_settings_name.cache_info().currsize >= 2
    apps.clear_cache()
    assert apps.get_swappable_settings_name.cache_info().currsize == 0
