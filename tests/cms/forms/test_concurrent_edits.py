"""The merge of a submitted form with the values that somebody else stored."""

from datetime import date, time, timedelta
from decimal import Decimal

import pytest
from django import forms
from django.http import HttpResponse, QueryDict
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.http import urlencode
from hypothesis import given
from hypothesis import strategies as st

from association.meetings.forms import make_time_field
from cms.backoffice.fields import LastDayField, NativeDateField
from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.rules import Outcome, merge_value
from tests.cms.forms.helpers import answer_conflicts, read_form

CHOICES = [("a", "Albi"), ("f", "Foix"), ("r", "Rodez")]
VALUES = st.sampled_from(["", "a", "b"])


class RecordForm(forms.Form):
    title = forms.CharField(required=False)
    text = forms.CharField(widget=forms.Textarea, required=False)
    on = NativeDateField("Date", required=False)
    end_on = LastDayField("Jusqu’au", required=False)
    begins = make_time_field("De", required=False)
    amount = forms.DecimalField(localize=True, required=False)
    is_public = forms.BooleanField(required=False)
    is_free = forms.NullBooleanField()
    city = forms.ChoiceField(choices=CHOICES, widget=forms.RadioSelect, required=False)
    cities = forms.MultipleChoiceField(choices=CHOICES, widget=forms.CheckboxSelectMultiple, required=False)
    seen = forms.CharField(widget=forms.HiddenInput, required=False)
    password = forms.CharField(widget=forms.PasswordInput, required=False)


def show(form):
    track_edits(form)
    conflicts = render_to_string("cms/forms/concurrent_edits.html", {"form": form})
    return HttpResponse(f"<form>{conflicts}{form}</form>")


def open_form(**stored):
    return read_form(show(RecordForm(initial=stored)))


def submit(data, *, always_ask=False, **stored):
    form = RecordForm(QueryDict(urlencode(data, doseq=True).replace("%0A", "%0D%0A")), initial=stored)
    merge_edits(form, record=None, always_ask=always_ask)
    form.is_valid()
    return form


@given(displayed=VALUES, stored=VALUES, submitted=VALUES)
def test_merge_loses_no_change_and_asks_only_about_two_different_ones(displayed, stored, submitted):
    outcome = merge_value(displayed=displayed, stored=stored, submitted=submitted)
    changes = {stored, submitted} - {displayed}
    assert (outcome == Outcome.CONFLICT) == (len(changes) == 2)
    if outcome != Outcome.CONFLICT:
        assert changes <= {stored if outcome == Outcome.STORED else submitted}


@pytest.mark.parametrize(
    ("name", "first", "second"),
    [
        ("text", "Un\ndeux", ""),
        ("on", date(2027, 2, 9), date(2027, 5, 27)),
        ("end_on", date(2027, 2, 1), None),
        ("begins", time(17, 30), time(9)),
        ("amount", Decimal("1200.50"), Decimal(0)),
        ("is_public", True, False),
        ("is_free", False, None),
        ("city", "a", ""),
        ("cities", ["a", "r"], []),
    ],
)
def test_untouched_field_takes_the_other_value(name, first, second):
    for displayed, stored in ((first, second), (second, first)):
        form = submit(open_form(**{name: displayed}) | {"title": "Le mien"}, **{name: stored})
        assert not form.errors
        assert form.cleaned_data["title"] == "Le mien"
        assert form.cleaned_data[name] == stored


@pytest.mark.parametrize(
    ("answer", "kept"), [("stored", "Le sien"), ("submitted", "Le mien"), ("both", "Le sien\n\nLe mien")]
)
def test_conflict_is_asked_until_it_is_answered(answer, kept):
    page = show(submit(open_form(text="Avant") | {"text": "Le mien"}, text="Le sien"))
    assert submit(read_form(page), text="Le sien").errors
    assert submit(answer_conflicts(page, answer), text="Un troisième").errors
    form = submit(answer_conflicts(page, answer), text="Le sien")
    assert not form.errors
    assert form.cleaned_data["text"] == kept


def test_conflict_shows_labels_and_french_dates():
    form = submit(open_form() | {"city": "a", "on": "2027-02-09"}, city="f", on=date(2027, 5, 27))
    texts = [(conflict.stored_text, conflict.submitted_text) for conflict in form.concurrent_edits.conflicts]
    assert texts == [("27 mai 2027", "9 février 2027"), ("Foix", "Albi")]


def test_merged_value_can_be_changed_back_once_it_was_shown():
    refused = submit(open_form(city="a") | {"amount": "beaucoup"}, city="f")
    data = read_form(show(refused))
    assert data["city"] == ["f"]
    assert submit(data | {"city": "a"}, city="f").cleaned_data["city"] == "a"


def test_proposed_recipients_do_not_change_unseen():
    form = submit(open_form(cities=["a"]), always_ask=True, cities=["a", "f"])
    assert [conflict.key for conflict in form.concurrent_edits.conflicts] == ["cities"]


def test_proposed_day_stays_after_midnight():
    yesterday = timezone.localdate() - timedelta(days=1)
    form = submit(open_form(on=yesterday), always_ask=True, on=timezone.localdate())
    assert not form.errors
    assert form.cleaned_data["on"] == yesterday


def test_hidden_field_and_password_are_left_alone():
    form = submit(open_form(seen="version 1", password="secret"), seen="version 2", password="autre")
    assert (form.cleaned_data["seen"], form.cleaned_data["password"]) == ("version 1", "")
    assert "password" not in form.concurrent_edits.snapshot.digests
