"""Bulk updates of treatment licences from the national activities file, and their undoing."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from association.organisations.models import Organisation, TreatmentLicence
from cms.core.dated import has_ended

BATCH_SIZE = 500


def serialise_licences(licences: Iterable[TreatmentLicence]) -> list[list]:
    """Return the unexpired licences in the form that the import preview compares.

    Returns:
        A sorted list of [activity id, licence number, ISO start date, ISO end date or ""].
    """
    unexpired = [licence for licence in licences if _is_unexpired(licence)]
    return sorted(
        [
            licence.activity_id,
            licence.number,
            licence.start_on.isoformat(),
            licence.end_on.isoformat() if licence.end_on else "",
        ]
        for licence in unexpired
    )


def get_licence_identity(line: Sequence) -> tuple[int, str]:
    """Return the (activity id, licence number) that identifies a serialised licence."""
    return tuple(line[:2])


def sync_licences(imported: Mapping[Organisation, tuple[list[list], str, date]]) -> dict[int, dict]:
    """Make the unexpired licences of organisations match those in the file.

    A licence that is missing from the file ends on the date of the file, or on its start date if that is
    later. A new one starts on its own start date, or on the date of the file if it has none.

    Args:
        imported: Organisation → (serialised licences, source, date of the file). The caller must have locked
            the organisations.

    Returns:
        The data for undo_licence_sync(): organisation id → {"added": [licence ids], "before": {licence id:
        former ISO end date or None}}.
    """
    changes = {}
    to_create = []
    to_update = []
    for organisation, (lines, source, file_date) in imported.items():
        unmatched = {get_licence_identity(line): line for line in lines}
        former_end_dates = {}
        for licence in organisation.licences.all():
            if not _is_unexpired(licence):
                continue
            if line := unmatched.pop((licence.activity_id, licence.number), None):
                *_, iso_end = line
                end = _parse_date(iso_end)
            else:
                end = max(file_date, licence.start_on)
            if end != licence.end_on:
                former_end_dates[licence.pk] = licence.end_on.isoformat() if licence.end_on else None
                licence.end_on = _clamp_end_date(licence.start_on, end)
                to_update.append(licence)
        added = [
            TreatmentLicence(
                organisation=organisation,
                activity_id=activity,
                number=number,
                start_on=_parse_date(start) or file_date,
                end_on=_clamp_end_date(_parse_date(start) or file_date, _parse_date(end)),
                source=source,
                source_date=file_date,
            )
            for activity, number, start, end in unmatched.values()
        ]
        to_create += added
        changes[organisation.pk] = added, former_end_dates
    TreatmentLicence.objects.bulk_update(to_update, ["end_on"], batch_size=BATCH_SIZE)
    TreatmentLicence.objects.bulk_create(to_create, batch_size=BATCH_SIZE)
    return {
        pk: {"added": [licence.pk for licence in added], "before": end_dates}
        for pk, (added, end_dates) in changes.items()
    }


def undo_licence_sync(undo_entries: Sequence[dict]) -> None:
    """Delete the licences that an import added, and restore the end dates that it changed.

    Args:
        undo_entries: The values of the dict that sync_licences() returned, one per organisation.
    """
    added = [pk for entry in undo_entries for pk in entry.get("added", ())]
    former_end_dates = {int(pk): end for entry in undo_entries for pk, end in entry.get("before", {}).items()}
    TreatmentLicence.objects.filter(pk__in=added).delete()
    licences = list(TreatmentLicence.objects.filter(pk__in=former_end_dates))
    for licence in licences:
        licence.end_on = _parse_date(former_end_dates[licence.pk])
    TreatmentLicence.objects.bulk_update(licences, ["end_on"], batch_size=BATCH_SIZE)


def _is_unexpired(licence: TreatmentLicence) -> bool:
    """Return whether a licence is current or has yet to start. The file lists both."""
    return not has_ended(licence)


def _parse_date(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def _clamp_end_date(start: date, end: date | None) -> date | None:
    """Return an end date at least one day after the start, as the check constraint requires."""
    return end if end is None or end > start else date.fromordinal(start.toordinal() + 1)
