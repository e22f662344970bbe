"""The calendar of each person follows a meeting and their place in it, and saving sends nothing else."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.backoffice.next_meetings import get_next_meetings_panel
from association.governance.meetings.services import agenda_documents, answers, convocation, roll_updates
from association.governance.meetings.services.email_batches import send_convocations
from association.governance.meetings.services.rescheduling import move_meeting
from association.governance.models import Body, Mandate
from association.membership.representatives.models import Representative
from association.people.services.departures import record_departure
from cms.mail import bounces
from cms.mail.models import Message
from cms.mail.personal_links import has_personal_link
from tests.association.governance import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.calendar_client import CalendarClient, get_forwards, use_mailbox
from tests.factories import UserFactory, create_person
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
HOLDER = "centres-1@membres.invalid"
DEPUTY = "second@membres.invalid"
SUCCESSOR = "successeur@membres.invalid"


@shared_fixture
def meeting():
    return factories.create_assembly(colleges=["Centres"], per_college=2)


@pytest.fixture
def member(meeting):
    return factories.get_participant(meeting, "Centres 1")


def get_invited():
    """Return the addresses whose calendar has a meeting."""
    return {address for address in (HOLDER, DEPUTY, SUCCESSOR) if CalendarClient.from_outbox(address).events}


def test_change_updates_the_event_and_says_what_changed(meeting):
    move_meeting(meeting=meeting, place="Salle Ariège")
    [event] = CalendarClient.from_outbox(HOLDER).events
    assert (event.place, event.sequence) == ("Salle Ariège", 1)
    assert "Salle Garonne → Salle Ariège" in " ".join(Message.objects.latest("pk").text.split())


def test_invitation_follows_the_representative_there_and_back(meeting, member):
    for person in (create_person(email=SUCCESSOR), member.person):
        Representative.objects.filter(organisation=member.organisation).update(person=person)
        count = Message.objects.count()
        roll_updates.update_all_invitations()
        roll_updates.update_all_invitations()
        assert get_invited() == {person.preferred_email}
        assert Message.objects.count() == count + 2
    assert meeting.participants.get(pk=member.pk).invited_at == member.invited_at


def test_cancellation_reaches_a_representative_who_was_just_replaced(meeting, member):
    Representative.objects.filter(person=member.person).update(person=create_person(email=SUCCESSOR))
    convocation.cancel(meeting=meeting, reason="Grève")
    assert get_invited() == set()


def test_successor_in_a_seat_is_invited_when_the_roll_is_updated():
    board = factories.create_bodies()[Body.Kind.BOARD]
    holder = create_person(email=HOLDER)
    factories.create_mandate(factories.create_seat(board), holder)
    meeting = convocation.convene(meeting=factories.create_draft_meeting(board)).meeting
    for person in (create_person(email=SUCCESSOR), holder):
        Mandate.objects.update(person=person)
        roll_updates.update_all_invitations()
        assert get_invited() == set()
        assert "à ajouter aux convoqués" in str(get_next_meetings_panel(None).entries)
        roll_updates.update_roll(meeting=meeting)
        assert get_invited() == {person.preferred_email}


def test_deputy_has_the_meeting_only_while_expected(meeting, member):
    deputy = factories.create_deputy(member.organisation)
    week = timedelta(days=7)

    def end_role():
        Representative.objects.filter(person=deputy).delete()
        roll_updates.update_all_invitations()

    for release in (
        lambda: answers.record_answer(participant=member, kind="present", via="link"),
        lambda: answers.withdraw_deputy(participant=member, deputy=deputy, via="link"),
        lambda: move_meeting(
            meeting=meeting, starts_at=meeting.starts_at + week, ends_at=meeting.ends_at + week
        ),
        end_role,
    ):
        answers.record_answer(participant=member, kind="deputy", deputy=deputy, via="link")
        assert get_invited() == {HOLDER, DEPUTY}
        release()
        assert get_invited() == {HOLDER}


def test_released_deputy_who_represents_another_member_keeps_the_meeting(meeting, member):
    other = factories.get_participant(meeting, "Centres 2")
    Representative.objects.create(
        organisation=other.organisation, person=member.person, kind="deputy", start_on=factories.BEGUN
    )
    answers.record_answer(participant=other, kind="deputy", deputy=member.person, via="link")
    answers.record_answer(participant=other, kind="present", via="link")
    assert get_invited() == {HOLDER}


def test_late_documents_are_announced_once_and_on_request(meeting, secretary_client):
    item, confidential = meeting.items.all()[:2]
    meeting.items.filter(pk=confidential.pk).update(audience="confidential")
    agenda_documents.add_document(item=item, title="Budget", upload=ContentFile(b"%PDF", "a.pdf"))
    agenda_documents.add_document(item=confidential, title="Litige", upload=ContentFile(b"%PDF", "b.pdf"))
    url = meeting_action_url(meeting, "ordre-du-jour")
    sent = Message.objects.filter(kind="governance.documents_added", address=HOLDER)
    assert "Prévenir par e-mail" in secretary_client.get(url).text
    assert not sent.exists()
    secretary_client.post(url, {"operation": "announce"})
    assert "déjà été annoncés" in secretary_client.post(url, {"operation": "announce"}).text
    assert "Budget" in sent.get().text
    assert "Litige" not in sent.get().text


def test_replies_do_not_give_the_organiser_a_personal_link(meeting, member, settings):
    use_mailbox(settings)
    meeting.created_by = UserFactory()
    meeting.save()
    Representative.objects.filter(person=member.person).update(person=create_person(email=SUCCESSOR))
    roll_updates.update_all_invitations()
    sent = Message.objects.get(address=SUCCESSOR)
    assert has_personal_link(sent.text)
    assert sent.reply_to == ""
    [event] = CalendarClient.from_outbox(SUCCESSOR).events
    bounces.record_reply(f"From: {SUCCESSOR}\nTo: {event.organiser}\n\nJe viens.\n{sent.text}".encode())
    forward = get_forwards().get(address=meeting.created_by.email)
    assert "Je viens." in forward.text
    assert not has_personal_link(forward.text, forward.html)


@pytest.mark.parametrize(("reason", "invited"), [("left", set()), ("died", {HOLDER})])
def test_departure_cancels_the_event_except_after_a_death(member, reason, invited):
    Message.objects.update(state="accepted")
    record_departure(person=member.person, reason=reason, on=timezone.localdate())
    roll_updates.update_all_invitations()
    assert get_invited() == invited


def upgrade_plain_convocations():
    Message.objects.update(invitation_key="", invitation={})
    module = import_module("association.governance.migrations.0026_complete_convocations_and_ballots")
    module.record_invitations(apps, None)


def test_upgrade_writes_only_to_a_predecessor_who_still_has_the_event(meeting, member):
    Representative.objects.filter(person=member.person).update(person=create_person(email=SUCCESSOR))
    send_convocations(meeting, [member])
    count = Message.objects.count()
    upgrade_plain_convocations()
    roll_updates.update_all_invitations()
    roll_updates.update_all_invitations()
    assert Message.objects.count() == count + 1
    assert Message.objects.latest("pk").invitation["sequence"] == meeting.sequence + 1
    assert get_invited() == {SUCCESSOR}


def test_upgrade_still_convenes_a_successor_who_has_no_convocation(member):
    Representative.objects.filter(person=member.person).update(person=create_person(email=SUCCESSOR))
    upgrade_plain_convocations()
    roll_updates.update_all_invitations()
    assert get_invited() == {SUCCESSOR}
