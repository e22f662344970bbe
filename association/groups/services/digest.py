"""The daily e-mail that announces new documents and minutes to the members of groups."""

from collections import defaultdict
from datetime import timedelta

from django.db.models import Q
from django.db.models.functions import Coalesce
from django.utils import timezone

from association.groups.file_links import GroupFileLink
from association.groups.models import GroupDocument, GroupMeeting, GroupRole, WorkingGroup
from association.people.models import Person
from cms.core.french import french_date
from cms.mail.services import queue_email


def send_digests() -> None:
    """E-mail each member what their groups published yesterday, except the documents they uploaded.

    A person gets at most one e-mail a day for all their groups, however often this runs. The documents of a
    meeting come with its invitation and with its minutes, and are only announced alone after those.
    """
    day = timezone.localdate() - timedelta(days=1)
    # {group id: [(title, record, id of the uploader)]}
    news: dict[int, list[tuple[str, GroupDocument | GroupMeeting, int | None]]] = defaultdict(list)
    published_at = Coalesce("announced_minutes_published_at", "minutes_published_at")
    meetings = GroupMeeting.objects.alias(published_at=published_at)
    for meeting in meetings.filter(published_at__date=day).prefetch_related("documents"):
        title = f"Compte rendu{' corrigé' if meeting.minutes_version > 1 else ''} de la réunion du "
        news[meeting.group_id].append((title + french_date(meeting.day, "j F Y"), meeting, None))
        news[meeting.group_id] += [(document.title, document, None) for document in meeting.documents.all()]
    announced_alone = Q(meeting=None) | Q(meeting__in=meetings.filter(published_at__date__lt=day))
    for document in GroupDocument.objects.filter(announced_alone, uploaded_at__date=day):
        news[document.group_id].append((document.title, document, document.uploaded_by_id))

    groups = WorkingGroup.objects.running().filter(pk__in=news).values("pk")
    roles = GroupRole.objects.active().excluding_guests().filter(group__in=groups)
    digests: dict[Person, dict[str, list[tuple[str, str]]]] = defaultdict(dict)
    for role in roles.select_related("group", "person").prefetch_related("person__emails"):
        user_id = role.person.user_id
        links = [
            (title, GroupFileLink(role.group, role.person, record).url)
            for title, record, by in news[role.group_id]
            if by is None or by != user_id
        ]
        if links and role.person.preferred_email:
            digests[role.person][role.group.name] = links
    for person, links_by_group in digests.items():
        queue_email(
            kind="groups.digest",
            to=person.preferred_email,
            template="association/groups/emails/digest.html",
            context={"person": person, "groups": sorted(links_by_group.items())},
            recipient=person,
            key=f"groups.digest:{day}:{person.pk}",
        )
