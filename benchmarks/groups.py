"""Groups for the benchmark: everybody is in one of them, and each group held four meetings."""

from datetime import date, datetime, time, timedelta

from django.utils import timezone

from association.groups.models import GroupMeeting, GroupRole, Invitee, StatusPeriod, WorkingGroup
from association.people.models import Affiliation
from benchmarks import measuring, people

GROUPS = 22
MEETINGS = 4
#: Attendance values, assigned in rotation. Most invitees attend.
PRESENCES = ("on_site", "remote", "on_site", "excused", "absent", "")


def clear():
    for model in (Invitee, GroupMeeting, GroupRole, WorkingGroup):
        model.objects.all().delete()


def fill(number):
    """That many people, each in a group since 2023, one in fifty to lead it, and its meetings."""
    clear()
    people.fill(number)
    groups = WorkingGroup.objects.bulk_create(
        WorkingGroup(name=f"Groupe {rank}", slug=f"groupe-{rank}", kind="specialty") for rank in range(GROUPS)
    )
    StatusPeriod.objects.bulk_create(StatusPeriod(group=group, start_on=date(2023, 1, 2)) for group in groups)
    posts = list(Affiliation.objects.order_by("person").values_list("person", "organisation"))
    GroupRole.objects.bulk_create(
        (
            GroupRole(
                group=groups[rank % GROUPS],
                person_id=person,
                role="lead" if rank % 50 == 0 else "member",
                start_on=date(2023, 1, 2),
            )
            for rank, (person, _) in enumerate(posts)
        ),
        batch_size=1000,
    )
    first = timezone.make_aware(datetime.combine(date(2024, 1, 10), time(18)))
    meetings = GroupMeeting.objects.bulk_create(
        GroupMeeting(
            group=group,
            title="Réunion",
            starts_at=first + timedelta(days=180 * number),
            ends_at=first + timedelta(days=180 * number, hours=2),
            state="held",
        )
        for number in range(MEETINGS)
        for group in groups
    )
    Invitee.objects.bulk_create(
        (
            Invitee(
                meeting=meetings[number * GROUPS + rank % GROUPS],
                person_id=person,
                role="member",
                organisation_id=organisation,
                invited_at=first,
                answer="on_site" if (rank + number) % 3 else "",
                presence=PRESENCES[(rank + number) % len(PRESENCES)],
            )
            for rank, (person, organisation) in enumerate(posts)
            for number in range(MEETINGS)
        ),
        batch_size=1000,
    )
    measuring.vacuum()
