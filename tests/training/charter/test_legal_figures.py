"""Tests of the default legal amounts and deadlines, which must change only when the law does."""

from datetime import date

import pytest

from tests.training import factories as training_factories
from training.charter.legal_routes import LATE_FILING_ADVICE, describe_legal_route
from training.charter.models import LegalFigure
from training.charter.points_to_check import get_points_to_check
from training.charter.services.legal import get_required_filings

pytestmark = pytest.mark.django_db

#: Arrêté of 7 August 2020 and CSP, L1453-8.
SHIPPED = {
    "declaration-delay": 8, "authorisation-delay": 2, "given-other": 1000, "training": 1000,
    "hospitality-total": 2000, "speaker-agreement": 2000, "speaker-hour": 200, "speaker-half-day": 800,
    "hospitality-night": 150, "hospitality-meal": 50, "hospitality-snack": 15,
    "hospitality-registration": 1000, "given-research": 8000, "given-public-utility": 10000,
}  # fmt: skip


def test_limits_match_ministerial_order():
    figures = {figure.code: figure for figure in LegalFigure.objects.all()}
    assert {code: figure.value for code, figure in figures.items()} == SHIPPED
    assert all(figure.source and figure.start_on == date(2020, 10, 1) for figure in figures.values())


@pytest.mark.parametrize(
    ("amount", "word"), [(1000, "Déclaration à déposer"), (1001, "Autorisation à déposer")]
)
def test_filing_description_depends_on_gift_amount(amount, word):
    line = training_factories.add_funding_line(
        training_factories.create_course(),
        training_factories.create_funder(),
        amount,
        given_on=date(2030, 6, 28),
    )
    [(_, filing)] = get_required_filings([line])
    assert describe_legal_route(line, filing).startswith(word)


def test_late_filing_gets_the_same_advice_everywhere():
    course = training_factories.create_course()
    training_factories.create_session(course, days=2)
    for name in ("Laboratoire Alpha", "Laboratoire Bêta"):
        line = training_factories.add_funding_line(course, training_factories.create_funder(name))
    [(_, filing)] = get_required_filings([line])
    [warning] = get_points_to_check(line.charter)
    assert "pour que le Laboratoire Alpha et le Laboratoire Bêta soumettent" in warning
    assert LATE_FILING_ADVICE in warning
    assert LATE_FILING_ADVICE in describe_legal_route(line, filing)


@pytest.mark.parametrize(("years_later", "has_deadline"), [(0, True), (1, False)])
def test_past_session_of_the_charter_year_keeps_the_filing_deadline(years_later, has_deadline):
    course = training_factories.create_course()
    session = training_factories.create_session(course, days=-2)
    line = training_factories.add_funding_line(course, training_factories.create_funder(), given_on=None)
    line.charter.year = session.starts_on.year + years_later
    [(_, filing)] = get_required_filings([line])
    assert (LATE_FILING_ADVICE in describe_legal_route(line, filing)) == has_deadline
