"""Tests that staff accept only the application and organisation data they were shown."""

import pytest

from association.membership.joining.services import applications
from association.membership.joining.services.similar_organisations import find_similar_organisations
from association.membership.models import Membership
from tests import factories
from tests.association.membership.application_helpers import (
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
