"""Tests that staff accept only the application and organisation data they were shown."""

import pytest

from association.membership.joining.services import applications
from association.membership.joining.services.similar_organisations import find_similar_organisations
from association.membership.models import Membership
from association.organisations.models import Organisation
from tests import factories
from tests.association.membership.application_helpers import (
    build_application_data,
    create_confirmed_application,
    get_acceptance_data,
    get_acceptance_url,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("application_setup")]


@pytest.fixture
def known():
    """Return an organisation from the public register that resembles the applicant."""
    return factories.OrganisationFactory(
        name="ASSOCIATION DES ESSAIS", display_name="Association des Essais", city="Toulouse",
        postcode="31000", street="3 rue de l’Exemple", finess="310781406",
    )  # fmt: skip


def test_page_compares_application_with_organisation_record(anonymous_client, backoffice_client, known):
    application, _ = create_confirmed_application(
        anonymous_client, organisation=known.pk, street="9 quai Neuf", message="Un mot"
    )
    page = get_html(backoffice_client.get(get_acceptance_url(application)))
    for expected in ("9 quai Neuf", "3 rue de l’Exemple", "310781406", "Un mot", "paul@essais.invalid"):
        assert expected in page, expected


def test_concurrent_correction_must_be_reviewed_first(anonymous_client, backoffice_client):
    application, link = create_confirmed_application(anonymous_client)
    stale_data = get_acceptance_data(backoffice_client, application)
    applications.ask_correction(application=application, answer="Qui est le titulaire ?", user=None)
    anonymous_client.post(f"{link}corriger/", build_application_data(holder_last_name="Autre"))
    page = get_html(backoffice_client.post(get_acceptance_url(application), stale_data))
    assert "entre-temps" in page
    assert "Autre" in page
    assert not Membership.objects.exists()
    assert not Organisation.objects.exists()
    backoffice_client.post(
        get_acceptance_url(application), get_acceptance_data(backoffice_client, application)
    )
    assert str(Membership.objects.get().organisation.representatives.get().person) == "Paul Autre"


def test_organisation_edited_during_review_must_be_reviewed_again(anonymous_client, backoffice_client, known):
    application, _ = create_confirmed_application(anonymous_client, organisation=known.pk)
    data = get_acceptance_data(backoffice_client, application)
    known.street = "1 rue Nouvelle"
    known.save()
    response = backoffice_client.post(get_acceptance_url(application), data)
    assert "entre-temps" in get_html(response)
    assert "1 rue Nouvelle" in get_html(response)
    assert not Membership.objects.exists()
    backoffice_client.post(
        get_acceptance_url(application), data | {"seen": response.context["form"]["seen"].value()}
    )
    assert Membership.objects.get().organisation == known


def test_choosing_another_organisation_requires_new_comparison(anonymous_client, backoffice_client, known):
    other = factories.OrganisationFactory(display_name="Clinique du Lac", street="7 rue du Lac")
    application, _ = create_confirmed_application(anonymous_client, organisation=known.pk)
    data = get_acceptance_data(backoffice_client, application) | {"organisation": other.pk}
    response = backoffice_client.post(get_acceptance_url(application), data)
    assert "comparez sa fiche" in get_html(response)
    assert "7 rue du Lac" in get_html(response)
    assert not Membership.objects.exists()
    backoffice_client.post(
        get_acceptance_url(application), data | {"seen": response.context["form"]["seen"].value()}
    )
    assert Membership.objects.get().organisation == other


def test_creating_new_organisation_instead_requires_review(anonymous_client, backoffice_client, known):
    application, _ = create_confirmed_application(anonymous_client, organisation=known.pk)
    data = get_acceptance_data(backoffice_client, application) | {"organisation": ""}
    assert "Une nouvelle fiche sera créée" in get_html(
        backoffice_client.post(get_acceptance_url(application), data)
    )
    assert not Membership.objects.exists()


def test_similar_organisation_named_in_form_is_preselected(anonymous_client, backoffice_client, known):
    application, _ = create_confirmed_application(anonymous_client, organisation=known.pk)
    assert (
        backoffice_client.get(get_acceptance_url(application)).context["form"].initial["organisation"]
        == known
    )


def test_unrelated_organisation_named_in_form_is_not_preselected(anonymous_client, backoffice_client):
    hospital = factories.OrganisationFactory(
        name="CENTRE HOSPITALIER DU LAC", display_name="Centre hospitalier du Lac", city="Albi",
        postcode="81000", finess="810000331",
    )  # fmt: skip
    application, _ = create_confirmed_application(anonymous_client, organisation=hospital.pk)
    assert application.organisation == hospital
    assert (
        backoffice_client.get(get_acceptance_url(application)).context["form"].initial["organisation"] is None
    )
    assert "choisie dans le formulaire" in get_html(backoffice_client.get(application.get_backoffice_url()))


def test_unnamed_similar_organisation_is_listed_but_not_preselected(
    anonymous_client, backoffice_client, known
):
    application, _ = create_confirmed_application(anonymous_client)
    assert (
        backoffice_client.get(get_acceptance_url(application)).context["form"].initial["organisation"] is None
    )
    assert "Association des Essais" in get_html(backoffice_client.get(application.get_backoffice_url()))


def test_organisation_chosen_by_staff_is_listed_first(anonymous_client):
    chosen = factories.OrganisationFactory(display_name="Les Mimosas", city="Albi", postcode="81000")
    for _ in range(10):
        factories.OrganisationFactory(
            display_name="Association des Essais", city="Toulouse", postcode="31000"
        )
    application, _ = create_confirmed_application(anonymous_client)
    snapshot = applications.get_review_snapshot(application, chosen)
    accepted_application = applications.accept(
        application=application, organisation=chosen, seen=snapshot, user=None
    )
    assert find_similar_organisations(accepted_application)[0].organisation == chosen
