"""Services that import and withdraw an upload of counts."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from observatory.activity import rules
from observatory.activity.services import raise_alerts
from observatory.models import (
    Extract,
    FortnightTotal,
    MeetingCount,
    ObservatorySettings,
)
from observatory.uploads.plans import ImportOptions, ImportPlan
from observatory.uploads.regional import drop_settled
from observatory.uploads.rules.rows import CountsRow

if TYPE_CHECKING:
    from association.people.models import User


BATCH_SIZE = 900
STALE_PREVIEW_MESSAGE = "Les chiffres ont changé, ou une question est sans réponse : relisez l’aperçu."


@transaction.atomic
def import_counts(
    *,
    rows: list[CountsRow],
    choices: ImportOptions,
    displayed_version: str | None = None,
    user: User | None = None,
    by_directory_contact: bool = False,
    on: date | None = None,
) -> Extract:
    """Import rows, replacing the stored counts of the same boards and days.

    Where both a 3C and the regional export give counts, the export's are kept and the differences recorded.

    Args:
        displayed_version: The fingerprint of the plan that the user previewed. None skips that check
            and the preview's questions.
        by_directory_contact: Whether a directory contact uploaded the file in Mon espace.

    Raises:
        BusinessRuleError: The file changes nothing, the plan has changed since the preview, or one of
            its questions has no answer.
    """
    on = on or today()
    ObservatorySettings.locked()
    plan = ImportPlan(rows, choices)
    if not plan.has_changes:
        raise BusinessRuleError(plan.describe_choice()[0])
    if displayed_version is not None and (displayed_version != plan.fingerprint or plan.has_open_questions):
        raise BusinessRuleError(STALE_PREVIEW_MESSAGE)
    extract = Extract.objects.create(
        received_on=on, received_by=user, by_directory_contact=by_directory_contact,
        first_on=plan.days[0], last_on=plan.days[-1],
        meetings=plan.sum_measure("meetings"), cases=plan.sum_measure("cases"),
        is_regional=choices.is_regional,
        differences=[difference.dump() for difference in plan.new_differences] or None,
    )  # fmt: skip
    extract.boards.add(*plan.changed_boards)
    replaced_keys = (plan.written.keys() | plan.removed) & plan.before.keys()
    _mark_replaced(MeetingCount, [plan.before[key].pk for key in replaced_keys], extract)
    MeetingCount.objects.bulk_create(
        MeetingCount(
            extract_id=extract.pk,
            board_id=board,
            on=day,
            until=plan.ends[board, day, rank],
            rank=rank,
            **counts._asdict(),
        )
        for (board, day, rank), counts in plan.written.items()
    )
    totals = {key: new for key, new in plan.totals.items() if key in plan.changed_totals}
    replaced_ids = [plan.totals_before[key].pk for key in totals if key in plan.totals_before]
    _mark_replaced(FortnightTotal, replaced_ids, extract)
    FortnightTotal.objects.bulk_create(
        FortnightTotal(
            extract_id=extract.pk,
            board_id=board,
            fortnight=number,
            days=total.days,
            is_complete=rules.covers_all_working_days(number, total.days, plan.departments[board]),
            **total.counts._asdict(),
        )
        for (board, number), total in totals.items()
    )
    audit.record(extract, "observatory.deposit", user=user)
    return extract


def _mark_replaced(model: type[MeetingCount | FortnightTotal], keys: list[int], extract: Extract) -> None:
    for start in range(0, len(keys), BATCH_SIZE):
        model.objects.filter(pk__in=keys[start : start + BATCH_SIZE]).update(replaced_by=extract)


def check_can_close_differences(extract: Extract) -> None:
    if extract.differences_closed_on or extract.withdrawn_on or not drop_settled(extract.get_differences()):
        raise BusinessRuleError("Cet import n’a pas d’écart à classer.")


@transaction.atomic
def close_differences(*, extract: Extract, user: User | None = None) -> None:
    """Record that staff have looked at an extract's differences, which removes them from their tasks."""
    ObservatorySettings.locked()
    extract.refresh_from_db()
    check_can_close_differences(extract)
    extract.differences_closed_on = today()
    extract.save(update_fields=["differences_closed_on"])
    audit.record(extract, "observatory.close_differences", user=user)


def get_later_extract(extract: Extract) -> Extract | None:
    """Return the latest extract that came after this one, on some of its boards and fortnights."""
    span = rules.get_overlapping_fortnights(extract.first_on, extract.last_on)
    return Extract.objects.filter(
        pk__gt=extract.pk,
        withdrawn_on=None,
        boards__in=extract.boards.all(),
        first_on__lte=rules.last_day(span[-1]),
        last_on__gte=rules.first_day(span[0]),
    ).first()


def check_can_withdraw(extract: Extract) -> None:
    """Refuse an extract that is withdrawn, or that a later one overlaps. This makes one query."""
    if extract.withdrawn_on:
        raise BusinessRuleError("Cet import est déjà annulé.")
    if later := get_later_extract(extract):
        raise BusinessRuleError(
            f"Un import plus récent porte sur les mêmes RCP (« {later} ») : annulez-le d’abord, ou "
            "importez un fichier corrigé."
        )


@transaction.atomic
def withdraw_extract(*, extract: Extract, user: User | None = None) -> None:
    """Withdraw an extract: delete its counts, and restore the counts that it replaced.

    Raises:
        BusinessRuleError: It is already withdrawn, or a later extract covers the same boards and fortnights.
    """
    ObservatorySettings.locked()
    extract.refresh_from_db()
    check_can_withdraw(extract)
    for model in (MeetingCount, FortnightTotal):
        model.objects.filter(extract=extract).delete()
        model.objects.filter(replaced_by=extract).update(replaced_by=None)
    extract.withdrawn_on = today()
    extract.save(update_fields=["withdrawn_on"])
    audit.record(extract, "observatory.withdraw", user=user)
    raise_alerts()
