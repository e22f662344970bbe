"""Tests of the yearly confirmation page, opened by a personal link and answered once."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services import confirmations
from association.membership.models import Confirmation
from cms.mail.models import Message
from cms.requests import services
from cms.requests.kinds import get_kind
from tests import factories
from tests.association.membership.confirmations.services.test_proposals import make_representative
from tests.association.membership.rows import create_membership
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def clinic():
    organisation = factories.OrganisationFactory(
        display_name="Clinique des Essais", phone="05 36 49 00 01", email="contact@clinique.invalid"
    )
    create_membership(organisation=organisation)
    make_representative(organisation, first_name="Anne", last_name="Martin")
    confirmations.open_campaign(year=2026, deadline=timezone.localdate() + timedelta(days=30))
    return organisation


@shared_fixture
def address(clinic):
    return get_link(clinic.representatives.get().person)


def get_link(person):
    """Return a person's link to the only existing confirmation."""
    token = ConfirmationLink(Confirmation.objects.get(), person).token
    return reverse("confirm_organisation", args=[token])


def typed(client, address, **changes):
    """Return the POST data of the correction form, with the given changes."""
    context = client.get(f"{address}?corriger").context
    data = {name: value for name, value in context["form"].initial.items() if isinstance(value, str)}
    management = {"contacts-TOTAL_FORMS": 0, "contacts-INITIAL_FORMS": 0}
    return data | management | {"remarks": "", "comment": "", "correct": "oui"} | changes


def test_page_shows_current_data_and_is_not_indexed(client, address):
    response = client.get(address)
    page = get_html(response)
    for expected in ("Clinique des Essais", "05 36 49 00 01", "Martin", "Tout est exact", "noindex"):
        assert expected in page, expected
    assert response["X-Robots-Tag"] == "noindex, noarchive"
    assert response["Referrer-Policy"] == "strict-origin"
    assert "no-store" in response["Cache-Control"]


def test_one_click_confirms_and_second_answer_is_refused(client, address):
    page = get_html(client.post(address, {"exact": "oui"}, follow=True))
    assert "c’est confirmé" in page
    assert "Tout est exact</button>" not in page
    assert "déjà enregistrée" in get_html(client.post(address, {"exact": "oui"}))


def test_correction_and_remarks_are_saved_for_review(client, address, clinic):
    data = typed(client, address, phone="05 36 49 00 09", remarks="Anne Martin part en juin.")
    page = get_html(client.post(address, data, follow=True))
    assert "vos corrections sont transmises" in page
    confirmation = Confirmation.objects.get()
    assert list(confirmation.proposal.values) == ["phone"]
    assert confirmation.remarks == "Anne Martin part en juin."
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 01"


def test_invalid_correction_preserves_input_and_records_no_answer(client, address):
    page = get_html(client.post(address, typed(client, address, postcode="abc", city="Albi")))
    assert 'value="abc"' in page
    assert 'value="Albi"' in page
    assert Confirmation.objects.filter(answered_at=None).exists()


def test_add_button_shows_contact_form_without_recording_answer(client, address):
    data = typed(client, address)
    data.pop("correct")
    page = client.post(address, data | {"add": ""})
    assert "Contact n°" in get_html(page)
    assert Confirmation.objects.filter(answered_at=None).exists()


def test_closed_or_invalid_link_reveals_no_data(client, address, clinic):
    services.close(kind=get_kind(Confirmation), campaign=Confirmation.objects.get().campaign)
    for url in (address, reverse("confirm_organisation", args=["jeton"])):
        for response in (client.get(url), client.post(url, {"exact": "oui"})):
            assert response.status_code == 410
            assert "Clinique" not in get_html(response)
    assert Confirmation.objects.filter(answered_at=None).exists()


def test_link_works_for_new_holder_but_not_former_holder(client, address, clinic):
    today = timezone.localdate()
    clinic.representatives.update(end_on=today)
    newcomer = factories.create_person(email="suivante@clinique.invalid")
    factories.create_representative(newcomer, clinic, start_on=today)
    for response in (client.get(address), client.post(address, {"exact": "oui"})):
        assert response.status_code == 410
        assert "Clinique" not in get_html(response)
    assert Confirmation.objects.filter(answered_at=None).exists()
    assert "c’est confirmé" in get_html(client.post(get_link(newcomer), {"exact": "oui"}, follow=True))


def test_contact_point_link_is_revoked_once_representative_exists(client):
    organisation = factories.OrganisationFactory(email="contact@hopital.invalid")
    create_membership(organisation=organisation)
    confirmations.open_campaign(year=2026, deadline=timezone.localdate() + timedelta(days=30))
    token = ConfirmationLink(Confirmation.objects.get(), "contact@hopital.invalid").token
    contact_url = reverse("confirm_organisation", args=[token])
    assert client.get(contact_url).status_code == 200
    make_representative(organisation)
    assert client.get(contact_url).status_code == 410


def test_other_recipient_confirms_the_record_and_sees_neither_invoices_nor_training(client, clinic):
    services.change_recipient(request=Confirmation.objects.get(), address="luc@ailleurs.invalid")
    url = re.search(r"/confirmation/\S+/", Message.objects.get(address="luc@ailleurs.invalid").text)[0]
    page = client.get(f"{url}?annee")
    assert "Tout est exact" in page.text
    assert [page.context[name] for name in ("account", "statement", "order_form")] == [None, None, None]
    assert client.post(f"{url}?releve").status_code == client.post(url, {"order": ""}).status_code == 403
    assert "c’est confirmé" in get_html(client.post(url, {"exact": "oui"}, follow=True))
