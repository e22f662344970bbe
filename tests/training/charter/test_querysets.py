"""Tests of the texts, thresholds and legal figures in force, and of the declarations that a link shows."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import InterestDeclaration
from cms.core.dated import today
from tests.training import factories as training_factories
from training.charter.models import CharterText, Funder, FundingCharter, IndependenceThresholds, LegalFigure
from training.charter.public import DeclareInterestsView

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


def add_text(version, adopted_on):
    return CharterText.objects.create(version=version, body="Texte", adopted_on=adopted_on, decision="CA")


def test_text_is_in_force_from_its_adoption_until_the_next_one():
    current = add_text(10, today())
    next_text = add_text(11, today() + DAY)
    assert list(CharterText.objects.adopted()) == [current]
    in_force = [CharterText.objects.in_force(today() + days * DAY) for days in (-1, 0, 1)]
    assert in_force == [None, current, next_text]


def test_signature_counts_only_for_its_funder_and_its_text():
    signatory = training_factories.create_funder()
    other = training_factories.create_funder("Autre", signed=False)

    def get_signed(text):
        return dict(Funder.objects.with_signature(text).values_list("pk", "signed"))

    assert get_signed(training_factories.get_or_adopt_text()) == {signatory.pk: True, other.pk: False}
    assert get_signed(add_text(10, today())) == {signatory.pk: False, other.pk: False}


def test_thresholds_apply_from_their_first_day_and_there_are_none_before():
    current, later = (
        IndependenceThresholds.objects.create(start_on=day, decision="CA") for day in (today(), today() + DAY)
    )
    assert IndependenceThresholds.objects.in_force() == current
    assert IndependenceThresholds.objects.in_force(today() + DAY) == later
    assert IndependenceThresholds.objects.in_force(today() - DAY).pk is None


def test_checks_use_only_active_legal_figures_that_are_not_merely_displayed():
    LegalFigure.objects.filter(use="given").update(in_use=False)
    LegalFigure.objects.filter(use="speaker").update(start_on=today() + DAY, end_on=None)
    assert set(LegalFigure.objects.get_values_by_use()) == set(LegalFigure.Use) - {
        "given",
        "speaker",
        "shown",
    }


def test_link_shows_only_declarations_made_under_the_address_it_was_sent_to():
    view = DeclareInterestsView()
    view.interest = training_factories.create_published_course().charters.get().interests.get()
    view.interest.email = "intervenante@exemple.invalid"
    assert list(view.get_accessible_declarations()) == [InterestDeclaration.objects.get()]
    view.interest.email = "autre@exemple.invalid"
    assert not view.get_accessible_declarations()


def test_public_register_has_a_charter_only_in_a_public_state_and_once_published():
    charter = training_factories.create_published_course().charters.get()
    for state, published_at, is_listed in (
        ("closed", timezone.now(), True),
        ("closed", None, False),
        ("signed", timezone.now(), False),
    ):
        FundingCharter.objects.update(state=state, published_at=published_at)
        assert FundingCharter.objects.in_public_register().contains(charter) == is_listed
