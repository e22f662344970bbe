"""Tests of the back-office screens for member representatives."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from association.membership.representatives.models import Representative
from association.merging.services.merging import merge
from cms.backoffice.roles import Role
from cms.imports.confirmation import confirm
from tests import factories
from tests.cms.backoffice.helpers import get_actions, get_html
from tests.cms.imports.helpers import upload
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hospital():
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais", finess="310781406")
    factories.create_member(organisation, factories.CollegeFactory(name="Cliniques", short_name="Cliniques"))
    return organisation


def known(first_name="Anne", last_name="Martin", hospital=None, **fields):
    """Create a person with an e-mail address, affiliated with `hospital` if one is given."""
    email = f"{first_name}.{last_name}@clinique.invalid".lower()
    person = factories.create_person(first_name=first_name, last_name=last_name, email=email, **fields)
    if hospital:
        factories.create_affiliation(person, hospital)
    return person


def detail_page(client, record):
    return get_html(client.get(record.get_backoffice_url()))


def test_representative_is_designated_from_organisation_page(backoffice_client, hospital):
    person = known(hospital=hospital)
    url = reverse("representative:add", query={"organisation": hospital.pk})
    form = backoffice_client.get(url)
    assert form.context["form"].initial["organisation"] == str(hospital.pk)
    assert "Conséquences" in get_html(form)
    data = {"organisation": hospital.pk, "person": person.pk, "kind": "holder", "start_on": "01/04/2024",
            "decision": "Lettre du 20 mars 2024"}  # fmt: skip
    text = get_html(backoffice_client.post(url, data, follow=True))
    for expected in ("Anne Martin", "titulaire", "1er avril 2024", "Lettre du 20 mars 2024"):
        assert expected in text, expected
    assert "Représentant titulaire" in detail_page(backoffice_client, person)


def test_unusual_designation_shows_warning_and_needs_confirmation(backoffice_client, hospital):
    person = factories.PersonFactory(first_name="Hugo", last_name="Petit")
    url = reverse("representative:add")
    data = {"organisation": hospital.pk, "person": person.pk, "kind": "deputy", "start_on": "01/01/2024"}
    page = get_html(backoffice_client.post(url, data))
    for expected in ("pas de poste en cours", "pas d’adresse e-mail", "membre depuis le 15/03/2024"):
        assert expected in page, expected
    assert "Désigner quand même" in page
    assert not Representative.objects.exists()
    assert backoffice_client.post(url, data | {"anyway": "on"}).status_code == 302
    assert Representative.objects.get().kind == "deputy"


def test_holder_is_replaced_from_organisation_page(backoffice_client, hospital):
    factories.create_representative(known(hospital=hospital), hospital)
    other = known("Éva", "Durand", hospital)
    url = reverse("representative:remplacer", args=[Representative.objects.get().pk])
    assert "Anne Martin cesse d’être représentant" in get_html(backoffice_client.get(url))
    response = backoffice_client.post(
        url, {"person": other.pk, "on": "01/05/2025", "decision": ""}, follow=True
    )
    assert "le nouveau représentant est enregistré" in get_html(response)
    rows = list(Representative.objects.order_by("start_on").values_list("person", "start_on", "end_on"))
    assert rows[0][1:] == (date(2024, 4, 1), date(2025, 5, 1))
    assert rows[1] == (other.pk, date(2025, 5, 1), None)


def test_holder_is_notified_of_new_representatives_including_imports(backoffice_client, hospital):
    row = factories.create_representative(known(hospital=hospital), hospital)
    deputy = known("Éva", "Durand", hospital)
    today = f"{timezone.localdate():%d/%m/%Y}"

    def notifications():
        return [" ".join(mail.text.split()) for mail in get_emails_to("anne.martin@clinique.invalid")]

    backoffice_client.post(
        reverse("representative:corriger", args=[row.pk]), {"kind": "holder", "start_on": "01/05/2024"}
    )
    assert notifications() == [], "a day of the past changes nothing"
    data = {"organisation": hospital.pk, "person": deputy.pk, "kind": "deputy", "start_on": today}
    backoffice_client.post(reverse("representative:add"), data)
    assert "Éva Durand, suppléant" in notifications()[0]
    headings = ["Référence", "Représentant : référence", "Représentant : désigné le"]
    batch = upload("memberships", [headings, [hospital.reference, deputy.reference, "01/01/2099"]])
    confirm(batch=batch, user=factories.UserFactory())
    assert "Éva Durand, titulaire" in notifications()[1]


def test_holder_is_notified_of_representatives_added_by_merge(hospital):
    factories.create_representative(known(hospital=hospital), hospital)
    other = factories.OrganisationFactory()
    factories.create_representative(known("Éva", "Durand"), other, kind="deputy")
    merge(model=type(hospital), survivor_id=hospital.pk, absorbed_id=other.pk, user=None)
    assert "Éva Durand" in get_emails_to("anne.martin@clinique.invalid")[-1].text


def test_read_only_user_sees_no_actions(staff_client, hospital):
    factories.create_representative(known(hospital=hospital), hospital)
    page = staff_client(Role.GOVERNANCE_SECRETARY).get(hospital.get_backoffice_url())
    assert "Anne Martin" in get_html(page)
    assert "Modifier" not in get_html(page)
    assert get_actions(page) == []
    assert "/admin/representative/" not in page.text
