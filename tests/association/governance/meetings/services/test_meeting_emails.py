"""Who gets the e-mails about a meeting, what they carry, and how long their links last."""

import re

import pytest
from django.utils import timezone

from association.governance.meetings.services import meeting_emails
from association.governance.meetings.services.meeting_emails import ConvocationLink, MinutesLink, Recipient
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Answer, Participant
from association.organisations.services.contacts import add_contact
from association.people.models import Person
from cms.mail import bounces
from cms.mail.personal_links import has_personal_link
from tests import factories
from tests.association.governance.meetings.scenes import (
    DAY,
    add_answer,
    add_deputy,
    add_guest,
    add_text,
    create_meeting,
    create_staff,
    emails,
    get_address,
    get_email,
    get_roles,
    get_times,
    invite,
    read_email,
    share_representative,
    update,
)
from tests.association.row_factories import days_from_today
from tests.calendar_client import CalendarClient, get_forwards, use_mailbox
from tests.effects import record_effects


def send(participant, kind, others=(), **context):
    with record_effects() as effects:
        write_to = meeting_emails.make_email_sender(participant.meeting, kind, occasion=1, **context)
        write_to(Recipient(participant, participant.person, others))
    return effects


def get_attachments(message):
    return sorted(message.attachments.values_list("name", flat=True))


def test_the_holder_is_written_to_or_else_the_first_deputy(assembly, albi, brive, cahors, dax):
    add_deputy(albi)
    get_roles(brive).delete()
    add_deputy(brive, "Tardif", start_on=days_from_today(-5))
    first = add_deputy(brive, "Ancien")
    get_roles(cahors).delete()
    update(dax, removed_at=timezone.now())
    guest = add_guest(assembly)

    recipients = meeting_emails.get_meeting_recipients(assembly)

    assert {row.participant: row.person for row in recipients} == {
        albi: albi.person,
        brive: first,
        cahors: None,
        guest: guest.person,
    }


def test_only_the_announced_deputy_is_expected(assembly, albi, brive):
    add_deputy(albi, "Tiers")
    deputy = add_deputy(albi)
    add_answer(albi, "deputy", deputy=deputy)
    add_answer(brive, "absent", deputy=add_deputy(brive, "Absent"))

    assert meeting_emails.get_expected_deputies(assembly) == [Recipient(albi, deputy)]


def test_only_the_members_of_one_representative_share_an_email_and_a_voting_one_leads():
    person = Person(pk=1)
    organisation = factories.OrganisationFactory.build(pk=1)
    advisory = Participant(pk=1, organisation=organisation, vote_weight=0)
    voting = Participant(pk=2, organisation=organisation)
    apart = [
        Recipient(Participant(pk=3, organisation=organisation, seat_id=1), person),
        Recipient(Participant(pk=4, organisation=organisation, is_guest=True), person),
        Recipient(Participant(pk=5, organisation=organisation), None),
        Recipient(Participant(pk=6, organisation=organisation), None),
    ]

    merged = meeting_emails.merge_recipients([Recipient(advisory, person), Recipient(voting, person), *apart])

    assert merged == [Recipient(voting, person, (advisory,)), *apart]


def test_a_convocation_carries_the_letter_and_the_event_and_is_copied_without_its_link(albi):
    add_contact(organisation=albi.organisation, role="correspondent", email=get_address("Assistant"))

    effects = send(albi, "convocation")

    assert effects.emails == [*emails(convocation="Albi"), ("membership.copy", get_address("Assistant"))]
    assert get_attachments(get_email(effects, "Albi")) == ["convocation.pdf", "rendez-vous.ics"]
    assert "/seances/" in read_email(effects, "Albi")
    assert "/seances/" not in read_email(effects, "Assistant")


def test_the_copy_of_the_minutes_has_their_link_and_a_new_link_is_not_copied(albi):
    add_contact(organisation=albi.organisation, role="correspondent", email=get_address("Assistant"))

    minutes = send(albi, "minutes")
    new_link = send(albi, "new_link")

    for name in ("Albi", "Assistant"):
        parts = re.search(r"/seances/\S+", get_email(minutes, name).text)[0].split("/")
        assert MinutesLink.load(max(parts, key=len)).target == albi
    assert new_link.emails == emails(new_link="Albi")
    assert get_attachments(new_link.messages[0]) == []


def test_the_holder_of_a_seat_is_written_to_without_copy_to_their_employer(petit):
    employer = factories.OrganisationFactory()
    add_contact(organisation=employer, role="correspondent", email=get_address("Assistant"))

    effects = send(update(petit, organisation=employer), "reminder", is_reminder=True)

    assert effects.emails == emails(reminder="Petit")


def test_a_consultation_gives_its_texts_and_no_calendar_event(board, petit):
    update(board, is_consultation=True)
    add_text(board.items.get(), "Le bail est signé.")

    effects = send(petit, "consultation")

    assert "Le bail est signé." in read_email(effects, "Petit")
    assert get_attachments(effects.messages[0]) == []


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        (None, "NEEDS-ACTION"),
        (Answer(kind="present"), "ACCEPTED"),
        (Answer(kind="deputy", deputy_id=1), "ACCEPTED"),
        (Answer(kind="deputy", deputy_id=2), "DECLINED"),
        (Answer(kind="absent", deputy_id=1), "DECLINED"),
    ],
)
def test_a_calendar_shows_whether_its_owner_is_coming(answer, status):
    assert meeting_emails.get_participation_status(answer, Person(pk=1)) == status


def test_a_released_deputy_who_represents_another_member_keeps_the_meeting(albi, brive):
    other = add_deputy(albi)
    answer = add_answer(albi, "present")

    with record_effects() as effects:
        for deputy in (brive.person, other):
            meeting_emails.notify_deputy(answer, "deputy_released", deputy)

    assert get_email(effects, "Brive").invitation == {}
    assert get_email(effects, "Second").invitation["method"] == "CANCEL"


def test_a_member_without_an_address_is_not_notified(albi, brive):
    brive.person.emails.all().delete()

    with record_effects() as effects:
        notified = [meeting_emails.notify_participant(member, "new_link", 1) for member in (albi, brive)]

    assert notified == [albi.person, None]
    assert effects.emails == emails(new_link="Albi")


def test_a_convocation_link_never_votes_and_lasts_until_the_last_day(assembly, albi, brive):
    token = ConvocationLink(albi, albi.person).token
    assert not ConvocationLink.load(token).can_vote
    assert ConvocationLink.load(VotingLink(albi, albi.person).token).can_vote
    assert ConvocationLink.load(ConvocationLink(albi, brive.person).token) is None

    update(assembly, is_consultation=True)
    assert not ConvocationLink.load(token).can_vote

    update(assembly, **get_times(-1))
    assert ConvocationLink.load(token) is None


def test_a_link_for_two_members_lasts_while_its_owner_represents_one_of_them(albi, brive, cahors):
    share_representative(albi, brive)
    share_representative(albi, cahors)
    link = ConvocationLink(albi, albi.person)
    link.other_ids = (brive.pk,)
    assert ConvocationLink.load(link.token).target == albi

    get_roles(albi).delete()
    assert ConvocationLink.load(link.token).target == brive

    get_roles(brive).delete()
    assert ConvocationLink.load(link.token) is None


def test_there_is_no_link_before_the_convocation_and_none_to_the_minutes_for_a_guest(assembly, albi):
    guest = add_guest(assembly)
    update(albi, invited_at=None)

    assert ConvocationLink.load(ConvocationLink(albi, albi.person).token) is None
    assert ConvocationLink.load(ConvocationLink(guest, guest.person).token)
    assert MinutesLink.load(MinutesLink(guest, guest.person).token) is None


def test_a_waiting_email_is_dropped_once_it_is_no_longer_for_its_recipient(assembly, albi, brive):
    load = meeting_emails.load_participant_and_person
    assert load(albi.pk, albi.person_id, "reminder") == (albi, albi.person)
    assert load(albi.pk, brive.person_id, "reminder") is None
    assert load(0, albi.person_id, "reminder") is None
    assert load(albi.pk, 0, "reminder") is None

    update(assembly, **get_times(-1))
    assert load(albi.pk, albi.person_id, "reminder") is None
    assert load(albi.pk, albi.person_id, "minutes") == (albi, albi.person)


def test_the_messages_of_a_meeting_are_its_own_and_the_last_invitation_counts(assembly, albi, brive):
    other = create_meeting(assembly.body)
    invite(add_guest(other))
    invite(albi)
    invite(brive)
    (withdrawal,) = send(albi, "deputy_released", withdrawn=True).messages
    send(albi, "new_link")

    assert meeting_emails.get_meeting_messages(assembly).count() == 4
    assert meeting_emails.get_withdrawals(assembly) == {get_address("Albi"): withdrawal}
    assert meeting_emails.get_meeting_messages(update(assembly, state="closed")).count() == 4


def test_limits_start_again_only_for_the_member_whose_links_were_replaced(assembly, albi, brive):
    ConvocationLink.revoke(assembly, [albi.person])

    assert meeting_emails.get_rate_limit_start(albi) > assembly.created_at
    assert meeting_emails.get_rate_limit_start(brive) < assembly.created_at


def test_only_an_email_that_brings_the_link_is_tracked_for_its_member(albi):
    new_link, reminder = (send(albi, kind, is_reminder=True).messages[0] for kind in ("new_link", "reminder"))

    assert (new_link.related_record, reminder.related_record) == (f"governance.participant:{albi.pk}", "")


def test_the_messages_of_an_ended_meeting_stop_a_day_after_its_last_change(assembly, albi):
    invite(albi)
    update(assembly, created_at=timezone.now() - 3 * DAY, updated_at=timezone.now() - 2 * DAY)

    assert meeting_emails.get_meeting_messages(assembly).count() == 1
    assert meeting_emails.get_meeting_messages(update(assembly, state="closed")).count() == 0


def test_a_reply_to_a_convocation_does_not_give_the_organiser_a_personal_link(assembly, albi, settings):
    use_mailbox(settings)
    update(assembly, created_by=create_staff())
    (sent,) = send(albi, "reminder", is_reminder=True).messages
    (event,) = CalendarClient.from_outbox(sent.address).events

    bounces.record_reply(f"From: {sent.address}\nTo: {event.organiser}\n\nJe viens.\n{sent.text}".encode())

    forward = get_forwards().get(address=get_address("Marty"))
    assert (has_personal_link(sent.text), sent.reply_to) == (True, "")
    assert "Je viens." in forward.text
    assert not has_personal_link(forward.text, forward.html)
