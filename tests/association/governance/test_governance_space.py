"""The « Mes instances » pages, which show users only their own meetings and mandates."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.services import convocation, minutes, proxies
from association.governance.meetings.services.minutes_distribution import send_minutes
from association.governance.models import AgendaDocument, Answer, Meeting, Proxy
from association.involvements.events import EventKind
from association.membership.representatives.models import Representative
from tests import factories
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    end_meeting,
    get_participant,
    start_meeting,
)
from tests.association.life_events.helpers import enter_event
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
SPACE = "/espace/instances/"


@shared_fixture
def meeting():
    make_site()
    return create_assembly(colleges=("Hôpitaux",))


def get_convocation_url(meeting, name):
    return f"{SPACE}{get_participant(meeting, name).pk}/"


def test_giver_is_asked_to_answer_again_after_proxy_is_declined(client, meeting):
    giver = get_participant(meeting, "Hôpitaux 1")
    holder = get_participant(meeting, "Hôpitaux 2")
    client.force_login(create_account_for(giver.person))
    client.post(get_convocation_url(meeting, "Hôpitaux 1"), {"kind": "proxy", "holder": holder.pk})
    assert "Merci d’indiquer si vous participez" not in get_html(client.get("/espace/"))
    client.force_login(create_account_for(holder.person))
    client.post(
        get_convocation_url(meeting, "Hôpitaux 2"), {"operation": "decline", "proxy": Proxy.objects.get().pk}
    )
    client.force_login(giver.person.user)
    assert "Merci d’indiquer si vous participez" in get_html(client.get("/espace/"))


def test_applicant_for_former_member_cannot_read_its_past_meetings(client, meeting):
    hospital = get_participant(meeting, "Hôpitaux 1").organisation
    minutes.draft_minutes(meeting=end_meeting(start_meeting(meeting)))
    enter_event(EventKind.LEAVING, hospital)
    factories.create_candidate(hospital, on=factories.today())
    stranger = factories.create_person(user=factories.UserFactory())
    factories.create_representative(stranger, hospital, start_on=factories.today())
    client.force_login(stranger.user)
    assert client.get(get_convocation_url(meeting, "Hôpitaux 1")).status_code == 404
    assert "Mes instances" not in get_html(client.get("/espace/"))


def test_meeting_document_and_proxy_of_another_user_are_not_found(client, meeting):
    document = AgendaDocument.objects.create(
        item=meeting.items.first(), title="Budget", file=ContentFile(b"%PDF-1.4", name="a.pdf")
    )
    other_url = get_convocation_url(meeting, "Hôpitaux 2")
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 3"),
        holder=get_participant(meeting, "Hôpitaux 2"),
        via="link",
    )
    stranger = factories.create_person(user=factories.UserFactory())
    client.force_login(stranger.user)
    assert "Mes instances" not in get_html(client.get("/espace/"))
    for user in (stranger.user, create_account_for(get_participant(meeting, "Hôpitaux 1").person)):
        client.force_login(user)
        for suffix in ("", f"documents/{document.pk}/", "rendez-vous/", "proces-verbal/"):
            assert client.get(other_url + suffix).status_code == 404, suffix
        decline = {"operation": "decline", "proxy": Proxy.objects.get().pk}
        assert client.post(other_url, decline).status_code == 404
    client.post(get_convocation_url(meeting, "Hôpitaux 1"), decline)
    assert Proxy.objects.get().ended_at is None, "a proxy is refused by who holds it"
    own_url = get_convocation_url(meeting, "Hôpitaux 1")
    assert client.get(f"{own_url}documents/{document.pk}/").getvalue() == b"%PDF-1.4"
    assert b"BEGIN:VEVENT" in client.get(f"{own_url}rendez-vous/").content


def test_draft_meeting_is_hidden_and_minutes_are_visible_once_issued(client, meeting):
    own_url = get_convocation_url(meeting, "Hôpitaux 1")
    person = get_participant(meeting, "Hôpitaux 1").person
    client.force_login(create_account_for(person))
    guest = factories.create_person(email="invite@essais.invalid", user=factories.UserFactory())
    convocation.invite_guest(meeting=meeting, person=guest)
    create_draft_meeting(meeting.body, title="Encore en préparation")
    assert client.get(f"{own_url}proces-verbal/").status_code == 404
    assert "Encore en préparation" not in get_html(client.get(SPACE))
    minutes.draft_minutes(meeting=end_meeting(start_meeting(meeting)))
    assert client.get(f"{own_url}proces-verbal/").status_code == 404, "they wait for their signers"
    assert "procès-verbal (PDF)" not in get_html(client.get(SPACE))
    send_minutes(meeting=meeting, reason="La présidence est absente")
    assert "pas encore approuvé" in get_html(client.get(own_url)) and "Je viens" not in get_html(
        client.get(own_url)
    )
    assert "Projet de procès-verbal (PDF)" in get_html(client.get(SPACE))
    assert "Projet de procès-verbal" in parse_pdf(client.get(f"{own_url}proces-verbal/").content).words
    # A successor can read earlier meetings, and the former representative no longer can.
    successor = factories.create_person(user=factories.UserFactory())
    representation = Representative.objects.get(person=person)
    today = timezone.localdate()
    Representative.objects.filter(pk=representation.pk).update(end_on=today)
    Representative.objects.create(
        organisation=representation.organisation, person=successor, start_on=today, kind="holder"
    )
    assert client.get(own_url).status_code == 404
    client.force_login(successor.user)
    assert client.get(own_url).status_code == 200
    client.force_login(guest.user)
    guest_url = f"{SPACE}{guest.convocations.get().pk}/"
    assert client.get(guest_url).status_code == 200
    assert client.get(f"{guest_url}proces-verbal/").status_code == 404


def test_past_meeting_accepts_no_answer(client, meeting):
    own_url = get_convocation_url(meeting, "Hôpitaux 1")
    client.force_login(create_account_for(get_participant(meeting, "Hôpitaux 1").person))
    Meeting.objects.update(
        starts_at=timezone.now() - timedelta(days=2), ends_at=timezone.now() - timedelta(days=1, hours=20)
    )
    assert "Séances passées" in get_html(client.get(SPACE))
    for data in ({"kind": "present"}, {"operation": "arrive", "code": "123456"}):
        assert "La date de cette séance est passée" in get_html(client.post(own_url, data))
    assert not Answer.objects.exists() and "Je viens" not in get_html(client.get(own_url))
