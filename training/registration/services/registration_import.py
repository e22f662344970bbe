"""Importing registrations through the same services as the views, and cancelling them on rollback."""

from collections.abc import Sequence

from django.db.models import F

from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.french import elide
from cms.core.locks import lock_records
from cms.core.models import AuditEntry
from cms.imports.audit_entries import CREATE, RESTORE, ImportAuditBuilder
from cms.imports.formats import WrittenRows
from cms.imports.models import ImportEffect, ImportRow
from training.catalogue.models import CourseSession, TicketType
from training.catalogue.rules import SessionStatus
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services import cancelling
from training.registration.services.registering import register_by_staff
from training.registration.services.walk_ins import add_past_participant

#: The key, in ImportEffect.undo_data, of the count of anonymous seats that the row used.
ANONYMOUS_SEATS_KEY = "unnamed"


def register_rows(rows: Sequence[ImportRow], audit_builder: ImportAuditBuilder) -> WrittenRows:
    """Register the people in row order.

    The caller has locked the sessions and revalidated the rows. E-mails are sent after the commit.
    """
    people = Person.objects.in_bulk({row.values["person"] for row in rows})
    sessions = CourseSession.objects.in_bulk({row.values["session"] for row in rows})
    organisations = Organisation.objects.in_bulk({row.values["organisation"] for row in rows} - {None})
    ticket_types = TicketType.objects.in_bulk({row.values.get("ticket_type") for row in rows} - {None})
    effects = []
    entries = []
    for row in rows:
        values = row.values
        session = sessions[values["session"]]
        arguments: dict = {
            "session": session,
            "person": people[values["person"]],
            "organisation": organisations.get(values["organisation"]),
            "ticket_type": ticket_types.get(values.get("ticket_type")),
            "user": audit_builder.user,
        }
        undo_data = {}
        if session.status() == SessionStatus.PAST:
            registration = add_past_participant(**arguments)
            undo_data = {
                ANONYMOUS_SEATS_KEY: session.external_seats_taken - registration.session.external_seats_taken
            }
            session.external_seats_taken = registration.session.external_seats_taken
        else:
            registration, _ = register_by_staff(**arguments, needs=values["needs"], diet=values["diet"])
        effects.append(
            ImportEffect(
                row_id=row.pk,
                object_id=registration.pk,
                written_at=registration.changed_at,
                undo_data=undo_data,
            )
        )
        entries.append(audit_builder.build_entry(registration, CREATE, line=row.line))
    return WrittenRows(effects, entries)


def get_undo_blockers(effects: Sequence[ImportEffect]) -> list[str]:
    """Return a French message for each effect that cannot be undone because attendance has been recorded."""
    registrations = Registration.objects.filter(pk__in=[effect.object_id for effect in effects])
    with_marks = registrations.exclude(marks=None).distinct().in_bulk()
    return [
        f"Ligne {effect.row.line} : la présence {elide('de', with_marks[effect.object_id].person)} est déjà "
        "enregistrée."
        for effect in effects
        if effect.object_id in with_marks
    ]


def cancel_imported_registrations(
    effects: Sequence[ImportEffect], audit_builder: ImportAuditBuilder
) -> list[AuditEntry]:
    """Cancel the imported registrations and return unsaved AuditEntries.

    People were notified of their seat, so they are notified of the cancellation. For a past session, no
    e-mail is sent and the anonymous seats are restored.
    """
    registrations = Registration.objects.filter(pk__in=[effect.object_id for effect in effects])
    lock_records(CourseSession, registrations.values_list("session", flat=True))
    lines = {effect.object_id: effect.row.line for effect in effects}
    for effect in effects:
        if anonymous_seats := effect.undo_data.get(ANONYMOUS_SEATS_KEY):
            sessions = CourseSession.objects.filter(registrations=effect.object_id)
            sessions.update(external_seats_taken=F("external_seats_taken") + anonymous_seats)
    entries = []
    cancellable = registrations.filter(state__in=State.upcoming()).order_by("session", "pk")
    # Waiting people are cancelled first, so that they are not offered a seat freed by another row of the
    # file.
    for registration in sorted(cancellable, key=lambda registration: registration.holds_seat):
        cancelling.cancel(
            registration=registration,
            reason=Registration.CancellationReason.STAFF,
            by_staff=True,
            user=audit_builder.user,
        )
        entries.append(audit_builder.build_entry(registration, RESTORE, line=lines[registration.pk]))
    return entries
