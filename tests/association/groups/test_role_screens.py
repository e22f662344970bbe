"""Tests of the back-office screens for group roles."""

from datetime import date

import pytest
from django.urls import reverse

from association.groups.models import GroupRole
from association.groups.services.roles import roles
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hospital():
    return factories.OrganisationFactory(display_name="Clinique des Essais")


def known(hospital, first_name="Anne", last_name="Martin"):
    email = f"{first_name}.{last_name}@clinique.invalid".lower()
    person = factories.create_person(first_name=first_name, last_name=last_name, email=email)
    factories.create_affiliation(person, hospital, main=True)
    return person


def detail_page(client, record):
    return get_html(client.get(record.get_backoffice_url()))


def test_unusual_role_shows_warning_and_needs_confirmation(backoffice_client, thorax):
    person = factories.PersonFactory(first_name="Hugo", last_name="Petit")
    url = reverse("grouprole:add")
    data = {"group": thorax.pk, "person": person.pk, "role": "member", "start_on": "01/01/2024"}
    page = get_html(backoffice_client.post(url, data))
    for expected in ("pas de poste en cours", "pas d’adresse e-mail", "Ajouter quand même"):
        assert expected in page, expected
    assert not GroupRole.objects.exists()
    assert backoffice_client.post(url, data | {"anyway": "on"}).status_code == 302
    refused = backoffice_client.post(url, data | {"anyway": "on", "start_on": "01/06/2024"})
    assert "a déjà ce rôle" in get_html(refused)
    assert GroupRole.objects.count() == 1


def test_role_screens_show_and_ask_for_last_day_included(backoffice_client, thorax, hospital):
    row = factories.create_group_role(thorax, known(hospital), end_on=date(2025, 5, 1))
    assert "jusqu’au 30 avril 2025" in detail_page(backoffice_client, row)
    assert "30 avril 2025" in detail_page(backoffice_client, row.person)
    url = reverse("grouprole:corriger", args=[row.pk])
    assert backoffice_client.get(url).context["form"]["end_on"].value() == date(2025, 4, 30)
    backoffice_client.post(url, {"role": row.role, "start_on": "01/05/2024", "end_on": "31/05/2025"})
    row.refresh_from_db()
    assert row.end_on == date(2025, 6, 1)


@shared_fixture
def four(thorax, hospital):
    """Create a lead, a former member, a future member, and another group's expert from an association."""
    other = factories.create_working_group(name="Oncogénétique")
    association = factories.OrganisationFactory(display_name="Association des Essais")
    factories.create_group_role(thorax, known(hospital), "lead")
    factories.create_group_role(thorax, known(hospital, "Zoé", "Ancienne"), end_on=date(2024, 1, 1))
    factories.create_group_role(thorax, known(hospital, "Paul", "Future"), start_on=date(2090, 1, 1))
    factories.create_group_role(other, known(hospital, "Éva", "Experte"), "expert", organisation=association)
    return {"thorax": thorax.pk}


def test_export_uses_selected_date(backoffice_client, four):
    response = backoffice_client.get(reverse("grouprole:index"), {"export": "csv", "on": "31/12/2023"})
    text = response.getvalue().decode("utf-8-sig")
    assert len(text.splitlines()) == 4
    for expected in (
        "Ancienne",
        "anne.martin@clinique.invalid",
        "Clinique des Essais",
        "Association des Essais",
    ):
        assert expected in text, expected
    assert backoffice_client.get(reverse("grouprole:index"), {"export": "xlsx"}).status_code == 200


def test_organisation_detail_query_count_is_bounded(
    backoffice_client, hospital, django_assert_max_num_queries
):
    for rank in range(20):
        factories.create_group_role(person=known(hospital, f"Prénom{rank}"))
    backoffice_client.get(hospital.get_backoffice_url())
    with django_assert_max_num_queries(38):
        backoffice_client.get(hospital.get_backoffice_url())


def test_future_role_is_labelled(backoffice_client, thorax):
    row = roles.designate(
        group=thorax, person=factories.PersonFactory(), role="member", start_on=date(2090, 1, 1)
    )
    assert "Ce rôle commence le 1er janvier 2090" in detail_page(backoffice_client, row)
