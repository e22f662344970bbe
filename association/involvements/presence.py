"""Which involvements have no row at all for a record, in one query that spares a query for each of them."""

from functools import cache

from django.apps import apps
from django.core.exceptions import FieldError
from django.db.models import Exists, OuterRef, Q, QuerySet

from association.involvements.registry import ORGANISATION, PERSON, Involvement, Reading, get_all_involvements


def find_absent_codes(reading: Reading) -> set[str]:
    """Return the codes of the involvements whose table refers neither to the record nor to its sites."""
    codes, records = _build_query(reading.is_person, tuple(get_all_involvements()))
    keys = [reading.record.pk] if reading.is_person else reading.keys_with_sites
    answers = list(records.filter(pk__in=keys))
    return {code for rank, code in enumerate(codes) if not any(answer[rank] for answer in answers)}


@cache
def _build_query(is_person: bool, involvements: tuple[Involvement, ...]) -> tuple[list[str], QuerySet]:
    """Return some codes, and a queryset of records whose columns say whether each has a row.

    It depends on neither the user nor the day, and is kept because building it takes longer than running it.
    """
    tests = {}
    for involvement in involvements:
        paths = involvement.person if is_person else involvement.organisation
        has_own_filter = type(involvement).filter_by_record is not Involvement.filter_by_record
        is_read_at_opening = involvement.start or involvement.line
        if (has_own_filter and not involvement.only_narrows) or not (paths and is_read_at_opening):
            continue
        condition = Q(*((path, OuterRef("pk")) for path in paths), _connector=Q.OR)
        try:
            tests[involvement.code] = Exists(involvement.model._base_manager.filter(condition))
        except FieldError:
            continue  # A path names an annotation of `get_rows()`.
    model = apps.get_model(PERSON if is_person else ORGANISATION)
    return list(tests), model._base_manager.order_by().values_list(*tests.values())
