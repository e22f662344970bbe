"""Tests of the funding that the public register and the site search show."""

import pytest

from cms.core.query_filters import UnknownChoiceError
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.charter import register
from training.charter.models import Funder, FundingCharter, FundingLine
from training.charter.search import get_funder_entries
from training.charter.services import approval, funding

LAB = "Laboratoire Exemple"
AGENCY = "Agence"
SECRET = "Fondation secrète"


@shared_fixture
def courses(site):
    """A published course with two funders, one with none, and a funded course that is only signed."""
    funded = training_factories.create_course()
    unpublished = training_factories.create_course("Non publiée")
    training_factories.publish_with_charter(
        funded,
        payers=[
            training_factories.create_funder(LAB),
            training_factories.create_funder(AGENCY, "public", signed=False),
        ],
    )
    training_factories.complete_and_sign_charter(
        unpublished, payers=[training_factories.create_funder(SECRET, "public", signed=False)]
    )
    return funded, training_factories.create_published_course("Sans industrie"), unpublished


def get_line(payer):
    return FundingLine.objects.filter(funder__name=payer).earliest("pk")


def get_payers(**query):
    return [line.payer for line in register.RegisterSearch(query).lines]


def test_register_has_the_charters_that_are_or_were_published(courses):
    funded, unfunded, unpublished = courses
    assert not register.get_dossiers(course=unpublished)
    assert register.get_signed_dossier(unfunded, unfunded.charters.get().content).title == "Sans industrie"
    unpublished.charters.update(published_at=funded.charters.get().published_at)
    assert {charter.course for charter in FundingCharter.objects.in_public_register()} == {funded, unfunded}
    unpublished.charters.update(published_at=None)
    for course in (funded, unpublished):
        approval.close(charter=course.charters.get(), note="Fin")
    assert {dossier.course for dossier in register.get_dossiers()} == {funded.pk, unfunded.pk}


def test_register_filters_by_funder_and_year_and_refuses_unknown_values(courses):
    funded, unfunded, unpublished = courses
    year = funded.charters.get().year
    unfunded.charters.update(year=year - 1)
    assert get_payers() == [AGENCY, LAB]
    for query in ({"annee": "1990"}, {"financeur": SECRET}):
        with pytest.raises(UnknownChoiceError, match="n’existe pas"):
            get_payers(**query)
    assert (get_payers(annee=str(year)), get_payers(annee=str(year - 1))) == ([AGENCY, LAB], [])
    assert get_payers(financeur="agence") == [AGENCY]
    approval.publish(charter=unpublished.charters.get())
    assert [dossier.course for dossier in register.RegisterSearch({"financeur": LAB}).dossiers] == [funded.pk]


def test_unknown_or_unpublished_line_has_no_history(courses):
    for reference in (get_line(SECRET).reference, "fi99999", "fi", "xx", "fi-1", "9" * 40):
        assert register.get_line_history(reference) == register.LineHistory(dossier=None, versions=[])


def test_history_of_a_line_has_its_published_changes_and_its_latest_version(courses):
    def get_history(payer):
        lines = register.get_line_history(get_line(payer).reference.lower()).versions
        return [(line.version, line.amount) for line in lines]

    funding.change_line(line=get_line(LAB), amount=1500)
    assert get_history(LAB) == [(1, 1000)]
    training_factories.publish_next_charter(courses[0])
    funding.change_line(line=FundingLine.objects.filter(funder__name=LAB).latest("pk"), amount=1800)
    training_factories.publish_next_charter(courses[0])
    assert get_history(LAB) == [(3, 1800), (2, 1500), (1, 1000)]
    assert get_history(AGENCY) == [(3, 1000), (1, 1000)]


def test_search_indexes_requested_funders_of_published_courses_while_the_register_is_public(courses, site):
    ids = list(Funder.objects.exclude(name=AGENCY).values_list("pk", flat=True))
    assert [entry.title for entry in get_funder_entries(ids)] == [LAB]
    site.register.view_restrictions.create(restriction_type="login")
    assert list(get_funder_entries(ids)) == []
