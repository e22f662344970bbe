"""Tests of the templates and stylesheets: where they are, and that what they name exists."""

import re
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
