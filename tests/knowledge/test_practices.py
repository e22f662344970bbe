"""Tests of the warning shown when a guideline's authors lack hospital or private practice representation."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import OrganisationType
from knowledge.guidelines.rules import Author, PracticeSetting, Workplace, get_missing_practices
from knowledge.guidelines.services.practices import get_missing_practice_warnings
from tests import factories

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


def get_warnings(*authors):
    """Return the warnings about a text whose authors are these (person, stated practice) pairs."""
    content = {"authors": [{"person": person.pk, "practice": practice} for person, practice in authors]}
    warnings = " ".join(get_missing_practice_warnings(content))
    return {warning for warning in (NO_PRIVATE, NO_HOSPITAL) if warning in warnings}


@pytest.mark.parametrize(
    ("practices", "warnings"),
    [
        (["hospital"] * 7, {NO_PRIVATE}),
        (["private"], {NO_HOSPITAL}),
        (["hospital", "private", "none"], set()),
        (["none"], {NO_PRIVATE, NO_HOSPITAL}),
        ([], set()),
    ],
)
def test_each_practice_that_no_author_states_gives_a_warning(db, practices, warnings):
    assert get_warnings(*((factories.create_person(), practice) for practice in practices)) == warnings


def test_workplace_takes_precedence_over_stated_practice(db):
    authors = [
        factories.create_affiliation(organisation=factories.OrganisationFactory(sector=sector)).person
        for sector in ("public", "private")
    ]
    assert get_warnings(*((author, "hospital") for author in authors)) == set()


def test_hospital_author_also_self_employed_represents_private_practice(db):
    author = factories.create_person()
    factories.create_affiliation(author, factories.OrganisationFactory(sector="public"), practice_mode="S")
    factories.create_affiliation(author, practice_mode="L", function="Consultation")
    assert get_warnings((author, "hospital")) == set()


def test_ended_post_and_patient_association_represent_no_practice(db):
    author = factories.create_person()
    patients = OrganisationType.objects.get(code="association-patients")
    factories.create_affiliation(
        author, factories.OrganisationFactory(sector="private"), end_on=date(2023, 1, 1)
    )
    factories.create_affiliation(author, factories.OrganisationFactory(sector="private", type=patients))
    assert get_warnings((author, "hospital")) == {NO_PRIVATE}


def test_author_at_site_of_clinic_represents_private_practice(db):
    clinic = factories.OrganisationFactory(type=OrganisationType.objects.get(code="clinique"))
    post = factories.create_affiliation(
        organisation=factories.OrganisationFactory(kind="site", parent=clinic)
    )
    assert get_warnings((post.person, "hospital")) == {NO_HOSPITAL}
