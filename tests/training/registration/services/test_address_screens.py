"""A mistyped address, on the page of its order and on the screens of staff."""

from django.urls import reverse

from cms.backoffice.roles import Role
from tests.effects import record_effects
from tests.training.registration.helpers import build_details, create_confirmed_order
from training.registration.services.guests import OrderLink


def test_address_is_corrected_by_the_orderer_then_by_staff_who_send_it_again(client, staff_client, event):
    with record_effects():
        order = create_confirmed_order(event, build_details("Marin") | {"email": "a@hopitl.invalid"})
    line = order.registrations.get()
    path = OrderLink(order).path
    assert "a@hopitl.invalid" in client.get(path).text
    assert "Corriger l’adresse" in client.get(f"{path}?personne={line.pk}").text
    page = client.post(f"{path}?personne={line.pk}", {"address": "b@hopital.invalid"}, follow=True)
    assert "va recevoir son inscription à b@hopital.invalid" in page.text

    manager = staff_client(Role.TRAINING_MANAGER)
    assert "b@hopital.invalid" in manager.get(line.get_backoffice_url()).text
    url = reverse("registration:correct", args=[line.pk])
    values = {field.name: field.value() for field in manager.get(url).context["form"]}
    values = {name: value for name, value in values.items() if value not in (None, False)}
    with record_effects() as effects:
        manager.post(url, values | {"address": "c@hopital.invalid"})
        url = reverse("person:resend", args=[line.person_id])
        assert "Le réseau écrit à c@hopital.invalid" in manager.get(url).text
        manager.post(url, {"row": f"registration-{line.pk}"})
    assert effects.emails.count(("registration.confirmed", "c@hopital.invalid")) == 2
