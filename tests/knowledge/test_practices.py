"""Tests of the warning shown when a guideline's authors lack hospital or private practice representation."""

from datetime import date

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import OrganisationType
from knowledge.guidelines.rules import Author, PracticeSetting, Workplace, get_missing_practices
from knowledge.models import GuidelineAuthor
from tests import factories
from tests.knowledge import making

NO_PRIVATE = "Aucun auteur d’exercice libéral ou d’un établissement privé"
NO_HOSPITAL = "Aucun auteur d’un établissement public ou Espic"

POSTS = st.builds(
    Workplace,
    mode=st.sampled_from(["", "S", "L", "B"]),
    sector=st.sampled_from(["", "public", "non_profit", "private"]),
    type=st.sampled_from(["", "chu", "clinique", "espic", "urps-infirmiers", "ars"]),
)
AUTHORS = st.lists(
    st.builds(
        Author,
        entered_practice=st.sampled_from(["", "hospital", "private", "none"]),
        workplaces=st.lists(POSTS, max_size=3).map(tuple),
    ),
    max_size=5,
)


@given(AUTHORS)
def test_practice_represented_by_an_author_is_never_missing(authors):
    missing = set(get_missing_practices(authors))
    assert not any(author.represented_practices & missing for author in authors)
    assert missing <= set(PracticeSetting)
    assert authors or not missing


@given(AUTHORS, AUTHORS)
def test_adding_author_never_removes_a_represented_practice(authors, more):
    assert not authors or set(get_missing_practices(authors + more)) <= set(get_missing_practices(authors))


@given(st.builds(Workplace, mode=st.just("L"), sector=st.sampled_from(["", "public", "private"])))
def test_self_employed_author_always_counts_as_private_practice(post):
    assert post.practice == PracticeSetting.PRIVATE


def written_by(site, *practices):
    """Create a guideline that states each author's practice, and return (status record, authors)."""
    people = [making.author() for _ in practices]
    status = making.draft(site, authors=[])
    page = status.page.get_latest_revision_as_object()
    for person, practice in zip(people, practices, strict=True):
        page.authors.add(GuidelineAuthor(person=person, practice=practice))
    page.save_revision()
    return making.get_guideline_status(page), people


def detail_page(editor, lifecycle):
    return editor.get(reverse("guideline:inspect", args=[lifecycle.pk])).text


@pytest.mark.parametrize(
    ("written", "entered_practice"),
    [
        (["hospital"] * 7, {NO_PRIVATE}),
        (["private"], {NO_HOSPITAL}),
        (["hospital", "private", "none"], set()),
        (["none"], {NO_PRIVATE, NO_HOSPITAL}),
        ([], set()),
    ],
)
def test_detail_page_lists_unrepresented_practices(site, editor, written, entered_practice):
    status, _ = written_by(site, *written)
    page = detail_page(editor, status)
    assert {warning for warning in (NO_PRIVATE, NO_HOSPITAL) if warning in page} == entered_practice


def test_workplace_takes_precedence_over_stated_practice(site, editor):
    status, (public_author, private_author) = written_by(site, "hospital", "hospital")
    factories.affiliation(public_author, factories.OrganisationFactory(sector="public"))
    factories.affiliation(private_author, factories.OrganisationFactory(sector="private"))
    page = detail_page(editor, status)
    assert NO_PRIVATE not in page
    assert NO_HOSPITAL not in page


def test_hospital_author_also_self_employed_represents_private_practice(site, editor):
    status, (author,) = written_by(site, "hospital")
    factories.affiliation(author, factories.OrganisationFactory(sector="public"), practice_mode="S")
    factories.affiliation(author, practice_mode="L", function="Consultation")
    assert NO_PRIVATE not in detail_page(editor, status)


def test_ended_post_and_patient_association_represent_no_practice(site, editor):
    status, (author,) = written_by(site, "hospital")
    clinic = factories.OrganisationFactory(sector="private")
    patients = OrganisationType.objects.get(code="association-patients")
    factories.affiliation(author, clinic, end_on=date(2023, 1, 1))
    factories.affiliation(author, factories.OrganisationFactory(sector="private", type=patients))
    assert NO_PRIVATE in detail_page(editor, status)


def test_author_at_site_of_clinic_represents_private_practice(site, editor):
    status, (author,) = written_by(site, "hospital")
    clinic = factories.OrganisationFactory(type=OrganisationType.objects.get(code="clinique"))
    factories.affiliation(author, factories.OrganisationFactory(kind="site", parent=clinic))
    page = detail_page(editor, status)
    assert NO_PRIVATE not in page
    assert NO_HOSPITAL in page
