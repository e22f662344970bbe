"""The content that is signed, and the requirements that it must meet."""

from datetime import timedelta
from decimal import Decimal

import pytest

from association.people.models import InterestDeclaration
from cms.core.dated import today
from tests.training.charter.services.helpers import LINK
from tests.training.factories import (
    add_funding_line,
    create_course,
    create_funder,
    create_provider,
    create_session,
    create_trainer,
)
from tests.training.rows import refused, reload, update
from training.catalogue.models import CourseTrainer
from training.charter.models import Funder, FundingCharter
from training.charter.rules.independence import FunderContribution
from training.charter.services import (
    content,
    interests,
    texts,
    versions,
)
from training.charter.services.content import latest_charter
from training.charter.services.versions import open_version

DAY = timedelta(days=1)


def list_unmet(charter):
    return [item.requirement for item in content.get_unmet_requirements(reload(charter))]


def test_content_states_the_funding_the_ticked_commitments_and_the_team(submitted):
    add_funding_line(submitted.course, create_funder("Agence", "public", signed=False), 2000)
    update(submitted.course, objectives=" Écouter \n\nDire")
    first = next(iter(submitted.commitments))
    signed = content.build_content_to_sign(update(submitted, commitments={first: ["2026-01-05", "Inès"]}))
    assert [signed[key] for key in ("budget", "industry", "industry_share", "largest_payer")] == [
        "10000.00",
        "1000.00",
        "10",
        "Laboratoire Exemple",
    ]
    assert [
        (line["payer"], line["industry"], line["counted"], line["siren"]) for line in signed["funding"]
    ] == [("Agence", False, "2000.00", ""), ("Laboratoire Exemple", True, "1000.00", "")]
    assert (signed["commitments"], signed["objectives"]) == ([[first, "2026-01-05"]], ["Écouter", "Dire"])
    assert [
        (member["related"], member["mitigation"], member["declared_on"]) for member in signed["team"]
    ] == [(False, "", today().isoformat())]


def test_new_member_must_declare_then_be_examined_and_mitigated(submitted):
    CourseTrainer.objects.create(course=submitted.course, trainer=create_trainer())
    assert list_unmet(submitted) == ["declaration"]
    assert not content.build_content_to_sign(reload(submitted))["team"][-1]["related"]
    versions.sync_interests_with_team(reload(submitted))
    interest = interests.answer_by_link(
        interest=submitted.interests.get(declaration=None), nothing_to_declare=False, links=[LINK]
    )
    assert list_unmet(submitted) == ["examination"]
    update(interest, relevance="related", examined_on=today())
    assert list_unmet(submitted) == ["mitigation"]
    update(interest, mitigation="announced")
    assert list_unmet(submitted) == []


def test_declaration_made_for_another_course_must_outlast_the_last_session(submitted):
    create_session(submitted.course, days=30)

    def is_valid(days, **fields):
        InterestDeclaration.objects.update(declared_on=today() - DAY, valid_until=today() + days * DAY)
        return content.has_valid_declaration(update(submitted.interests.get(), **fields))

    assert [is_valid(0), is_valid(1), is_valid(30, answered_at=None), is_valid(31)] == [
        False,
        True,
        False,
        True,
    ]


def test_company_must_have_signed_the_text_in_force_and_stay_out_of_the_title(submitted):
    add_funding_line(submitted.course, create_funder("Grave", "public", signed=False))
    assert list_unmet(submitted) == []
    texts.adopt(text=texts.prepare(), on=today(), decision="CA")
    update(submitted.course, title="Les matinées du Laboratoire Exemple")
    assert list_unmet(submitted) == ["title", "unsigned_funder"]


def test_new_site_expects_the_commitments_of_the_text_that_awaits_adoption(draft):
    assert set(list_unmet(draft)) == {"text", "commitment", "budget", "funding", "declaration"}
    with refused("éléments"):
        content.check_complete(draft)


@pytest.mark.parametrize(
    ("is_network", "shares"), [(True, ["40", "20", "13.4"]), (False, ["40", "10", "10"])]
)
def test_year_adds_the_other_published_courses_and_this_one_if_it_is_the_networks(
    published, is_network, shares
):
    course = create_course(
        "Autre", team=False, provider=None if is_network else create_provider(name="Partenaire")
    )
    charter = update(latest_charter(course), budget=5000)
    found = content.get_industry_shares(charter, [FunderContribution("Bêta", Decimal(2000), industry=True)])
    assert [str(share.percentage) for share in (found.course, found.year, found.largest_payer)] == shares


def test_amendment_counts_instead_of_its_previous_version_even_under_another_provider(published):
    update(published.course, provider=create_provider(name="Partenaire"))
    amendment = update(open_version(course=published.course), budget=4000)
    assert content.build_checklist(amendment).shares.year.percentage == 25
    assert [content.get_previous_signed_version(row) for row in (amendment, published)] == [published, None]


def test_signed_charter_keeps_its_text_its_funders_and_its_team(published):
    Funder.objects.update(name="Association amie", siren="732829320")
    newer = texts.adopt(text=texts.prepare(), on=today(), decision="CA")
    texts.prepare()
    charter = update(published, received={published.lines.get().reference: "1500.00"})
    assert content.get_expected_text(charter) == published.text != newer
    [line] = content.get_year_funding(charter)
    assert (line["payer"], line["counted"]) == ("Laboratoire Exemple", "1500.00")
    amendment = open_version(course=charter.course)
    assert content.get_year_funding(amendment)[0]["counted"] == "1500.00"
    InterestDeclaration.objects.update(declared_on=today() - DAY)
    assert content.get_published_team(charter.course, charter.content) == charter.content["team"]


def test_self_declared_team_gains_only_the_declarations_of_that_course_and_version(published):
    member = {"name": published.interests.get().person.formal_name, "declared_on": ""}
    other = create_course("Autre")

    def get_team(course, version):
        return content.get_published_team(course, {"reviewed_on": "", "version": version, "team": [member]})

    assert get_team(published.course, 1) == [member | {"declared_on": today().isoformat(), "interests": []}]
    assert get_team(published.course, 2) == get_team(other, 1) == [member]


def test_only_a_company_counts_as_industry_and_is_named_as_the_largest_funder(draft):
    agency = Funder.objects.create(name="Agence", kind="public", siren="130008048")
    add_funding_line(draft.course, agency)
    checklist = content.build_checklist(draft)
    signed = content.build_content_to_sign(draft)
    assert (checklist.industry, checklist.shares.largest_payer.payer) == (False, "")
    assert (signed["largest_payer"], signed["funding"][0]["siren"]) == ("", "130008048")
    update(agency, kind="industry")
    assert content.build_checklist(draft).shares.largest_payer.payer == "Agence"


def test_previous_signed_version_is_of_the_same_course(published):
    other = latest_charter(create_course("Autre", team=False))
    assert content.get_previous_signed_version(FundingCharter(course=other.course, version=2)) is None
