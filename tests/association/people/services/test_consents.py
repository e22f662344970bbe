"""Answers to the consent texts: which one applies, and when the person is told."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import Consent, ConsentText, PublicProfile
from association.people.services.consents import (
    get_consent_statuses,
    get_consent_text,
    has_consented,
    record_consent,
)
from cms.core.errors import BusinessRuleError
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects
from tests.factories import create_person


def answer(person, given=True, purpose="image", **options):
    return record_consent(person=person, purpose=purpose, given=given, source="paper", **options)


def add_text(version, in_days):
    return ConsentText.objects.create(
        code=f"image-{version}", purpose="image", version=version, in_force_from=days_from_today(in_days)
    )


def test_text_in_force_is_the_latest_that_has_started():
    first = get_consent_text("image")
    current = add_text(2, 0)
    add_text(3, 1)

    assert (first.purpose, get_consent_text("surveys").purpose) == ("image", "surveys")
    assert [get_consent_text("image", days_from_today(day)) for day in (-1, None)] == [first, current]
    with pytest.raises(BusinessRuleError, match="Aucun texte"):
        get_consent_text("image", first.in_force_from - timedelta(days=1))


def test_answer_is_stored_again_only_if_it_or_its_text_changes(anne):
    with record_effects() as effects:
        first = answer(anne)
        answer(anne, purpose="surveys")
        assert answer(anne) == first
        answer(anne, given=False)
        add_text(2, 0)
        answer(anne, given=False)

    rows = Consent.objects.filter(purpose="image").order_by("pk").values_list("given", "text__version")
    assert list(rows) == [(True, 1), (False, 1), (False, 2)]
    assert (effects.actions, effects.emails) == (["people.consent"] * 4, [])


def test_answer_cannot_be_dated_in_the_future(anne):
    with pytest.raises(BusinessRuleError, match="dans le futur"):
        answer(anne, at=timezone.now() + timedelta(minutes=1))


def test_latest_answer_applies_even_to_a_new_text(anne):
    yes = answer(anne)
    answer(anne, given=False, at=noon_in_days(-1))
    answer(anne, given=False, purpose="surveys")
    current = add_text(2, 0)
    add_text(3, 1)

    statuses = {status.purpose: status for status in get_consent_statuses(anne)}

    assert (statuses["image"].text, statuses["image"].answer) == (current, yes)
    assert [purpose for purpose, status in statuses.items() if status.given] == ["image"]
    assert [purpose for purpose in statuses if has_consented(anne, purpose)] == ["image"]


def test_person_is_told_only_of_a_yes_recorded_by_somebody_else(florence, anne):
    with record_effects() as effects:
        answer(anne, user=anne.user, purpose="surveys")
        answer(anne, given=False, user=florence)
        answer(create_person(), user=florence)
        assert answer(anne, user=florence).recorded_by == florence

    assert effects.emails == [("people.consent_noted", "anne@chu.invalid")]


def test_only_a_latest_no_to_the_directory_unpublishes_the_profile(anne):
    other = create_person()
    for person in (anne, other):
        PublicProfile.objects.create(person=person, slug=f"fiche-{person.pk}", published=True)
    published = PublicProfile.objects.filter(published=True)

    answer(anne, purpose="public_profile", at=noon_in_days(-2))
    answer(anne, given=False)
    answer(anne, given=False, purpose="public_profile", at=noon_in_days(-3))
    assert published.count() == 2

    answer(anne, given=False, purpose="public_profile")
    assert published.get().person == other
