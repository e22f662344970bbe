"""The end of a post that a person reports, or that an import brings. Staff decide what follows from it."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date

from django.db import transaction

from association.involvements.events import EventKind
from association.involvements.registry import Involvement, get_all_involvements
from association.life_events.models import UNCONFIRMED, LifeEvent
from association.life_events.plans import get_held_rows, get_reading
from association.life_events.registry import get_event_type
from association.life_events.services import record_event
from association.people.models import Affiliation, Person, User
from association.people.moves import build_post_end
from association.people.services.affiliations import check_can_end
from cms.core.dated import today

BULK_BATCH_SIZE = 500


@transaction.atomic
def report_post_end(*, post: Affiliation, on: date, user: User | None) -> LifeEvent:
    """End a post on a day (exclusive), and leave to staff, as tasks, all that depends on it.

    Raises:
        BusinessRuleError: The post has ended, today or by that day, or the day is not after its start.
    """
    Person.objects.locked(post.person)
    post.refresh_from_db()
    check_can_end(post, on)
    check_can_end(post, max(on, today()))
    event = build_post_end(post, on)
    event.details[UNCONFIRMED] = True
    return record_event(event=event, user=user)


@transaction.atomic
def end_imported_posts(
    *, ends: Mapping[Affiliation, date], user: User | None
) -> dict[Affiliation, LifeEvent]:
    """End locked posts, each on its day, and return the events of those on which something depends.

    An event reads every module, so the other posts are written without one.
    """
    involvements = _find_involvements({post.person_id for post in ends})
    events = {}
    plain_posts = []
    for post, on in ends.items():
        held = involvements.get(post.person_id)
        if held and _has_consequences(build_post_end(post, on), held):
            events[post] = report_post_end(post=post, on=on, user=user)
            continue
        post.end_on = on
        if held:
            post.save(update_fields=["end_on"])  # Their next post may be the last one with this employer.
        else:
            plain_posts.append(post)
    Affiliation.objects.bulk_update(plain_posts, ["end_on"], batch_size=BULK_BATCH_SIZE)
    return events


def _find_involvements(person_ids: Collection[int]) -> dict[int, list[Involvement]]:
    """Return, by person, the involvements that the end of a post can affect and in which they have a row."""
    found = defaultdict(list)
    for involvement in get_all_involvements() if person_ids else ():
        if involvement.model is Affiliation or EventKind.POST_END not in involvement.outcomes:
            continue
        holder_ids: set[int] = set()
        for path in involvement.person:
            rows = involvement.get_rows().filter(**{f"{path}__in": person_ids})
            holder_ids.update(rows.order_by().values_list(path, flat=True))
        for person_id in holder_ids:
            found[person_id].append(involvement)
    return found


def _has_consequences(event: LifeEvent, involvements: Collection[Involvement]) -> bool:
    [change] = get_event_type(event.kind).get_changes(event)
    reading = get_reading(change, None)
    return any(
        outcome.is_possible(row, change)
        for involvement in involvements
        for row in get_held_rows(involvement, change, reading)
        for outcome in involvement.outcomes[change.kind]
    )
