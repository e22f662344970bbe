"""Tests of the default legal amounts and deadlines, which must change only when the law does."""

from datetime import date

import pytest

from tests.training import factories as training_factories
from training.catalogue.models import CourseSession
from training.charter.legal_routes import LATE_FILING_ADVICE, describe_legal_route
from training.charter.models import LegalFigure
from training.charter.points_to_check import get_points_to_check
from training.charter.services.content import latest_charter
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


def test_gifts_from_one_company_are_summed():
    course = training_factories.create_course()
    payer = training_factories.create_funder()
    training_factories.add_funding_line(course, payer, 900, given_on=date(2030, 6, 28))
    training_factories.add_funding_line(course, payer, 900, given_on=date(2030, 6, 28))
    filings = get_required_filings(list(latest_charter(course).lines.all()))
    assert {filing.regime for _, filing in filings} == {"authorisation"}


def test_undated_session_gives_no_filing_deadline():
    course = training_factories.create_course()
    CourseSession.objects.create(course=course)
    line = training_factories.add_funding_line(course, training_factories.create_funder(), 100, given_on=None)
    assert get_required_filings([line])[0][1].deadline is None


def test_public_body_needs_no_filing():
    training_factories.get_or_adopt_text()
    line = training_factories.add_funding_line(
        training_factories.create_course(), training_factories.create_funder("Agence", "public", signed=False)
    )
    assert get_required_filings([line])[0][1].regime == "none"


@pytest.mark.parametrize("days_ahead", [30, -30])
@pytest.mark.parametrize(("department", "deadline"), [("31", date(2030, 4, 15)), ("68", date(2030, 4, 12))])
def test_declaration_deadline_skips_good_friday_for_a_session_in_alsace(department, deadline, days_ahead):
    course = training_factories.create_course()
    training_factories.create_session(course, days=days_ahead, department_id=department)
    line = training_factories.add_funding_line(
        course, training_factories.create_funder(), 100, given_on=date(2030, 4, 26)
    )
    assert get_required_filings([line])[0][1].deadline == deadline
