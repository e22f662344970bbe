"""The tumour boards of a submission, which its form confirms and reviews.

Until the form is sent, the answers stay in Submission.cells: those for all the boards under ALL_BOARDS, and
those that differ for one board under its `get_board_key()`.
"""

from collections.abc import Collection
from typing import cast

from django.db.models import QuerySet

from care.entries.services.confirmations import confirm_entries
from care.entries.services.error_reports import report_error
from care.models import EntryConfirmation, ErrorReport, TumorBoard, YearlyReview
from cms.core import audit
from cms.core.dated import today
from observatory.indicators.sources.boards import get_grouped_totals
from observatory.indicators.sources.results import Ratio
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Submission

ALL_BOARDS = "boards"
#: The fields of YearlyReview that can be answered once for all the boards.
COMMON_QUESTIONS = ("quorum_met", "schedule_followed", "guidelines")
Frequency = YearlyReview.Frequency


def get_board_key(board_id: int) -> str:
    return f"board_{board_id}"


def get_reviews(submissions: Collection[Submission], year: int) -> QuerySet[YearlyReview]:
    board_ids = [board_id for submission in submissions for board_id in submission.board_ids]
    return (
        YearlyReview.objects.filter(year=year, board__in=board_ids)
        .select_related("board__organisation")
        .order_by("board__organisation__search_text", "board__title", "pk")
    )


def request_reviews(submissions: Collection[Submission], year: int) -> None:
    """Add to submissions, without saving, the public boards whose review is neither given nor awaited.

    A board goes to its 3C, or to its facility if it has none. Its quorum is prefilled from the activity that
    it reported, and its guidelines from its previous review.
    """
    by_organisation = {submission.organisation_id: submission for submission in submissions}
    quorums = cast(dict[int, Ratio], get_grouped_totals(ReportingYear(year), "quorum", "board"))
    guidelines = dict(YearlyReview.objects.filter(year=year - 1).values_list("board", "guidelines"))
    awaited = Submission.objects.filter(collection__year=year).values_list("board_ids", flat=True)
    answered = YearlyReview.objects.filter(year=year, answered_on__isnull=False).values("board")
    boards = TumorBoard.objects.public().filter(opened_on__year__lte=year).exclude(pk__in=answered)
    reviews = []
    for board in boards.exclude(pk__in=[board_id for board_ids in awaited for board_id in board_ids]):
        if submission := by_organisation.get(board.centre_id or board.organisation_id):
            submission.board_ids.append(board.pk)
            known = {
                "quorum_met": get_frequency(quorums[board.pk]) if board.pk in quorums else "",
                "guidelines": guidelines.get(board.pk, ""),
            }
            submission.cells.setdefault(get_board_key(board.pk), known)
            reviews.append(YearlyReview(board=board, year=year))
    YearlyReview.objects.bulk_create(reviews, ignore_conflicts=True)


def delete_unanswered_reviews(submissions: Collection[Submission], year: int) -> None:
    get_reviews(submissions, year).filter(answered_on=None).delete()


def get_frequency(share: Ratio) -> str:
    if share.numerator >= share.denominator:
        return Frequency.ALWAYS.value
    if 2 * share.numerator >= share.denominator:
        return Frequency.MOSTLY.value
    return Frequency.SELDOM.value


def record_reviews(submission: Submission) -> None:
    """Record the reviews of a submission that is being sent, and confirm its boards.

    A board with a correction is not confirmed: its correction joins the errors that staff have to handle.
    """
    common = submission.cells.get(ALL_BOARDS, {})
    accurate_ids = []
    for review in get_reviews([submission], submission.collection.year):
        board = review.board
        answers = submission.cells[get_board_key(review.board_id)]
        values = {
            name: answers.get(name) or common.get(name, "") for name in (*COMMON_QUESTIONS, "difficulties")
        }
        YearlyReview.objects.filter(pk=review.pk).update(answered_on=today(), **values)
        audit.record(board, "care.review")
        if not (correction := answers.get("correction")):
            accurate_ids.append(board.pk)
        elif not board.error_reports.filter(message=correction).exists():
            report_error(
                organisation=board.organisation,
                entry=board,
                topic=ErrorReport.Topic.OTHER,
                message=correction,
                email="",
            )
    confirm_entries(
        entries=TumorBoard.objects.confirmable().filter(pk__in=accurate_ids),
        method=EntryConfirmation.Method.LINK,
    )
