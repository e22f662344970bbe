"""What changed in the directories since a day: for a page, a feed and the newsletter."""

from dataclasses import dataclass
from datetime import date

from care.entries.models.changes import Change
from care.entries.models.entries import Entry
from cms.french import enumeration


@dataclass(frozen=True)
class News:
    """what: « Nouveau », « Modifié : lieu et rythme ». Values are read on the page of the entry."""

    entry: Entry
    on: date
    what: str


def changes_since(day):
    """A News for each board and service that opened, closed or changed from a day on, the latest first.

    Professionals in town are left out: a letter that was sent cannot forget somebody who withdraws.
    """
    accepted = Change.objects.filter(
        state=Change.State.ACCEPTED,
        decided_on__gte=day,
        entry__directory__in=("tumorboard", "careservice"),
        entry__validated_on__isnull=False,
        entry__organisation__isnull=False,
    )
    by_entry = {}
    for change in accepted.select_related("entry__organisation").order_by("-decided_on", "pk"):
        model = change.entry._meta.get_field(change.entry.directory).related_model
        if change.field not in (*model.FOR_PROFESSIONALS, "crisis_access"):
            by_entry.setdefault(change.entry, []).append(change)
    return [News(entry, its[0].decided_on, _what(entry, its)) for entry, its in by_entry.items()]


def _what(entry, changes):
    fields = {change.field for change in changes}
    if "closed_on" in fields and entry.closed_on:
        return "Fermeture"
    if Change.OPENING in fields:
        return "Nouveau"
    labels = [
        "suspension" if one.field in Entry.SUSPENSION else one.label[0].lower() + one.label[1:]
        for one in changes
    ]
    return f"Modifié\u00a0: {enumeration(list(dict.fromkeys(labels)))}"
