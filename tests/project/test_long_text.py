"""Tests that a long link is kept whole, and that text that is too long is refused rather than cut."""

import ast
import re

import pytest
from django import forms
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from icalendar import Calendar
from wagtail import blocks

from association.groups.services.meetings import convene
from association.meetings.emails import get_calendar_event
from association.meetings.forms import MeetingScheduleForm
from cms.core.cleaners import MAX_URL_LENGTH, clean_website
from cms.core.errors import BusinessRuleError, check_length
from cms.core.fields import validate_indexed_url
from cms.mail.calendar import build_calendar
from cms.mail.models import Message
from tests import factories
from tests.packages import PACKAGES
from tests.project.test_architecture import ROOT, list_sources

LINK = "https://teams.invalid/l/meetup-join/19%3ameeting_".ljust(MAX_URL_LENGTH, "a")
PRODUCT = [f"{package}/*.py" for package in PACKAGES if package != "demo"]


def test_every_column_that_holds_a_url_takes_2000_characters():
    lengths = {
        str(field): field.max_length
        for model in apps.get_models()
        if model.__module__.partition(".")[0] in PACKAGES
        for field in model._meta.local_fields
        if isinstance(field, models.URLField)
        or (isinstance(field, models.CharField) and re.search(r"(^|_)(url|link|website)$", field.name))
    }
    assert len(lengths) > 20
    assert {name: length for name, length in lengths.items() if length != 2000} == {}


def test_no_form_field_or_block_gives_a_url_a_limit_of_its_own():
    offences = [
        f"{path}:{node.lineno}"
        for path in list_sources(*PRODUCT)
        if "migrations" not in path.parts and re.search("URL(Field|Block)", text := path.read_text())
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Call) and getattr(node.func, "attr", "") in ("URLField", "URLBlock")
        for option in node.keywords
        if option.arg == "max_length" and ast.unparse(option.value) != "MAX_URL_LENGTH"
    ]
    assert offences == []


def test_longest_link_is_accepted_by_forms_blocks_and_imports():
    assert MeetingScheduleForm({"link": LINK}).fields["link"].clean(LINK) == LINK
    assert blocks.URLBlock().clean(LINK) == clean_website(LINK) == LINK
    validate_indexed_url(LINK)
    with pytest.raises(ValidationError, match="trop longue"):
        validate_indexed_url(LINK.replace("a", "é"))


def test_text_that_is_too_long_is_refused_and_shown_again():
    form = MeetingScheduleForm({"link": f"{LINK}b"})
    assert "2000 caractères" in form.errors["link"][0]
    assert f'value="{LINK}b"' in str(form["link"])


@pytest.mark.parametrize(
    "field",
    [
        forms.CharField(max_length=9),
        forms.CharField(max_length=9, widget=forms.Textarea),
        forms.EmailField(),
        blocks.CharBlock(max_length=9).field,
    ],
)
def test_widget_does_not_let_the_browser_cut_a_text(field):
    assert " maxlength" not in field.widget.render("name", "")


def test_no_template_or_script_lets_the_browser_cut_a_text():
    """Give a hand-written input `pattern=".{0,300}"` and a `title`, and call check_length() on its value."""
    paths = [path for path in list_sources("templates/*.html", "static/*.js") if "vendor" not in path.parts]
    pattern = re.compile(r"(?<!data-)maxlength", re.IGNORECASE)
    assert [str(path.relative_to(ROOT)) for path in paths if pattern.search(path.read_text())] == []


def test_no_service_cuts_a_typed_text():
    """Call check_length() instead."""
    pattern = re.compile(r"\b(reason|because|note|answer|comment|title|text)\.strip\(\)\[:")
    assert [str(path) for path in list_sources(*PRODUCT) if pattern.search(path.read_text())] == []
    assert check_length(" abc ", 3) == "abc"
    with pytest.raises(BusinessRuleError, match="4 caractères, pour 3 au plus"):
        check_length("abcd", 3)


@pytest.mark.django_db
def test_longest_link_reaches_an_invitee_in_the_email_and_its_calendar_file():
    group = factories.create_working_group()
    factories.create_group_role(group, factories.create_person(email="marc@essais.invalid"))
    meeting = factories.create_group_meeting(group, link=LINK)
    convene(meeting=meeting)
    message = Message.objects.get(kind="groups.convocation")
    assert LINK in message.text and LINK in message.html
    calendar = build_calendar([get_calendar_event(meeting)])
    assert max(map(len, calendar.splitlines())) <= 75
    assert Calendar.from_ical(calendar).walk("VEVENT")[0]["url"] == LINK
