"""Merges and pairs of possible duplicates, done or merely stored."""

from django.contrib.contenttypes.models import ContentType

from association.merging.models import Merge, PossibleDuplicate
from association.merging.services.merging import merge
from association.people.models import Person


def absorb(survivor, absorbed, **options):
    values = {"model": type(survivor), "survivor_id": survivor.pk, "absorbed_id": absorbed.pk, "user": None}
    return merge(**values | options)


def store_merge(survivor_id, absorbed_id, *entries, model=Person, **fields):
    return Merge.objects.create(
        content_type=ContentType.objects.get_for_model(model),
        survivor_id=survivor_id,
        absorbed_id=absorbed_id,
        journal={"entries": list(entries)} if entries else None,
        **fields,
    )


def store_pair(first_id, second_id, state="waiting", model=Person, **fields):
    return PossibleDuplicate.objects.create(
        content_type=ContentType.objects.get_for_model(model),
        first_id=first_id,
        second_id=second_id,
        state=state,
        **{"score": 60, "reasons": ["same_name"]} | fields,
    )


def get_pairs(model=Person):
    rows = PossibleDuplicate.objects.filter(content_type=ContentType.objects.get_for_model(model))
    return set(rows.values_list("first_id", "second_id", "state"))
