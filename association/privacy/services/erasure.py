"""The erasure of a person: a preview for each table, and the atomic erasure itself."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction
from wagtail.log_actions import LogContext, get_active_log_context

from association.people.models import Person, User
from association.people.services.staff import check_not_staff
from association.privacy.services.endings import end_all_held_by
from association.privacy.services.export import count_rows_by_table
from association.privacy.services.review import find_keys
from association.privacy.services.subjects import build_subject, get_linked_subjects
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.core.models import AuditEntry
from cms.mail.personal_data import get_unsent_warnings
from cms.ops.full_export import removed_data
from cms.privacy.erasure_lock import acquire_erasure_lock
from cms.privacy.table_policies import Erasure, TablePolicy, get_table_policies

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


@dataclass(frozen=True)
class ErasurePlanLine:
    """The policy of one table, and the number of the person's rows that it applies to."""

    policy: TablePolicy
    number: int


@dataclass(frozen=True)
class ErasurePlan:
    """The preview of an erasure, shown before anybody decides on it."""

    lines: tuple[ErasurePlanLine, ...]

    def get_lines_for(self, erasure: Erasure) -> list[ErasurePlanLine]:
        return [line for line in self.lines if line.policy.erasure == erasure]

    @property
    def groups(self) -> list[tuple[str, list[ErasurePlanLine]]]:
        """The non-empty (heading, lines) groups, in the order deleted, anonymised, kept."""
        headings = (
            (Erasure.DELETE, "Données supprimées"),
            (Erasure.ANONYMISE, "Données anonymisées"),
            (Erasure.KEEP, "Données conservées, avec le motif"),
        )
        groups = [(heading, self.get_lines_for(erasure)) for erasure, heading in headings]
        return [(heading, lines) for heading, lines in groups if lines]


def get_erasure_plan(subject: Subject) -> ErasurePlan:
    """Return the preview of a subject's erasure, without changing anything."""
    return ErasurePlan(
        tuple(ErasurePlanLine(policy, number) for policy, number in count_rows_by_table(subject))
    )


@transaction.atomic
def erase_person(
    *,
    person: Person | None = None,
    user: User | None = None,
    subject: Subject | None = None,
    is_purge: bool = False,
    by: User | None = None,
) -> dict[str, list]:
    """Erase a person together with their current and former accounts, after ending all that they hold.

    Args:
        subject: What staff have chosen to erase (erasure_choices.py), instead of `person` and `user`.
        is_purge: Nobody asked for the erasure, so the tables marked `outlives_purge` are left alone.
        by: The member of staff who decided it.

    Returns:
        {model label: [Erasure value, number of rows]}, which does not name the person.

    Raises:
        BusinessRuleError: The person is still on the staff, or the erasure would cancel a queued warning
            e-mail.
    """
    acquire_erasure_lock()
    subject = subject or build_subject(person=person, user=user)
    if subject.user_id:
        check_not_staff(lock_record(subject.user_id, User.objects, full=True))
    if subject.person_id:  # This waits for any edit in progress.
        lock_record_or_none(subject.person_id, Person.objects, full=True)
    if get_unsent_warnings(subject).exists():
        raise BusinessRuleError(
            "Un e-mail d’avertissement concernant cette fiche est en cours d’envoi : réessayez dans une "
            "minute."
        )
    outcome: dict[str, list] = {}
    for linked_subject in get_linked_subjects(subject):
        for table, (effect, number) in erase_subject(linked_subject, is_purge=is_purge, by=by).items():
            _, earlier_number = outcome.get(table, [effect, 0])
            outcome[table] = [effect, earlier_number + number]
    return outcome


@transaction.atomic
def erase_subject(subject: Subject, *, is_purge: bool = False, by: User | None = None) -> dict[str, list]:
    """Apply every table's erasure policy to a subject, and return counts as `erase_person` does."""
    with LogContext(user=get_active_log_context().user) as context:
        outcome = _erase_rows(replace(subject, is_purge=is_purge), by)
    # The audit entries that the erasure itself created, such as a cancelled registration, also name the
    # person.
    AuditEntry.objects.filter(uuid=context.uuid).erase_values()
    if not subject.is_limited_to_rows:
        transaction.on_commit(partial(removed_data.erase_mentions, subject))
    return outcome


def _erase_rows(subject: Subject, by: User | None) -> dict[str, list]:
    policies = sorted(get_table_policies(), key=lambda policy: (not policy.erase_first, policy.erase_last))
    if subject.is_purge:
        policies = [policy for policy in policies if not policy.outlives_purge]
    # All rows are selected before any is erased, because some can only be found through others.
    keys_by_policy = [(policy, find_keys(policy, subject)) for policy in policies]
    outcome = {
        policy.model: [Erasure(policy.erasure).value, len(keys)] for policy, keys in keys_by_policy if keys
    }
    # A purge reaches only those who hold nothing.
    person = None if subject.is_purge else Person.objects.filter(pk=subject.person_id or 0).first()
    if person and end_all_held_by(person, by):
        # The services have written e-mails and log entries that name the person.
        keys_by_policy = [(policy, keys | find_keys(policy, subject)) for policy, keys in keys_by_policy]
    claimant = replace(subject, emails=(*subject.emails, *subject.shared_emails), is_limited_to_rows=True)
    for policy, keys in keys_by_policy:
        if claimed := {key for key in keys if (policy.model, key) in subject.claimed_rows}:
            policy.erase_rows(policy.table.filter(pk__in=claimed), claimant)
        policy.erase_rows(policy.table.filter(pk__in=keys - claimed), subject)
    return outcome
