"""What a move means for a person: which posts end, and where they no longer work at all."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import Q

from association.involvements.events import Change, EventKind
from association.life_events.models import LifeEvent
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person


def get_move(
    kind: EventKind,
    person: Person,
    on: date,
    *,
    former: Organisation | None,
    new_organisation: Organisation | None = None,
    successor: Person | None = None,
    details: Mapping[str, Any] | None = None,
) -> Change:
    """Return the change of an EMPLOYER or a POST_END, which is the same before and after it is applied.

    Its `left_ids` are read from the person's other posts as they now stand, so that access to an employer
    ends with the last of them, in whatever order their ends were entered.

    Args:
        former: The organisation whose posts the person leaves, with those of its sites. They may have none.
        details: The "function" and "service" of the new post, or the key of the only "post" that ends.
    """
    former_ids = _get_keys_with_sites(former.pk) if former else frozenset()
    details = {**(details or {}), "former_ids": sorted(former_ids)}
    entity_ids = _get_keys_with_sites(former.parent_id or former.pk) if former else frozenset()
    ended = Q(pk=details["post"]) if details.get("post") else Q(organisation__in=former_ids)
    other_posts = Affiliation.objects.active(on).filter(person=person.pk).exclude(ended)
    is_hired_there = new_organisation is not None and new_organisation.pk in entity_ids
    stays = is_hired_there or other_posts.filter(organisation__in=entity_ids).exists()
    return Change(
        kind,
        person,
        on,
        left_ids=frozenset() if stays else entity_ids,
        new_organisation=new_organisation,
        successor=successor,
        details=details,
    )


def build_post_end(post: Affiliation, on: date) -> LifeEvent:
    """Return the unsaved event that ends one post, and spares any that is added there before its day."""
    return LifeEvent(
        kind=EventKind.POST_END,
        on=on,
        person=post.person,
        organisation=post.organisation,
        details={"post": post.pk},
    )


def is_left(post: Affiliation, move: Change) -> bool:
    """Return whether a move ends a post. The post that it starts, or gives a title to, is not left."""
    if move.details.get("post"):
        return post.pk == move.details["post"]
    is_at_new_employer = (
        move.new_organisation is not None and post.organisation_id == move.new_organisation.pk
    )
    if is_at_new_employer and (post.start_on >= move.on or not post.function):
        return False
    return post.organisation_id in move.details.get("former_ids", move.left_ids)


def _get_keys_with_sites(pk: int) -> frozenset[int]:
    return frozenset(Organisation.objects.filter(Q(pk=pk) | Q(parent=pk)).values_list("pk", flat=True))
