"""The organisations for which the roles in groups count during a period."""

from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Coalesce, Greatest, Least

from association.groups.models import GroupRole
from association.people.models import Affiliation


def join_main_posts(roles: QuerySet[GroupRole], first_day: date | None, last_day: date) -> QuerySet[Any]:
    """Return each role once for each post that was its holder's main one on some day of the period.

    The rows are annotated with `employer_id`. Posts rank as in `with_represented_organisation()`.
    """
    after_last_day = Value(last_day + timedelta(days=1))
    rows: Any = roles.annotate(employer_id=F("person__affiliations__organisation")).alias(
        post_id=F("person__affiliations__pk"),
        post_main=F("person__affiliations__main"),
        post_start_on=F("person__affiliations__start_on"),
        post_end_on=F("person__affiliations__end_on"),
    )
    rows = rows.alias(
        shared_from=Greatest("start_on", "post_start_on", Value(first_day or date.min)),
        shared_until=Least(
            Coalesce("end_on", after_last_day), Coalesce("post_end_on", after_last_day), after_last_day
        ),
    )
    rows = rows.filter(shared_from__lt=F("shared_until"))
    is_main = ~Exists(_get_higher_posts(OuterRef("shared_from"), OuterRef))
    if first_day == last_day:
        return rows.filter(is_main)
    # A post that is not the main one at first can only become so on the day that another ends.
    handovers = Affiliation.objects.filter(
        ~Exists(_get_higher_posts(OuterRef("end_on"), lambda name: OuterRef(OuterRef(name)))),
        person=OuterRef("person"),
        end_on__gt=OuterRef("shared_from"),
        end_on__lt=OuterRef("shared_until"),
    )
    return rows.filter(is_main | Exists(handovers))


def _get_higher_posts(day: OuterRef, of_role: Any) -> QuerySet[Affiliation]:
    """Return the subquery of the posts that outrank the joined one on a day.

    Args:
        of_role: Turns the name of a column of `join_main_posts()` into a reference to it.
    """
    start_on = of_role("post_start_on")
    is_later = Q(start_on__gt=start_on) | Q(start_on=start_on, pk__lt=of_role("post_id"))
    return Affiliation.objects.filter(
        Q(main__gt=of_role("post_main")) | (Q(main=of_role("post_main")) & is_later),
        Q(end_on=None) | Q(end_on__gt=day),
        start_on__lte=day,
        person=of_role("person"),
    )
