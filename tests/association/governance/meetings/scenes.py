"""Writes meetings and what happened at them without the services, and reads what a service sent.

Everybody is known by one name: « Albi » is the member « CH Albi », its representative Alix Albi, and the
address albi@essais.invalid.
"""

from datetime import timedelta
from itertools import count

import pytest
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.models import Ballot, Body, Delegate, Mandate, Meeting, Proxy
from association.membership.models import Membership, Representative
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.row_factories import build_period, days_from_today, noon_in_days

MINUTE = timedelta(minutes=1)
HOUR = timedelta(hours=1)
DAY = timedelta(days=1)
DELEGATE = Delegate("Inès Noyer", "directrice", "noyer@essais.invalid")
VIDEO_LINK = "https://visio.exemple.invalid/salle"
numbers = count(1)


def get_address(name):
    return f"{name.lower()}@essais.invalid"


def emails(**names_by_kind):
    """Return the value of `Effects.emails` for, say, `convocation="Albi Brive"`."""
    return sorted(
        (f"governance.{kind}", get_address(name))
        for kind, names in names_by_kind.items()
        for name in names.split()
    )


def actions(*names):
    return [f"governance.{name}" for name in names]


def refusal(words):
    return pytest.raises(BusinessRuleError, match=words)


def flatten(text):
    return " ".join(str(text).split())


def get_email(effects, name):
    """Return the only e-mail that somebody was sent."""
    (message,) = (message for message in effects.messages if message.address == get_address(name))
    return message


def read_email(effects, name):
    message = get_email(effects, name)
    return flatten(f"{message.subject} {message.text}")


def read_file(file):
    with file.storage.open(file.name) as opened:
        return opened.read()


def reload(row):
    return type(row)._base_manager.get(pk=row.pk)


def update(row, **values):
    """Change a row in the database and in memory, even its automatic dates, and return it."""
    type(row)._base_manager.filter(pk=row.pk).update(**values)
    for name, value in values.items():
        setattr(row, name, value)
    return row


def create_person(name, *, has_email=True, **fields):
    email = get_address(name) if has_email else None
    return factories.create_person(first_name="Alix", last_name=name, email=email, **fields)


def create_staff():
    return factories.UserFactory(first_name="Odile", last_name="Marty", email=get_address("Marty"))


def create_body(kind="committee", **fields):
    """Create a body whose quorum is half of its members, with 15 days of notice and two proxies each."""
    name = f"{Body.Kind(kind).label} {next(numbers)}"
    body = Body.objects.create(name=name, short_name=name, slug=f"b{next(numbers)}", kind=kind, **fields)
    add_rules(body, in_days=-900)
    return body


def add_rules(body, *, in_days=-1, **fields):
    rules = body.rule_sets.create(
        version=next(numbers), effective_on=days_from_today(in_days), speaking_slot=False, **fields
    )
    rules.decision_rules.create(regime="ordinary", quorum_denominator=2)
    return rules


def get_times(in_days):
    start = noon_in_days(in_days)
    return {"starts_at": start, "ends_at": start + 2 * HOUR}


def create_meeting(body, state="convened", *, in_days=None, **fields):
    """Create a meeting without a roll. By default it starts in an hour, so that check-in is open."""
    start = timezone.now() + HOUR if in_days is None else noon_in_days(in_days)
    defaults = {
        "title": "Séance d’essai",
        "place": "Salle Garonne",
        "starts_at": start,
        "ends_at": start + 2 * HOUR,
        "convened_at": None if state == "draft" else timezone.now() - 20 * DAY,
        "rule_set": body.rule_sets.earliest("effective_on"),
    }
    return Meeting.objects.create(body=body, state=state, **defaults | fields)


def set_open(meeting, **fields):
    """Make a meeting one that opened on time, an hour ago."""
    start = timezone.now() - HOUR
    times = {"starts_at": start, "opened_at": start, "ends_at": start + 3 * HOUR}
    return update(meeting, state="open", **times | fields)


def create_organisation(name, college, person=None):
    """Create a member of the association with its representative, and return the representative's role."""
    organisation = factories.OrganisationFactory(name=f"CH {name}", display_name=f"CH {name}")
    membership = Membership.objects.create(
        organisation=organisation, status="active", active_from=days_from_today(-90)
    )
    membership.college_periods.create(college=college, **build_period())
    return Representative.objects.create(
        organisation=organisation, person=person or create_person(name), **build_period()
    )


def add_member(meeting, name, college, person=None, **fields):
    role = create_organisation(name, college, person)
    return add_participant(
        meeting, organisation=role.organisation, person=role.person, college=college, **fields
    )


def create_seat(body, person=None, kind="holder", **fields):
    number = next(numbers)
    seat = body.seats.create(label=f"Siège {number}", order=number, **build_period() | fields)
    if person:
        seat.mandates.create(person=person, kind=kind, **build_period())
    return seat


def add_holder(meeting, name, **seat_fields):
    person = create_person(name)
    return add_participant(meeting, seat=create_seat(meeting.body, person, **seat_fields), person=person)


def add_guest(meeting, name="Invite", person=None, **fields):
    person = person or create_person(name)
    return add_participant(meeting, person=person, is_guest=True, vote_weight=0, **fields)


def add_participant(meeting, **fields):
    return meeting.participants.create(**{"invited_at": meeting.convened_at} | fields)


def get_member(meeting, name):
    return meeting.participants.select_related("person", "organisation", "seat").get(person__last_name=name)


def get_roles(participant):
    """Return the mandates of a seat, or the representatives of an organisation."""
    if participant.seat_id:
        return Mandate.objects.filter(seat=participant.seat_id)
    return Representative.objects.filter(organisation=participant.organisation_id)


def add_deputy(participant, name="Second", person=None, **period):
    person = person or create_person(name)
    roles = participant.seat.mandates if participant.seat_id else participant.organisation.representatives
    roles.create(person=person, kind="deputy", **build_period() | period)
    return person


def replace_holder(participant, person=None):
    """Give a seat or an organisation another holder, which the roll does not know, and return them."""
    person = person or create_person("Successeur")
    get_roles(participant).filter(kind="holder").update(person=person)
    return person


def share_representative(participant, other):
    """Have the representative of the first member be convened for the other one too."""
    update(other, person=replace_holder(other, participant.person))


def end_membership(participant):
    memberships = Membership.objects.filter(organisation=participant.organisation_id)
    memberships.update(status="resigned", ended_on=days_from_today(-1))


def arrive(participant, ago=30 * MINUTE, **fields):
    person = None if "delegate_name" in fields else participant.person
    return participant.presences.create(arrived_at=timezone.now() - ago, **{"person": person} | fields)


def add_past_presence(participant, **fields):
    return arrive(participant, 50 * MINUTE, left_at=timezone.now() - 40 * MINUTE, **fields)


def add_officer(presence, role="chair", ago=30 * MINUTE, **fields):
    return presence.participant.meeting.officers.create(
        role=role, presence=presence, name=presence.attendee_name, since=timezone.now() - ago, **fields
    )


def add_answer(participant, kind="present", via="link", **fields):
    return participant.answers.create(kind=kind, via=via, **fields)


def add_delegate(participant, delegate=DELEGATE, via="link"):
    return add_answer(
        participant,
        "delegate",
        via,
        delegate_name=delegate.name,
        delegate_function=delegate.function,
        delegate_email=delegate.email,
    )


def add_proxy(giver, holder=None, via="link", **fields):
    if "end_reason" in fields:
        fields.setdefault("ended_at", timezone.now())
    return Proxy.objects.create(giver=giver, holder=holder, via=via, **fields)


def add_voting_code(participant):
    return participant.voting_codes.create(digest=f"code {next(numbers)}")


def add_item(meeting, title="Point", kind="decision", **fields):
    return meeting.items.create(title=title, kind=kind, **{"order": next(numbers)} | fields)


def add_document(item, title, **fields):
    return item.documents.create(title=title, file=ContentFile(b"%PDF-1.7", "document.pdf"), **fields)


def add_text(item, text="Le budget est adopté.", **fields):
    return item.resolutions.create(text=text, **fields)


def add_written_vote(participant, resolution):
    return participant.written_votes.create(resolution=resolution, text=resolution.text, choice=["for"])


def add_ballot(resolution, state="closed", ago=10 * MINUTE, **fields):
    opened_at = timezone.now() - ago
    closed_at = None if state in Ballot.State.running() else opened_at
    return resolution.ballots.create(state=state, opened_at=opened_at, closed_at=closed_at, **fields)


def add_quorum_record(meeting, *, reached=True, ago=None, **fields):
    figures = {"present": 2, "represented": 0, "required": 2, "entitled": 4, "explanation": "deux sur quatre"}
    record = meeting.quorum_records.create(reached=reached, **{"regime": "ordinary"} | figures | fields)
    return update(record, recorded_at=timezone.now() - ago) if ago else record


def invite(participant, person=None):
    """Send a member an e-mail that puts the meeting in a calendar and has a link to answer."""
    meeting = participant.meeting
    (recipient,) = get_meeting_recipients(meeting, [participant])
    if person:
        recipient = type(recipient)(participant, person)
    send_emails(meeting, "reminder", [recipient], occasion=next(numbers), is_reminder=True)


def create_neighbour():
    """Create the open meeting of another body, with a row of each kind that a service could mix up."""
    meeting = set_open(create_meeting(create_body(), title="Séance voisine"))
    holder = add_participant(meeting, person=create_person("Voisin"))
    giver = add_participant(meeting, person=create_person("Voisine"))
    add_officer(arrive(holder))
    add_voting_code(holder)
    add_delegate(giver, Delegate("Léo Lointain", email=get_address("Lointain")))
    add_proxy(giver, holder, instruction="Pour.", holder_name_hash="another name")
    item = add_item(meeting)
    text = add_text(item)
    add_written_vote(holder, text)
    add_ballot(text, "open", secret=True, phone_count={"tallies": []})
    add_ballot(add_text(item), outcome="tied")
    add_text(item, state="adopted")
    add_text(item, kind="election").candidates.create(person=holder.person, elected=True)
    return meeting


def assert_untouched(neighbour):
    holder, giver = neighbour.participants.order_by("pk")
    assert holder.presences.get().left_at is None
    assert holder.voting_codes.exists()
    assert holder.written_votes.get().choice == ["for"]
    assert giver.given_proxies.values_list("instruction", "ended_at").get() == ("Pour.", None)
    assert Ballot.objects.get(resolution__item__meeting=neighbour, secret=True).phone_count


def set_held(meeting, chair, secretary=None):
    """Make a meeting one that these members chaired and minuted yesterday, and return it."""
    times = get_times(-1)
    set_open(meeting, opened_at=times["starts_at"], closed_at=times["ends_at"], **times)
    period = {"since": meeting.opened_at, "until": meeting.closed_at}
    for role, member in {"chair": chair, "secretary": secretary}.items():
        if member:
            presence = member.presences.create(
                person=member.person, arrived_at=meeting.opened_at, left_at=meeting.closed_at
            )
            meeting.officers.create(role=role, presence=presence, name=presence.attendee_name, **period)
    return update(meeting, state="closed")


def create_drafted_meeting(body, in_days=-30, **fields):
    """Create a past meeting without a roll, whose minutes were drafted two days after it."""
    times = get_times(in_days)
    defaults = {
        "opened_at": times["starts_at"],
        "closed_at": times["ends_at"],
        "pending_minutes": ContentFile(b"%PDF-1.7 drafted", "minutes.pdf"),
        "minutes_hash": "text",
        "minutes_drafted_at": times["ends_at"] + 2 * DAY,
    }
    return create_meeting(body, fields.pop("state", "drafted"), in_days=in_days, **defaults | fields)


def add_signatures(meeting, *subjects):
    """Record online signatures of the minutes as they are, by default those of both signers."""
    names = {"minutes": meeting.chair, "secretary": meeting.secretary}
    for subject in subjects or names:
        now = timezone.now()
        meeting.approvals.create(subject=subject, name=names[subject], answered_at=now, approved_at=now)
    return update(meeting, signed_hash=meeting.minutes_hash)


def read_document(file):
    """Return the text of a document that was not typeset."""
    return flatten(read_file(file).decode())
