"""What an absorption does to the figures that an organisation has yet to submit."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.correspondence.requests.outcomes import WithdrawRequest
from association.involvements.events import Change, Outcome
from association.involvements.outcomes import Keep
from association.membership.representatives.services import get_organisation_recipient
from care.entries.services.contacts import get_contact_recipients
from care.models import YearlyReview
from cms.requests.services import change_recipient
from observatory.models import Submission
from observatory.submissions.request_kinds import SubmissionLink

if TYPE_CHECKING:
    from association.people.models import User


def _is_awaited(submission: Submission, change: Change) -> bool:
    return submission.organisation_id == change.record.pk and submission.is_open


def _get_absorber_address(change: Change) -> str:
    absorber = change.new_organisation
    contacts = get_contact_recipients([absorber.pk])[absorber.pk]
    recipient = contacts[0] if contacts else get_organisation_recipient(absorber)
    return recipient.address if recipient else ""


class AskAbsorber(Outcome[Submission]):
    code = "transfer"
    label = "Sont demandées à l’organisation qui l’absorbe"
    permission = "observatory.change_collection"
    unwatched = WithdrawRequest.unwatched

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change) and _get_absorber_address(change) not in ("", row.address)

    def get_details(self, row: Submission, change: Change) -> list[str]:
        return [f"Les chiffres de {row.collection.year} restent comptés pour « {row.organisation} »."]

    def get_told(self, row: Submission, change: Change) -> list[str]:
        return [_get_absorber_address(change)]

    def get_watched_rows(self, row: Submission, change: Change) -> list[QuerySet]:
        return [*super().get_watched_rows(row, change), SubmissionLink.get_revocations(row.pk)]

    def apply(self, row: Submission, change: Change, user: User | None) -> None:
        change_recipient(request=row, address=_get_absorber_address(change), user=user)


class KeepSubmission(Keep):
    label = "Restent attendues"

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change)


class WithdrawSubmission(WithdrawRequest):
    label = "Ne sont plus demandées"
    permission = "observatory.change_collection"

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change) and row.submitted_on is None

    def get_watched_rows(self, row: Submission, change: Change) -> list[QuerySet]:
        reviews = YearlyReview.objects.filter(year=row.collection.year, board__in=row.board_ids)
        return [*super().get_watched_rows(row, change), reviews]
