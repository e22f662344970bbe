"""The search for what still names a person after their erasure."""

from dataclasses import replace

import pytest
from django.contrib.sessions.models import Session

from association.privacy.services import remaining_mentions
from association.privacy.services.remaining_mentions import (
    find_remaining_mentions,
    get_phone_search_terms,
    load_remaining_mentions,
    merge_search_results,
)
from cms.core import audit
from cms.privacy.subjects import Subject
from tests.association.privacy.services.erasure_helpers import MENTION, NAME, erase_rows
from tests.association.privacy.services.factories import create_row

ZOE = Subject(names=(("Zoé", "Canari"),))
COLLEGE = "membership.College"


def test_own_phone_numbers_are_searched_in_every_notation_but_not_a_switchboard(person):
    person.phone = "06 12 34 56 78"
    person.save()
    for former in ("06 98 76 54 32", "05 61 00 00 00", ""):
        audit.record(person, "wagtail.edit", changes={"phone": [former, person.phone]})
    create_row("people.Person", phone="05 61 00 00 00")

    terms = set(get_phone_search_terms(person))

    assert {"06 12 34 56 78", "0612345678", "+33 6 12 34 56 78", "+33(0)612345678", "06.98.76.54.32"} <= terms
    assert terms.isdisjoint({"05 61 00 00 00", ""})
    assert get_phone_search_terms(None) == ()


@pytest.mark.parametrize(
    ("text", "is_found"),
    [
        (MENTION, True),
        ("Au 06.12.34.56.78", True),
        ("https://x.invalid/in/zo%C3%A9-canari/", True),
        ("Zo&eacute; Canari", True),
        ('"Zo\\u00e9 Canari"', True),
        ("Zoé Cănari", True),
        ("Paul Canari", False),
        ("Zoé Merle", False),
    ],
)
def test_name_or_number_is_found_however_it_is_encoded(search_only, text, is_found):
    search_only(COLLEGE)
    college = create_row(COLLEGE, description=text)

    results = find_remaining_mentions(ZOE, ("06.12.34.56.78",))

    found = {COLLEGE: {"fields": ["description"], "number": 1, "keys": [college.pk]}}
    assert results == (found if is_found else {})


@pytest.mark.parametrize(
    ("answer", "is_found"),
    [
        ({"nom": "Canari", "ville": "Albi", "prenom": "Zoé"}, True),
        ({"photo": "portraitZoeCanari2.jpg"}, True),
        ({"nom": "Canari", "prenom": "Mazoe"}, False),
    ],
)
def test_name_is_found_across_the_answers_of_a_form_or_inside_a_word(search_only, answer, is_found):
    search_only("wagtailforms.FormSubmission")
    create_row("wagtailforms.FormSubmission", form_data=answer)

    assert bool(find_remaining_mentions(ZOE)) is is_found


def test_name_split_over_two_columns_is_found_and_every_row_is_counted(search_only, monkeypatch):
    search_only("people.Invitation")
    monkeypatch.setattr(remaining_mentions, "MAX_REPORTED_ROWS", 1)
    first, _ = (create_row("people.Invitation", first_name="Zoé", last_name="Canari") for _ in range(2))

    (result,) = find_remaining_mentions(ZOE).values()

    assert (result["number"], result["keys"]) == (2, [first.pk])
    assert "last_name" in result["fields"]
    assert find_remaining_mentions(replace(ZOE, names=())) == {}


def test_secrets_and_confidential_tables_are_not_searched(search_only):
    secrets = {
        "people.User": {"password": NAME},
        "people.InterestLink": {"company": NAME},
        "people.RoleAssignment": {"role": NAME},
        "mfa.Authenticator": {"data": {"secret": NAME}},
        "sessions.Session": {"session_data": NAME},
        "outbox.Message": {"text": NAME, "is_secret": True},
    }
    search_only(*secrets, COLLEGE)
    for label, values in secrets.items():
        create_row(label, **values)
    assert find_remaining_mentions(ZOE) == {}

    create_row("outbox.Message", text=NAME)
    create_row("outbox.Message", subject=NAME, is_secret=True)
    assert find_remaining_mentions(ZOE)["outbox.Message"]["fields"] == ["subject", "text"]


def test_second_search_adds_to_the_first_and_marks_what_it_no_longer_finds():
    def entry(fields, number, keys):
        return {"fields": fields, "number": number, "keys": keys}

    first = {"a": entry(["x"], 1, [1]), "b": entry(["x"], 2, [1, 2]), "c": entry(["x"], 9, [])}
    second = {"b": entry(["y", "x"], 1, [3]), "c": entry(["x"], 4, []), "d": entry(["x"], 1, [4])}

    assert merge_search_results(first, second) == {
        "a": first["a"] | {"is_still_found": False},
        "b": entry(["x", "y"], 3, [1, 2, 3]),
        "c": entry(["x"], 9, []),
        "d": second["d"],
    }


def test_results_list_what_staff_must_correct_first_and_never_a_secret_key():
    college, _ = create_row(COLLEGE), create_row(COLLEGE)
    invoice = create_row("finance.Invoice")
    session = create_row("sessions.Session")
    found = {
        "finance.Invoice": (["customer_name"], invoice.pk),
        COLLEGE: (["description", "removed_column"], college.pk),
        "sessions.Session": (["session_data"], session.pk),
        "wagtailsearch.IndexEntry": (["object_id"], 1),
        "removed.Table": (["name"], 1),
    }
    results = {
        label: {"fields": fields, "number": 1, "keys": [key]} for label, (fields, key) in found.items()
    }

    lines = load_remaining_mentions(results)

    assert [(line.model, len(line.fields), line.rows, bool(line.reason)) for line in lines] == [
        (type(college), 1, [college], False),
        (Session, 1, [], False),
        (type(invoice), 1, [invoice], True),
    ]


@pytest.mark.parametrize(
    ("recorded", "typed"), [("LEFEVRIER", "Lefèvrier"), ("Etoelle", "ÉTŒLLE"), ("Noel-Lenoel", "Noël Lenoël")]
)
def test_unaccented_name_is_erased_and_found_in_accented_text(search_only, recorded, typed):
    search_only(COLLEGE, "core.AuditEntry")
    subject = Subject(names=(("HELENE", recorded),))
    college = create_row(COLLEGE, description=f"Voir Hélène {typed}")
    audit.record(college, "wagtail.edit", changes={"description": ["", college.description]})
    assert find_remaining_mentions(subject).keys() == {COLLEGE, "core.AuditEntry"}

    erase_rows("core.AuditEntry", subject)

    assert find_remaining_mentions(subject).keys() == {COLLEGE}


def test_full_name_stored_as_a_last_name_is_searched(search_only):
    search_only(COLLEGE)
    create_row(COLLEGE, description=MENTION)

    assert COLLEGE in find_remaining_mentions(Subject(names=(("", "Zoé Canari"),)))


def test_numbers_and_choices_are_not_searched(search_only):
    search_only("people.Person")
    create_row("people.Person", pk=9_876_543, to_confirm="identity")

    assert find_remaining_mentions(Subject(names=(("", "Identity"),)), ("9876543",)) == {}
