"""Tests of « Signaler un changement », and of the page of an event."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.models import Invoice
from association.finance.services.payments import record_payment
from association.governance.models import Mandate
from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from cms.core.dated import today
from cms.documents import pdf
from tests.association.governance import factories as governance
from tests.association.life_events.helpers import create_user, enter_event
from tests.cms.forms.helpers import read_form
from tests.factories import OrganisationFactory, PersonFactory, create_affiliation, create_group_role
from tests.training import rows as training
from tests.training.billing.helpers import configure_invoicing
from tests.training.factories import create_course, create_session

pytestmark = pytest.mark.django_db

MONTH = timedelta(days=30)


def get_entry_url(person, kind):
    return reverse("life_event_person", args=[person.pk], query={"evenement": kind})


def show_preview(client, url, fields):
    """Submit the fields of an event. Return the page, and what its « Confirmer » button then submits."""
    page = client.post(url, fields | {"seen_fields": ""})
    seen = {"seen_fields": page.context["draft"].fields_digest, "seen_rows": page.context["preview"].digest}
    return page, fields | seen | {"confirm": ""}


def test_record_offers_the_events_that_can_happen_and_a_link_fills_in_the_form(admin_client):
    person = PersonFactory()
    url = reverse("life_event_person", args=[person.pk])
    assert url in admin_client.get(person.get_backoffice_url()).text
    page = admin_client.get(get_entry_url(person, EventKind.POST_END)).text
    assert "aucun poste en cours" in page
    assert "?evenement=employer" in page
    assert "?evenement=post_end" not in page
    assert reverse("merging_with", args=["personnes", person.pk]) in page
    assert 'value="Neuf"' in admin_client.get(f"{url}?evenement=name&last_name=Neuf").text


def test_move_with_a_seat_an_office_two_groups_and_a_paid_registration_takes_one_form(
    admin_client, monkeypatch
):
    monkeypatch.setattr(pdf, "compile_source", lambda *args, **kwargs: b"%PDF")
    college = governance.create_college("Hôpitaux")
    albi, brive = (governance.create_member(college, name) for name in ("Albi", "Brive"))
    training.update(albi, street="2 rue des Soins", siret=training.SIRET)
    person = training.create_nurse("Aubry")
    create_affiliation(person, albi, main=True)
    bodies = governance.create_bodies()
    board_seat = governance.create_seat(bodies["board"], college=college)
    treasury = governance.create_seat(bodies["executive"], "Trésorerie", office="treasurer")
    for seat in (board_seat, treasury):
        governance.create_mandate(seat, person, organisation=albi)
    kept_role, ended_role = (create_group_role(person=person) for _ in range(2))
    configure_invoicing()
    session = create_session(create_course("Soirée", kind="event", price=Decimal(100)))
    fee = {"payer": "employer", "billing_email": "compta@albi.invalid"}
    registration = training.create_seat(session, person, fee=fee, organisation=albi)
    invoice = training.issue_for(registration)
    record_payment(invoices=[invoice], amount=Decimal(100), received_on=today(), means="transfer")

    url = get_entry_url(person, EventKind.EMPLOYER)
    page = admin_client.post(
        url, read_form(admin_client.get(url), "seen_fields") | {"new_organisation": brive.pk}
    )
    for words in ("Garde son siège", "Trésorerie", kept_role.group.name, ended_role.group.name, "Soirée"):
        assert words in page.text
    choice = {f"suite-group-{ended_role.pk}": "end"}
    page = admin_client.post(url, read_form(page, "seen_fields") | choice | {"confirm": ""}, follow=True)
    assert "Le changement est enregistré" in page.text
    assert person.affiliations.active().get().organisation == brive
    mandates = Mandate.objects.active().filter(person=person).with_represented()
    assert {(row.seat, row.represented) for row in mandates} == {(board_seat, brive), (treasury, brive)}
    assert [training.reload(role).end_on for role in (kept_role, ended_role)] == [None, today()]
    assert training.reload(registration).state == "confirmed"
    assert Invoice.objects.get() == invoice


def test_confirmation_applies_only_what_was_previewed_and_only_once(admin_client, simple_event):
    post = create_affiliation()
    url = get_entry_url(post.person, simple_event)
    keep = {f"suite-post-{post.pk}": "keep"}
    _, confirmation = show_preview(admin_client, url, {"on": today() - MONTH} | keep)
    page = admin_client.post(url, confirmation | {"on": today() + MONTH})
    assert "Vous avez modifié" in page.text
    assert 'value="keep" checked' in page.text
    assert 'value="keep"' in admin_client.post(url, confirmation | {"on": "hier"}).text

    refused = create_affiliation(post.person, function="refusé")
    assert "La liste a changé" in admin_client.post(url, confirmation).text
    _, confirmation = show_preview(admin_client, url, {"on": today() - MONTH} | keep)
    page = admin_client.post(url, confirmation)
    assert "Refusé." in page.text
    assert 'value="keep" checked' in page.text
    assert not LifeEvent.objects.exists()

    confirmation[f"suite-post-{refused.pk}"] = "keep"
    assert admin_client.post(url, confirmation).url == LifeEvent.objects.get().get_backoffice_url()
    assert "La liste a changé" in admin_client.post(url, confirmation).text
    assert not post.person.affiliations.exclude(end_on=None).exists()


def test_colleague_decides_a_task_without_the_permission_of_the_event(client, simple_event):
    post = create_affiliation(function="à décider")
    url = enter_event(simple_event, post.person).get_backoffice_url()
    client.force_login(create_user("people.view_person", "people.merge_person"))
    page = client.get(url).text
    assert "Poste à décider" in page
    assert "Corriger" not in page
    name = f"suite-post-{post.pk}"
    assert client.post(url, {name: "postponed", "confirm": ""}).url == url
    assert "Indiquez à qui" in client.post(url, {name: "pass", "confirm": ""}).text
    successor = PersonFactory()
    assert client.post(url, {name: "pass", f"{name}-successor": successor.pk, "confirm": ""}).url == "/admin/"
    assert successor.affiliations.get() == post


def test_correction_offers_the_post_that_the_event_ended_and_replaces_the_event(admin_client):
    post = create_affiliation()
    wrong, right = OrganisationFactory.create_batch(2)
    event = enter_event(
        EventKind.EMPLOYER, post.person, organisation=post.organisation, new_organisation=wrong
    )
    url = reverse("life_event_correct", args=[event.pk])
    assert f'value="{post.organisation_id}"' in admin_client.post(url).text
    fields = {"organisation": post.organisation_id, "new_organisation": right.pk, "on": today()}
    _, confirmation = show_preview(admin_client, url, fields)
    assert post.person.affiliations.active().get().organisation == wrong
    admin_client.post(url, confirmation)
    assert post.person.affiliations.active().get().organisation == right
    assert "déjà annulé" in admin_client.post(url, confirmation, follow=True).text
    assert list(LifeEvent.objects.values_list("state", flat=True)) == ["done", "cancelled"]


def test_cancellation_names_what_remains_before_and_after(admin_client, simple_event):
    post = create_affiliation()
    create_affiliation(post.person, function="émis")
    url = reverse("life_event_cancel", args=[enter_event(simple_event, post.person).pk])
    assert "Un avoir a été émis." in admin_client.get(url).text
    page = admin_client.post(url, follow=True).text
    assert "Reste à corriger" in page
    assert "Un avoir a été émis." in page
    assert post.person.affiliations.active().get() == post


def test_refusal_of_a_hidden_row_tells_nothing_of_it(client, simple_event):
    post = create_affiliation(function="refusé", service="confidentiel")
    client.force_login(create_user("people.view_person", "people.change_person"))
    url = get_entry_url(post.person, simple_event)
    page = client.post(url, show_preview(client, url, {"on": today()})[1]).text
    assert "Refusé." not in page
    assert "empêche ce changement" in page
    assert not LifeEvent.objects.exists()
