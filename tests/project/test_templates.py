"""Tests of the templates and stylesheets: where they are, and that what they name exists."""

import re
from itertools import takewhile
from pathlib import Path

import pytest
from django.conf import settings
from django.forms.renderers import DjangoTemplates
from django.template import TemplateDoesNotExist
from django.template.loader import get_template

from tests.packages import PACKAGES
from tests.project.test_architecture import find_matching_lines, list_sources

ROOT = Path(settings.BASE_DIR)
#: Matches a literal template name in an include or extends tag, not a variable.
NAMED = re.compile(r"""{%-?\s*(?:include|extends)\s+(["'])(?P<name>[^"']+)\1""")


def find_template_references():
    """Return the distinct (referenced template, location) pairs."""
    return sorted(
        {
            (match["name"], str(path.relative_to(ROOT)))
            for path in list_sources("templates/*", "*/templates/*")
            if path.suffix in (".html", ".txt", ".svg", ".xml")
            for match in NAMED.finditer(path.read_text())
        }
    )


def test_included_and_extended_templates_exist():
    references = find_template_references()
    assert len(references) > 100
    missing = []
    for name, location in references:
        try:
            # Form widget templates are found by Django's form renderer.
            (DjangoTemplates().get_template if name.startswith("django/forms/") else get_template)(name)
        except TemplateDoesNotExist:
            missing.append((name, location))
    assert missing == []


@pytest.mark.parametrize(
    "tag", ['{% include "gone.html" %}', "{% extends 'gone.html' %}", '{% include "gone.html" with a=b %}']
)
def test_template_reference_is_detected_in_every_syntax(tag):
    assert NAMED.search(tag)["name"] == "gone.html"


def test_record_ids_and_years_have_no_thousands_separator():
    """In French, {{ row.pk }} renders as « 5 113 », which breaks lookups in forms and URLs."""
    localized_pk = re.compile(r"{{\s*[\w.]+\.(pk|\w*year)\s*}}")
    assert find_matching_lines(localized_pk, list_sources("templates/*.html", "*/templates/*.html")) == []


#: The folders that belong to no package: shared parts, and the overrides of Wagtail and allauth.
SHARED_FOLDERS = {
    "templates": {
        "components", "icons", "account", "allauth", "mfa", "socialaccount", "usersessions", "wagtailadmin",
        "wagtailcore", "wagtaildocs", "wagtailforms", "wagtailimages",
    },
    "static": {"fonts", "help", "img"},
}  # fmt: skip
#: The classes that Wagtail and Leaflet write.
FOREIGN_CLASS_PREFIXES = (
    "bulk-action-checkbox", "form-side", "no-children", "skiplink",
    "c-sf-", "struct-block",
    "w-", "leaflet-", "sidebar", "menuitem-", "has-messages", "content-wrapper", "actions--",
)  # fmt: skip
#: The kinds of template, and so the names of folders that need no package of the same name.
KIND_FOLDERS = {"backoffice", "emails", "documents", "espace", "includes"}


@pytest.mark.parametrize("root", SHARED_FOLDERS)
@pytest.mark.lint
def test_folders_mirror_the_code(root):
    """A folder is a package's, or it groups a package's files by kind or one level further."""
    misplaced = set()
    for path in list_sources(f"{root}/*/*"):
        parts = path.relative_to(ROOT / root).parent.parts
        package = list(takewhile(lambda part: part not in KIND_FOLDERS, parts))
        is_mirrored = package and any(
            ROOT.joinpath(*package[:depth], "__init__.py").exists()
            for depth in {len(package), max(len(package) - 1, 1)}
        )
        if not is_mirrored and parts[0] not in SHARED_FOLDERS[root]:
            misplaced.add("/".join(parts))
    assert misplaced == set()


def test_every_template_named_by_the_code_exists():
    """Code names a template by its whole path. Most e-mails and documents are rendered by slow tests only."""
    named = re.compile(r'"((?:[a-z_]+/)+\w+\.(?:html|typ))"')
    paths = [path for path in list_sources("*.py") if path.relative_to(ROOT).parts[0] in PACKAGES]
    names = {name for path in paths for name in named.findall(path.read_text())}
    own_names = {name for name in names if not name.startswith(("wagtail", "django/"))}
    assert len(own_names) > 300
    existing = {
        str(path).partition("/templates/")[2] for path in list_sources("templates/*", "*/templates/*")
    }
    assert own_names - existing == set()


@pytest.mark.lint
def test_every_styled_class_is_written_somewhere():
    """A class that ends with a variable, such as `level--{{ name }}`, counts for all its endings."""
    written = " ".join(
        path.read_text()
        for path in list_sources("*.py", "*.html", "*.svg", "*.js")
        if not path.is_relative_to(ROOT / "tests")
    )
    words = set(re.findall(r"[\w-]+", written))
    styles = re.sub(r"(?s)/\*.*?\*/", "", "".join(path.read_text() for path in list_sources("static/*.css")))
    selectors = " ".join(re.findall(r"([^{};]+)\{", styles))
    unused = {
        name
        for name in re.findall(r"\.([a-z][\w-]*)", selectors)
        if not {name, re.sub(r"(--|__)[a-z0-9]+$", r"\1", name)} & words
        and not name.startswith(FOREIGN_CLASS_PREFIXES)
    }
    assert unused == set()


#: Matches a line that starts with punctuation, whatever conditions come before it.
LEADING_PUNCTUATION = re.compile(
    r"^ *(?:{% (?:end)?(?:if|elif|else|for|with)\b[^%]*%})*(?:[,.)]|&nbsp;|\u00a0).*", re.MULTILINE
)
#: Matches the parts of a template in which a line break is not a space on the page.
JOINED_LINES = re.compile(r"{% (sentence|comment)\b.*?{% end\1 %}|<(style|script)\b.*?</\2>", re.DOTALL)


def find_detached_punctuation(source: str) -> list[str]:
    """Return the lines whose first sign would follow a stray space."""
    source = JOINED_LINES.sub("…", source)
    source = re.sub(r"\s+(?={% el)", "", source)  # An `else` does not follow the line above it.
    return LEADING_PUNCTUATION.findall(source)


def test_no_line_break_detaches_punctuation_from_its_word():
    """The formatter may put two adjacent conditions on two lines. Wrap such a text in {% sentence %}."""
    detached = "{{ name }}\n{% if role %}, {{ role }}{% endif %}"
    assert find_detached_punctuation(detached) == ["{% if role %}, {{ role }}{% endif %}"]
    lines = {path: find_detached_punctuation(path.read_text()) for path in list_sources("templates/*.html")}
    assert {path: found for path, found in lines.items() if found} == {}
