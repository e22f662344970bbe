"""The link by which staff ask somebody to declare their interests."""

import pytest

from association.people.models import InterestDeclaration, Person
from association.people.services.declaration_requests import DeclarationLink, request_declaration
from cms.core.errors import BusinessRuleError
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects
from tests.factories import create_person


def store_declaration(person, expires_in):
    return InterestDeclaration.objects.create(
        person=person, declared_on=days_from_today(-300), valid_until=days_from_today(expires_in)
    )


@pytest.mark.parametrize("expires_in", [None, 30])
def test_missing_or_expiring_declaration_is_asked_for_once_a_day(florence, anne, expires_in):
    if expires_in:
        store_declaration(anne, expires_in)

    with record_effects() as effects:
        for _ in range(2):
            request_declaration(person=anne, user=florence)

    assert effects.actions == ["people.ask_interests"] * 2
    assert effects.emails == [("people.declaration_request", "anne@chu.invalid")]


def test_person_who_is_up_to_date_or_has_no_address_is_not_asked(florence, anne):
    store_declaration(anne, 31)

    for person, refusal in ((anne, "est à jour"), (create_person(), "pas d’adresse")):
        with pytest.raises(BusinessRuleError, match=refusal):
            request_declaration(person=person, user=florence)


def test_link_shows_only_a_later_declaration_and_ends_with_a_departure(anne):
    store_declaration(anne, 10)
    InterestDeclaration.objects.update(recorded_at=noon_in_days(-1))
    token = DeclarationLink(anne).token
    assert DeclarationLink.load(token).get_declaration() is None

    declaration = store_declaration(anne, 100)
    assert DeclarationLink.load(token).get_declaration() == declaration

    Person.objects.update(departed_on=days_from_today(0))
    assert DeclarationLink.load(token) is None
