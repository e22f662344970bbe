"""Loading of the pages and images that blocks point to, once for a whole body.

Wagtail loads them once for each type of block, and a home page has a dozen types.
"""

from collections.abc import Callable, Iterator, Sequence
from contextvars import ContextVar, copy_context
from copy import copy

from django.db.models import Model
from wagtail.blocks import StreamValue

#: While load_blocks() runs: the raw data of the body, and the objects loaded so far by name of child block.
_body: ContextVar[tuple[list, dict]] = ContextVar("body")


def load_blocks(body: StreamValue) -> list[StreamValue.StreamChild]:
    """Return the blocks of a body, with their pages and images loaded together."""
    context = copy_context()
    context.run(_body.set, (list(body.raw_data), {}))
    return context.run(list, body)


def load_chosen(name: str, ids: Sequence[int | None], load: Callable[[set[int]], dict]) -> list[Model | None]:
    """Return a separate copy of the object for each id, or None if it does not exist.

    Args:
        name: The usual name of the child blocks that hold such an id. Their objects are loaded at once.
        load: Returns {id: object} for some ids.
    """
    raw_data, loaded = _body.get(([], {}))
    objects = loaded.setdefault(name, {})
    if missing := {pk for pk in ids if pk and pk not in objects}:
        objects.update(load({*missing, *iter_chosen_ids(raw_data, name)} - objects.keys()))
    return [copy(objects.get(pk)) for pk in ids]


def iter_chosen_ids(raw: object, name: str) -> Iterator[int]:
    """Yield the ids that the child blocks of this name hold, at any depth in raw StreamField data."""
    if isinstance(raw, dict):
        if isinstance(raw.get(name), int):
            yield raw[name]
        raw = list(raw.values())
    if isinstance(raw, list):
        for child in raw:
            yield from iter_chosen_ids(child, name)
