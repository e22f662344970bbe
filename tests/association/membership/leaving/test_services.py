"""Tests of the service that records a resignation."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile

from association.membership.leaving.models import Resignation
from association.membership.leaving.services import attach_letter, forget_resignation, record_resignation
from cms.core.errors import BusinessRuleError
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_membership, reload
from tests.clock import advance_clock
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_resignation_keeps_its_letter_and_may_take_effect_on_its_day():
    member = create_membership()
    letter = ContentFile(b"%PDF", "lettre.pdf")
    with record_effects() as effects:
        record_resignation(membership=member, letter_date=ago(3), received_on=ago(3), on=ago(3))
        attach_letter(membership=member, letter=letter)
    member = reload(member)
    assert (member.status, member.resignation.effective_on, bool(member.resignation.letter)) == (
        "resigned",
        ago(3),
        True,
    )
    assert (effects.actions, effects.emails) == (["membership.resignation", "membership.attach_letter"], [])


def test_dates_follow_that_of_the_letter_if_it_is_known():
    member = create_membership()
    for received, effective, message in (
        (4, 0, "réception ne peut"),
        (0, 4, "fin de l’adhésion"),
        (-1, 0, "futur"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            record_resignation(
                membership=member, letter_date=ago(3), received_on=ago(received), on=ago(effective)
            )
    assert record_resignation(membership=member, received_on=ago(0), on=ago(9)).ended_on == ago(9)


def test_letter_of_a_withdrawn_resignation_is_not_shown_as_that_of_a_later_one():
    member = create_membership()
    Resignation.objects.create(membership=member, received_on=ago(0), effective_on=ago(0), letter="a.pdf")
    advance_clock(timedelta(days=1))
    record_resignation(membership=member, received_on=ago(0), on=ago(0))
    assert not Resignation.objects.get().letter


@pytest.mark.parametrize(("letter", "is_kept"), [("", False), ("lettre.pdf", True)])
def test_resignation_that_is_taken_back_is_kept_only_for_its_letter(letter, is_kept):
    member = create_membership()
    Resignation.objects.create(membership=member, received_on=ago(2), effective_on=ago(0), letter=letter)
    with record_effects() as effects:
        forget_resignation(membership=member)
    assert Resignation.objects.exists() == is_kept
    assert (effects.actions, effects.emails) == ([], [])
