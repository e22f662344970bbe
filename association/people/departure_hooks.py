"""The departure handlers of the people app: affiliations, the account, and queued e-mails."""

from __future__ import annotations

from contextlib import suppress

from django.db import IntegrityError, transaction
from django.db.models import QuerySet

from association.merging.services.columns import serialize_row
from association.people.departure_handlers import (
    DELETED_PLACE_MESSAGE,
    DepartureHandler,
    rebuild_row,
    register_departure_handler,
)
from association.people.models import Affiliation, Person
from association.people.services import staff
from association.people.services.affiliations import end_affiliation
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.models import AuditEntry
from cms.mail import kinds
from cms.mail.models import Message, State
from cms.mail.services import cancel


class AffiliationDepartureHandler(DepartureHandler):
    code = "posts"

    def held_by(self, person: Person) -> QuerySet[Affiliation]:
        rows = person.affiliations.filter(ends_after_q(today()))
        return rows.select_related("organisation")

    def describe(self, person):
        return [str(affiliation) for affiliation in self.held_by(person)]

    def end(self, person, on, user):
        undo_data = []
        for affiliation in self.held_by(person):
            undo_data.append([affiliation.pk, serialize_row(affiliation)])
            if affiliation.start_on < on:
                end_affiliation(affiliation=affiliation, on=on, user=user)
            else:
                affiliation.delete()
        return undo_data

    def restore(self, person, undo_data, user):
        rows = [rebuild_row(Affiliation, pk, values, person) for pk, values in undo_data]
        for row in filter(None, rows):
            # Two affiliations are now the same one if their organisations were merged since.
            with suppress(IntegrityError), transaction.atomic():
                row.save()
        return [] if all(rows) else [DELETED_PLACE_MESSAGE]


class AccountDepartureHandler(DepartureHandler):
    """A handler that closes the account of a deceased person.

    A person who leaves the profession keeps their account, which gives access to their certificates.
    """

    code = "account"

    def end(self, person, on, user):
        if person.departure_reason == Person.DepartureReason.DIED and person.user and person.user.is_active:
            staff.deactivate_account(person.user, user)
            return person.user_id
        return None

    def restore(self, person, undo_data, user):
        # If the account has since been given a role, or reopened and closed again, only a staff manager may
        # reopen it.
        if (
            person.user_id == undo_data
            and not staff.get_rank_if_active(person.user)
            and not self.was_reopened(person)
        ):
            staff.reactivate_account(person.user, user)
        return []

    @staticmethod
    def was_reopened(person: Person) -> bool:
        """Return whether the account has been reopened since the departure was recorded."""
        departure_entry = (
            AuditEntry.objects.for_instance(person).filter(action="people.gone").order_by("pk").last()
        )
        later_entries = AuditEntry.objects.for_instance(person.user).filter(
            pk__gt=departure_entry.pk if departure_entry else 0
        )
        return later_entries.filter(action="people.reopen_account").exists()


class QueuedEmailDepartureHandler(DepartureHandler):
    code = "messages"

    def held_by(self, person: Person) -> QuerySet[Message]:
        return (
            Message.objects.sent_to(person)
            .filter(state=State.QUEUED)
            .exclude(kind__in=kinds.get_warning_codes())
        )

    def describe(self, person):
        count = self.held_by(person).count()
        return [format_count(count, "e-mail en attente")] if count else []

    def end(self, person, on, user):
        for message in self.held_by(person):
            with suppress(BusinessRuleError):  # It has been sent in the meantime.
                cancel(message=message, user=user)


register_departure_handler(AffiliationDepartureHandler())
register_departure_handler(AccountDepartureHandler())
register_departure_handler(QueuedEmailDepartureHandler())
