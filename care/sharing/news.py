"""Recent changes in the directories, for the public page, the RSS feed and the newsletter."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from care.entries.models.changes import Change
from care.entries.models.entries import Entry
from cms.core.dated import today
from cms.core.french import format_list

DIRECTORY_MODEL_NAMES = ("tumorboard", "careservice")


@dataclass(frozen=True)
class DirectoryChange:
    """One change to an entry.

    Attributes:
        description: A French summary, such as « Nouveau » or « Modifié : lieu et rythme ». The new values are
            only shown on the page of the entry.
    """

    entry: Entry
    on: date
    description: str


def changes_since(day: date) -> list[DirectoryChange]:
    """Return one change per board or service that opened, closed or changed since a date, latest first.

    Private practitioners are left out, because a sent newsletter cannot be erased if they withdraw.
    """
    accepted = Change.objects.filter(
        state=Change.State.ACCEPTED,
        decided_on__gte=day,
        entry__directory__in=DIRECTORY_MODEL_NAMES,
        entry__validated_on__isnull=False,
        entry__organisation__isnull=False,
    )
    by_entry = {}
    for change in accepted.select_related("entry__organisation").order_by("-decided_on", "pk"):
        model = change.entry._meta.get_field(change.entry.directory).related_model
        if change.field not in (*model.PROFESSIONAL_FIELDS, "crisis_access"):
            by_entry.setdefault(change.entry, []).append(change)
    news = [
        DirectoryChange(entry, changes[0].decided_on, _summarize_changes(entry, changes))
        for entry, changes in by_entry.items()
    ]
    # The events are sorted oldest first, so that the dictionary keeps the latest event of each entry.
    events = sorted([*reversed(news), *_get_facility_news(day)], key=lambda event: event.on)
    latest = {event.entry: event for event in events}
    return [event for event in reversed(events) if latest[event.entry] is event]


def _get_facility_news(since: date) -> list[DirectoryChange]:
    """List the entries whose facility closed or was suspended between a day and today."""
    period = (since, today())
    entries = Entry.objects.validated().filter(
        Q(organisation__closed_on__range=period) | Q(organisation__suspended_from__range=period),
        directory__in=DIRECTORY_MODEL_NAMES,
    )
    news = []
    for entry in entries.select_related("organisation").order_by("pk"):
        if entry.is_closed and entry.closing_date >= since:
            news.append(DirectoryChange(entry, entry.closing_date, "Fermeture"))
        elif not entry.is_closed and entry.organisation.is_suspended:
            news.append(DirectoryChange(entry, entry.organisation.suspended_from, "Suspension"))
    return news


def _summarize_changes(entry: Entry, changes: list[Change]) -> str:
    fields = {change.field for change in changes}
    if entry.is_closed or ("closed_on" in fields and entry.closed_on):
        return "Fermeture"
    if Change.OPENING in fields:
        return "Nouveau"
    labels = [
        "suspension"
        if change.field in Entry.SUSPENSION_FIELDS
        else change.label[0].lower() + change.label[1:]
        for change in changes
    ]
    return f"Modifié : {format_list(list(dict.fromkeys(labels)))}"
