"""Services that add and delete the dated notes of an organisation. Their text never enters the audit log."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation, OrganisationNote
from cms.core import audit

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@transaction.atomic
def add_note(*, organisation: Organisation, on: date, text: str, user: User | None) -> None:
    """Add a note, unless the organisation already has the same one, as after a double click."""
    Organisation.objects.select_for_update(of=("self",)).get(pk=organisation.pk)
    if not organisation.dated_notes.filter(on=on, text=text).exists():
        organisation.dated_notes.create(on=on, text=text, author=user)
        audit.record(organisation, "organisations.add_note", user=user)


@transaction.atomic
def delete_note(*, note: OrganisationNote, user: User | None) -> None:
    deleted_count, _ = OrganisationNote.objects.filter(pk=note.pk).delete()
    if deleted_count:
        audit.record(note.organisation, "organisations.delete_note", user=user)
