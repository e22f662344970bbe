"""Self check-in on the day of the meeting, with the code displayed in the room."""

import pytest
from django.core.cache import cache

from association.governance.meetings.services import attendance, convocation, opening_and_closing, proxies
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.governance.models import AgendaItem, ItemKind, Meeting, Presence, Proxy
from tests import factories
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.convocation_helpers import create_account_for, get_convocation_link
from tests.association.governance.factories import (
    create_assembly,
    create_deputy,
    get_participant,
    mark_present,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.vote_helpers import build_hand_count, hold_show_of_hands
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    cache.clear()
    make_site()
    return create_assembly(colleges=("Hôpitaux",))


def arrives(client, path, code, **data):
    return get_html(client.post(path, {"operation": "arrive", "code": code} | data, follow=True))


def warnings_to(person):
    sent = [
        message
        for message in get_emails_to(person.preferred_email)
        if message.kind == "governance.acted_for_you"
    ]
    return [message.subject.partition(" (")[0] for message in sent]


def test_room_code_checks_member_in_and_voids_their_proxy(client, meeting):
    path = get_convocation_link(meeting, "Hôpitaux 1")
    code = get_arrival_code(meeting)
    assert "Je suis dans la salle" not in get_html(client.get(path))
    assert "trois heures avant" in arrives(client, path, code)
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 1"),
        holder=get_participant(meeting, "Hôpitaux 2"),
        via="staff",
    )
    start_meeting(meeting)
    assert "Je suis dans la salle" in get_html(client.get(path))
    assert "Code incorrect. Saisissez le code" in arrives(client, path, "12345")
    assert not Presence.objects.exists()
    for _ in range(2):
        assert "Votre présence est enregistrée" in arrives(client, path, f"{code[:3]} {code[3:]}")
    presence = Presence.objects.get()
    assert presence.person == get_participant(meeting, "Hôpitaux 1").person and not presence.remote
    assert Proxy.objects.get().end_reason == Proxy.EndReason.GIVER_CAME
    assert warnings_to(presence.person) == ["Un pouvoir est donné"], "only the proxy that staff noted"
    attendance.record_departure(participant=presence.participant)
    assert "Je suis dans la salle" in get_html(client.get(path))


def test_console_offers_to_assign_a_blank_proxy_whose_holder_has_left(secretary_client, meeting):
    giver, former = (get_participant(meeting, name) for name in ("Hôpitaux 4", "Hôpitaux 1"))
    Proxy.objects.create(giver=giver, holder=former, via="link", assigned_at=meeting.convened_at)
    mark_present(move_start_to_now(meeting), "Hôpitaux 2")

    assert "Attribuer 1 pouvoir en blanc" in get_page_text(secretary_client.get(console_url(meeting)))


def test_room_code_cannot_be_brute_forced(client, meeting):
    path = get_convocation_link(meeting, "Hôpitaux 1")
    other = get_convocation_link(meeting, "Hôpitaux 2")
    code = get_arrival_code(move_start_to_now(meeting))
    for _ in range(5):
        client.post(path, {"operation": "arrive", "code": "000000"})
    assert "Trop de tentatives" in arrives(client, path, code)
    assert not Presence.objects.exists()
    assert "Votre présence est enregistrée" in arrives(client, other, code), (
        "the others of the room are not kept out"
    )


def test_remote_check_in_works_if_rules_allow(client, meeting):
    meeting, path = move_start_to_now(meeting), get_convocation_link(meeting, "Hôpitaux 1")
    assert "se tient sur place" in arrives(client, path, get_arrival_code(meeting), where="remote")
    Meeting.objects.update(mode=Meeting.Mode.MIXED)
    assert "Je suis à distance" not in get_html(client.get(path))
    assert "Les statuts n’autorisent pas la participation à distance" in arrives(
        client, path, get_arrival_code(meeting), where="remote"
    )
    type(meeting.rule_set).objects.update(remote_attendance=True)
    assert "Je suis à distance" in get_html(client.get(path))
    arrives(client, path, get_arrival_code(meeting), where="remote")
    assert Presence.objects.get().remote


def test_deputy_checks_in_from_personal_space(client, meeting):
    deputy = create_deputy(get_participant(meeting, "Hôpitaux 1").organisation)
    client.force_login(create_account_for(deputy))
    move_start_to_now(meeting)
    assert "Signaler ma présence" in get_html(client.get("/espace/"))
    path = f"/espace/instances/{get_participant(meeting, 'Hôpitaux 1').pk}/"
    assert "Votre présence est enregistrée" in arrives(client, path, get_arrival_code(meeting))
    presence = Presence.objects.get()
    assert presence.person == deputy and presence.recorded_by == deputy.user
    assert "Signaler ma présence" not in get_html(client.get("/espace/"))
    assert "Claude Second siège depuis" in get_html(client.get(get_convocation_link(meeting, "Hôpitaux 1")))


def test_late_guest_cannot_read_earlier_members_only_votes(client, meeting):
    person = factories.create_person(email="invitee@exemple.invalid")
    convocation.invite_guest(meeting=meeting, person=person)
    move_start_to_now(meeting)
    for participant in meeting.participants.all():
        attendance.record_arrival(participant=participant)
    opening_and_closing.start_agenda_item(
        item=start_meeting(meeting).items.filter(kind=ItemKind.DECISION).first()
    )
    hold_show_of_hands(reload_meeting(meeting), build_hand_count(for_=4))
    client.force_login(create_account_for(person))
    for audience, results in ((AgendaItem.Audience.EVERYONE, 1), (AgendaItem.Audience.BODY, 0)):
        meeting.items.update(audience=audience)
        assert len(client.get("/espace/instances/voter/").context["results"]) == results
