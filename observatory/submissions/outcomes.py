"""What an absorption does to the figures that an organisation has yet to submit."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome
from association.involvements.outcomes import Keep
from care.models import YearlyReview
from observatory.models import Submission
from observatory.submissions import services

if TYPE_CHECKING:
    from association.people.models import User


def _is_awaited(submission: Submission, change: Change) -> bool:
    return submission.organisation_id == change.record.pk and submission.is_open


def _get_absorber_address(change: Change) -> str:
    absorber_id = change.new_organisation.pk
    recipients = services.get_submission_recipients([absorber_id]).get(absorber_id)
    return recipients[0].address if recipients else ""


class AskAbsorber(Outcome[Submission]):
    code = "transfer"
    label = "Sont demandées à l’organisation qui l’absorbe"
    permission = "observatory.change_collection"

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change) and bool(_get_absorber_address(change))

    def get_details(self, row: Submission, change: Change) -> list[str]:
        return [f"Les chiffres de {row.collection.year} restent comptés pour « {row.organisation} »."]

    def get_told(self, row: Submission, change: Change) -> list[str]:
        return [_get_absorber_address(change)]

    def get_watched_rows(self, row: Submission, change: Change) -> list[QuerySet]:
        return [*super().get_watched_rows(row, change), services.SubmissionLink.get_revocations(row.pk)]

    def apply(self, row: Submission, change: Change, user: User | None) -> None:
        services.send_link_to_address(submission=row, address=_get_absorber_address(change), user=user)


class KeepSubmission(Keep):
    label = "Restent attendues"

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change)


class WithdrawSubmission(Outcome[Submission]):
    code = "end"
    label = "Ne sont plus demandées"
    permission = "observatory.change_collection"

    def is_possible(self, row: Submission, change: Change) -> bool:
        return _is_awaited(row, change) and row.submitted_on is None

    def get_details(self, row: Submission, change: Change) -> list[str]:
        return ["Le brouillon est effacé."] if row.cells or row.comment else []

    def get_watched_rows(self, row: Submission, change: Change) -> list[QuerySet]:
        reviews = YearlyReview.objects.filter(year=row.collection.year, board__in=row.board_ids)
        return [*super().get_watched_rows(row, change), reviews]

    def apply(self, row: Submission, change: Change, user: User | None) -> None:
        services.withdraw_submission(submission=row, user=user)
