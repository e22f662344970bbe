"""Creates governing bodies, members and meetings for tests."""

from datetime import date, timedelta

from django.utils import timezone

from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    officers,
    opening_and_closing,
)
from association.governance.models import Body, Mandate, Meeting, Presence, Seat
from association.membership.representatives.models import Representative
from tests import factories

BEGUN = date(2022, 1, 3)


def create_bodies():
    """Create the three default governing bodies and return them by kind."""
    return create_default_bodies(on=BEGUN)


def create_college(name, **fields):
    slug = name.lower().replace(" ", "-")
    return factories.CollegeFactory(name=name, short_name=name, slug=slug, **fields)


def create_member(college, name, *, email=True):
    """Create a member organisation with a representative, and return the organisation."""
    organisation = factories.OrganisationFactory(name=name, display_name=name)
    factories.create_member(organisation, college)
    address = f"{name.lower().replace(' ', '-')}@membres.invalid" if email else None
    person = factories.create_person(first_name="Alix", last_name=f"de {name}", email=address)
    factories.create_affiliation(person, organisation)
    Representative.objects.create(organisation=organisation, person=person, start_on=BEGUN)
    return organisation


def create_deputy(organisation, last_name="Second", **fields):
    """Create a deputy representative of a member organisation, and return the person."""
    person = factories.create_person(
        first_name="Claude", last_name=last_name, email=f"{last_name.lower()}@membres.invalid", **fields
    )
    Representative.objects.create(
        organisation=organisation, person=person, kind=Representative.Kind.DEPUTY, start_on=BEGUN
    )
    return person


def create_assembly(*, colleges=("Hôpitaux", "Libéraux"), per_college=4, in_days=30, convened=True, **fields):
    """Create a general assembly meeting with `per_college` members per college, convened by default."""
    body = Body.objects.filter(kind=Body.Kind.ASSEMBLY).first() or create_bodies()[Body.Kind.ASSEMBLY]
    for name in colleges:
        new_college = create_college(name)
        for number in range(1, per_college + 1):
            create_member(new_college, f"{name} {number}")
    meeting = create_draft_meeting(body, in_days=in_days, **fields)
    if convened:
        convocation.convene(meeting=meeting)
    return reload_meeting(meeting)


def create_draft_meeting(body, *, in_days=30, **fields):
    """Create a draft meeting with the body's default agenda."""
    starts_at = (timezone.now() + timedelta(days=in_days)).replace(microsecond=0)
    return agendas.plan_meeting(
        **{
            "body": body,
            "title": "Séance d’essai",
            "starts_at": starts_at,
            "ends_at": starts_at + timedelta(hours=3),
            "place": "Salle Garonne",
        }
        | fields
    )


def reload_meeting(meeting):
    return Meeting.objects.select_related("body", "rule_set").get(pk=meeting.pk)


def move_start_to_now(meeting):
    """Reschedule the meeting to start now, and return it reloaded."""
    Meeting.objects.filter(pk=meeting.pk).update(
        starts_at=timezone.now(), ends_at=timezone.now() + timedelta(hours=3)
    )
    return reload_meeting(meeting)


def start_meeting(meeting):
    """Open the meeting now. The first person who arrived, if any, chairs it."""
    return opening_and_closing.open_meeting(
        meeting=move_start_to_now(meeting), chair=get_first_arrived(meeting)
    )


def get_first_arrived(meeting):
    return officers.get_possible_chairs(meeting).filter(left_at=None).first()


def ensure_chair(meeting):
    """Have the first person who arrived chair the open meeting, if nobody does."""
    if officers.needs_chair(meeting):
        officers.appoint_officers(meeting=meeting, chair=get_first_arrived(meeting))


def end_meeting(meeting):
    """Record the patient associations' item, then close the meeting."""
    for item in meeting.items.filter(kind="patients"):
        opening_and_closing.save_item_notes(item=item, notes="Personne n’a demandé la parole.")
    ensure_chair(meeting)
    return opening_and_closing.close_meeting(meeting=meeting)


def get_participant(meeting, name):
    """Return the roll entry of the member with this name."""
    return meeting.participants.select_related("meeting__body", "meeting__rule_set", "organisation").get(
        organisation__display_name=name
    )


def mark_present(meeting, *names):
    """Mark these members as present, bypassing the check-in rules."""
    Presence.objects.bulk_create(
        Presence(participant=get_participant(meeting, name), arrived_at=timezone.now()) for name in names
    )


def appoint_chair(meeting, name, **others):
    """Make a member's representative chair the open meeting, checking them in if needed."""
    member = get_participant(meeting, name)
    presence = attendance.record_arrival(participant=member)
    Presence.objects.filter(pk=presence.pk).update(person=member.person)
    return officers.appoint_officers(meeting=meeting, chair=presence, **others)


def create_seat(body, label="Siège 1", college=None, **fields):
    return Seat.objects.create(
        **{"body": body, "label": label, "college": college, "start_on": BEGUN} | fields
    )


def create_mandate(
    seat, person=None, *, organisation=None, kind=Mandate.Kind.HOLDER, start_on=BEGUN, **fields
):
    person = person or factories.create_person()
    return mandates.designate(
        seat=seat,
        person=person,
        kind=kind,
        organisation=organisation,
        start_on=start_on,
        origin=Mandate.Origin.ELECTION,
        **fields,
    )
