"""Tests that every module of the project is imported by something.

A module that registers a dashboard panel or a signal does nothing, silently, until it is imported.
"""

import re
from fnmatch import translate

import grimp
import pytest

from cms.core import discovery
from tests.packages import PACKAGES
from tests.project.test_architecture import list_sources

pytestmark = pytest.mark.lint

APPS = [app.name for app in discovery.get_project_apps()]
#: Modules that Django, Wagtail or the project load because of their name or folder.
LOADED_BY_CONVENTION = [
    *(f"*.{name}" for name in discovery.DISCOVERED_MODULES),
    *(f"{app}.{name}" for app in APPS for name in ("apps", "models", "wagtail_hooks")),
    *(f"{app}.{name}" for app in APPS for name in ("import_formats", "vocabularies")),
    *(f"{app}.{name}.*" for app in APPS for name in ("migrations", "templatetags")),
    *(f"{app}.management.commands.*" for app in APPS),
    "cms.cli",
    "cms.settings.*",
    "cms.site.traffic.web_nodes",  # gunicorn.conf.py imports it.
    "cms.wsgi",
]
QUOTED_DOTTED_PATH = re.compile(rf"""["']((?:{"|".join(PACKAGES)})(?:\.\w+)+)["']""")


def test_every_module_is_loaded():
    graph = grimp.build_graph(*PACKAGES, cache_dir=None)
    # Settings and URL patterns name modules, or what they define, in strings.
    quoted = {
        name
        for path in list_sources(*(f"{package}/*.py" for package in PACKAGES))
        for dotted_path in QUOTED_DOTTED_PATH.findall(path.read_text())
        for name in (dotted_path, dotted_path.rpartition(".")[0])
    }
    by_convention = re.compile("|".join(map(translate, LOADED_BY_CONVENTION)))
    pending = {module for module in graph.modules if module in quoted or by_convention.match(module)}
    loaded = set()
    while pending:
        module = pending.pop()
        loaded.add(module)
        package = module.rpartition(".")[0] or module
        pending |= ({package} | graph.find_modules_directly_imported_by(module)) - loaded
    assert graph.modules - loaded == set()
