"""Declarations of interests: their recording, their readers, their status and their reminders."""

from datetime import date, timedelta

import pytest

from association.people.models import InterestDeclaration, Person
from association.people.models.interests import hash_declarant_email
from association.people.services import declarations
from cms.core.errors import BusinessRuleError
from tests.association.row_factories import days_from_today, get_annotations
from tests.effects import record_effects
from tests.factories import UserFactory, create_person

LINK = {"company": "Labo", "nature": "speaking", "start_on": date(2025, 3, 1), "amount_band": "none"}


def declare(person, **values):
    defaults = {"nothing_to_declare": True, "source": "paper"}
    return declarations.declare_interests(person=person, **defaults | values)


def store_declaration(person, expires_in):
    return InterestDeclaration.objects.create(
        person=person, declared_on=days_from_today(expires_in - 365), valid_until=days_from_today(expires_in)
    )


def test_declaration_stores_its_links_and_lasts_a_year(anne):
    links = [
        LINK | {"subject": None, "DELETE": "x"},
        LINK | {"subject": "Congrès", "end_on": LINK["start_on"]},
    ]

    with record_effects() as effects:
        declaration = declare(
            anne, nothing_to_declare=False, links=links, on=date(2025, 6, 1), user=anne.user
        )

    assert (declaration.valid_until, declaration.recorded_by) == (date(2026, 6, 1), anne.user)
    assert list(declaration.links.values_list("company", "subject", "end_on")) == [
        ("Labo", "", None),
        ("Labo", "Congrès", LINK["start_on"]),
    ]
    assert (effects.actions, effects.emails) == (["people.declare_interests"], [])


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"links": [LINK]}, "à la fois"),
        ({"nothing_to_declare": False}, "au moins un lien"),
        ({"on": days_from_today(1)}, "dans le futur"),
        ({"nothing_to_declare": False, "links": [LINK, LINK | {"end_on": date(2025, 2, 28)}]}, "postérieure"),
    ],
)
def test_inconsistent_declaration_is_refused(anne, values, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        declare(anne, **values)


def test_person_is_told_only_of_a_declaration_recorded_by_somebody_else(florence, anne):
    with record_effects() as effects:
        declare(anne)
        declare(create_person(), user=florence)
        assert declare(anne, user=florence).declared_on == days_from_today(0)

    assert effects.emails == [("people.declared_for_you", "anne@chu.invalid")]


def test_declaration_is_bound_to_its_link_else_to_the_account_else_to_the_preferred_address():
    guest = create_person(email="secretariat@chu.invalid")
    holder = create_person(email="secretariat@chu.invalid", user=UserFactory())

    assert declare(guest).declarant_email_hash == hash_declarant_email("secretariat@chu.invalid")
    assert declare(holder).declarant_email_hash == hash_declarant_email(holder.user.email)
    assert declare(holder, declarant_email_hash="").declarant_email_hash == ""


def test_reading_is_logged_with_its_reason(florence, anne):
    declaration = store_declaration(anne, 100)
    with pytest.raises(BusinessRuleError, match="motif"):
        declarations.log_declaration_access(declaration=declaration, reader=florence, reason=" ")

    with record_effects() as effects:
        declarations.log_declaration_access(declaration=declaration, reader=florence, reason=" Relecture ")

    assert list(declaration.accesses.values_list("reader", "reason")) == [(florence.pk, "Relecture")]
    assert (effects.actions, effects.emails) == (["people.read_interests"], [])


def test_latest_declaration_is_the_last_one_made_by_that_day(anne):
    former = store_declaration(anne, 364)
    latest = store_declaration(anne, 365)
    silent = create_person()

    for on, expected in ((None, latest), (days_from_today(-1), former)):
        people = declarations.annotate_latest_declaration(Person.objects.all(), on)

        assert declarations.get_latest_declaration(anne, on) == expected
        assert get_annotations(people, "declaration_pk") == {anne: expected.pk, silent: None}


def test_people_are_filtered_by_the_status_of_their_declaration():
    valid, last_month, last_day, expired = (
        store_declaration(create_person(), days).person for days in (31, 30, 1, 0)
    )
    missing = create_person()
    people = declarations.annotate_latest_declaration(Person.objects.all())
    expected = {
        "valid": {valid},
        "expiring": {last_month, last_day},
        "expired": {expired},
        "missing": {missing},
    }

    for status, selected in expected.items():
        assert set(declarations.filter_by_declaration_status(people, status)) == selected


def test_reminders_go_once_a_month_ahead_and_once_on_expiry(anne):
    expires_on = store_declaration(anne, 31).valid_until
    sent = []

    for days_left in (31, 30, 1, 0, 0, -1):
        with record_effects() as effects:
            declarations.send_declaration_reminders(expires_on - timedelta(days=days_left))
        sent.append(len(effects.emails))

    assert sent == [0, 1, 0, 1, 0, 0]


def test_renewed_expired_or_unreachable_declarants_are_not_reminded(anne):
    renewed, expired = (create_person(email=f"{name}@chu.invalid") for name in ("renouvelee", "expiree"))
    for person, days in ((anne, 0), (renewed, 10), (renewed, 300), (expired, -1), (create_person(), 10)):
        store_declaration(person, days)

    with record_effects() as effects:
        declarations.send_declaration_reminders()

    assert effects.emails == [("people.declaration_reminder", "anne@chu.invalid")]
