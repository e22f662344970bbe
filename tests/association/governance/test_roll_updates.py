"""The roll and the rules are those of the convocation, until the staff decide to update them."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from association.governance.bodies.services import statutes
from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.services import (
    attendance,
    convocation,
    opening_and_closing,
)
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.meetings.services.roll_updates import describe_pending_changes, update_roll
from association.governance.models import Body, Mandate, RuleSet, WrittenVote
from association.governance.votes.rules.tallies import FOR
from association.governance.votes.services import consultations, resolutions
from association.governance.votes.services.show_of_hands import record_show_of_hands
from association.governance.votes.services.written_votes import cast_written_votes, get_texts_to_vote
from association.meetings.schedule import format_meeting_time
from association.membership.services import memberships
from cms.core.french import french_date
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.console_helpers import get_page_text
from tests.association.governance.factories import (
    create_assembly,
    reload_meeting,
)
from tests.association.governance.test_written_votes import consult, create_bureau, vote
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def replace_holder(participant, name="Successeur"):
    """Give the seat of a participant to a new person from today, and return that person."""
    today = factories.today()
    Mandate.objects.filter(seat=participant.seat).update(end_on=today, end_reason=Mandate.EndReason.OTHER)
    person = factories.create_person(first_name="Sam", last_name=name, email=f"{name.lower()}@bureau.invalid")
    return governance_factories.create_mandate(participant.seat, person, start_on=today).person


def adopt_rules(body, **fields):
    """Put a second version of the rules in force today, and return it."""
    draft = statutes.draft_rules(body=body)
    RuleSet.objects.filter(pk=draft.pk).update(**fields)
    return statutes.adopt_rules(rule_set=draft, effective_on=factories.today(), adopted_by="AGE")


def read_minutes(meeting):
    return " ".join(" ".join(block.text for block in build_minutes(reload_meeting(meeting)).blocks).split())


@shared_fixture
def meeting():
    return create_assembly(per_college=2)


@pytest.mark.parametrize(("is_applied", "voters", "members"), [(False, 11, 17), (True, 8, 18)])
def test_consultation_is_counted_as_its_page_announced(is_applied, voters, members):
    """11 of 17 vote; then three of the voters are replaced, and a seat is filled."""
    body = create_bureau()
    for number in range(4, 17):
        governance_factories.create_mandate(
            governance_factories.create_seat(body, f"Siège {number}", order=number)
        )
    consultation = consult(body)
    participants = list(consultation.participants.all())
    for participant in participants[:11]:
        vote(participant, FOR)
    for number, participant in enumerate(participants[1:4]):
        replace_holder(participant, f"Successeur{number}")
    governance_factories.create_mandate(governance_factories.create_seat(body, "Siège 17", order=17))
    assert "7 changements" in describe_pending_changes(consultation)
    if is_applied:
        update_roll(meeting=consultation)
        assert not describe_pending_changes(consultation)
    (announced,) = get_current_quorums(consultation)
    with time_machine.travel(consultation.ends_at + timedelta(hours=1)):
        consultations.process_open_consultations()
    record = consultation.quorum_records.get()
    minutes = read_minutes(consultation)
    assert record.explanation == announced.explanation
    assert (record.present, record.entitled, record.reached) == (voters, members, not is_applied)
    assert WrittenVote.objects.count() == 11
    invited = Message.objects.filter(kind="governance.consultation", address__startswith="successeur")
    assert invited.count() == (3 if is_applied else 0)
    assert ("écartés (3) : Alix Blanc ; Alix Castan ; Alix Durand." in minutes) is is_applied
    assert ("sans tenir compte des changements suivants" in minutes) is not is_applied


@shared_fixture
def consultation():
    return consult(create_bureau())


def test_secretary_sees_the_change_and_the_vote_it_sets_aside(consultation, secretary_client):
    former = consultation.participants.last()
    url = meeting_action_url(consultation, "nouveaux")
    vote(former, FOR)
    replace_holder(former)
    assert "Sam Successeur siège désormais" in get_meeting_detail(secretary_client, consultation)
    preview = secretary_client.get(url)
    assert "Votes par écrit écartés (1) : Alix Durand" in get_page_text(preview)
    secretary_client.post(url, {"preview_hash": preview.context["preview_hash"]})
    assert "Vote écarté" in get_meeting_detail(secretary_client, consultation)


def suspend(participant):
    membership = participant.organisation.memberships.get()
    memberships.suspend(membership=membership, on=timezone.localdate(), reason="Ne répond plus")


def hold_begun_meeting():
    """Open, twenty minutes after its start, a bureau convened from Outlook. Everybody is present."""
    create_bureau()
    body = Body.objects.get(kind=Body.Kind.EXECUTIVE_BOARD)
    start = timezone.now() - timedelta(minutes=20)
    meeting = governance_factories.create_draft_meeting(
        body, starts_at=start, ends_at=start + timedelta(hours=2)
    )
    meeting.items.create(title="Bail", kind="decision")
    Message.objects.all().delete()
    convocation.record_outside_convocation(
        meeting=meeting, sent_on=meeting.day - timedelta(days=20), means="par invitation Outlook"
    )
    presences = [attendance.record_arrival(participant=line) for line in meeting.participants.all()]
    return opening_and_closing.open_meeting(meeting=meeting, chair=presences[0])


@time_machine.travel("2026-03-12 17:45 +0000")
def test_successor_joins_an_open_meeting_and_earlier_votes_keep_their_electors():
    meeting = hold_begun_meeting()
    item = meeting.items.get(title="Bail")
    former = meeting.participants.last()
    first, second = (resolutions.prepare_resolution(item=item, text=text) for text in ("Un.", "Deux."))
    record_show_of_hands(resolution=first, against=0, abstentions=0, user=None)
    successor = replace_holder(former)
    update_roll(meeting=meeting)
    attendance.record_arrival(participant=meeting.participants.get(person=successor))
    record_show_of_hands(resolution=second, against=0, abstentions=0, user=None)
    for resolution, person in ((first, former.person), (second, successor)):
        electors = resolution.ballots.get().electors
        assert electors.count() == 4 and electors.filter(participant__person=person).exists()
    minutes = read_minutes(governance_factories.end_meeting(meeting))
    assert "mise à jour pour la suite de la séance : Alix Durand ne siège plus" in minutes
    assert "sans droit de vote" not in minutes


def test_begun_meeting_leads_from_its_main_button_to_the_attendance(secretary_client):
    start = timezone.now() - timedelta(minutes=2)
    meeting = governance_factories.create_draft_meeting(
        create_bureau(), starts_at=start, ends_at=start + timedelta(hours=2)
    )
    url = secretary_client.get(meeting.get_backoffice_url()).context["primary_action"]["url"]
    sent_on = meeting.day - timedelta(days=20)
    assert (
        secretary_client.post(url, {"sent_on": sent_on, "means": "par e-mail"}).url == meeting.get_run_url()
    )


def test_extension_skips_a_departed_member_and_is_not_a_reminder(consultation, secretary_client):
    replace_holder(consultation.participants.last())
    page = get_html(secretary_client.get(reverse("meeting:prolonger", args=[consultation.pk])))
    assert "3 e-mails" in page and "Mettre la liste à jour" in page
    last_day = consultation.day + timedelta(days=5)
    result = consultations.extend_consultation(meeting=consultation, last_day=last_day, reason="Congés")
    assert result.queued_count == 3 and "autrement" not in str(result)
    assert governance_factories.reload_meeting(consultation).reminded_on is None


def test_early_closing_and_votes_entered_by_staff_are_recorded(consultation):
    *others, last = consultation.participants.all()
    for participant in others:
        vote(participant, FOR)
    cast_written_votes(
        participant=last, choices={text: [FOR] for text in get_texts_to_vote(consultation)}, via="staff"
    )
    assert AuditEntry.objects.filter(action="governance.vote_in_writing").latest("pk").values["voter"][
        1
    ] == str(last)
    closed = consultations.close_consultation(meeting=consultation).meeting
    minutes = read_minutes(closed)
    assert f"clos avant son terme, fixé au {french_date(consultation.day)}" in minutes
    assert f"saisi le vote de : {last}." in minutes
    assert format_meeting_time(governance_factories.reload_meeting(closed)).startswith("vote clos le")
