"""Creates groups, roles and meetings for the tests of group statistics."""

from datetime import date, datetime, time, timedelta

from django.utils import timezone
from django.utils.text import slugify

from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.organisations.models import OrganisationType
from association.people.models import Profession, Specialty
from tests import factories

BEGUN = date(2022, 1, 3)
Role = GroupRole.Role
create_role = factories.create_group_role


def create_group(name="Thorax", kind="specialty", until=None, **fields):
    """Create a group that has been active since January 2022."""
    working_group = factories.create_working_group(
        since=BEGUN, name=name, slug=slugify(name), kind=kind, **fields
    )
    working_group.periods.update(end_on=until)
    return working_group


def create_organisation(type_code, **fields):
    return factories.OrganisationFactory(type=OrganisationType.objects.get(code=type_code), **fields)


def create_professional(*, profession=None, specialty=None, **fields):
    """Create a person with the profession and the specialty that have these codes."""
    person = factories.create_person(**fields)
    if profession:
        person.professions.add(Profession.objects.get(code=profession))
    if specialty:
        person.specialties.add(Specialty.objects.get(code=specialty))
    return person


def create_meeting(group, day, state="held", **fields):
    starts_at = timezone.make_aware(datetime.combine(day, time(18)))
    return GroupMeeting.objects.create(
        group=group,
        title=fields.pop("title", "Réunion"),
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
        state=state,
        **fields,
    )


def create_invitee(meeting, person, presence="", answer="", invited=True, **fields):
    return Invitee.objects.create(
        meeting=meeting,
        person=person,
        role=fields.pop("role", Role.MEMBER),
        invited_at=meeting.starts_at - timedelta(days=21) if invited else None,
        presence=presence,
        answer=answer,
        **fields,
    )
