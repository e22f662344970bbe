"""The scan that looks for duplicates, every night and after each import."""

from django.contrib.contenttypes.models import ContentType
from django.db import transaction

from association.merging.models import PossibleDuplicate
from association.merging.registry import get_mergeable

State = PossibleDuplicate.State
BATCH_SIZE = 1000


@transaction.atomic
def scan(model_label: str) -> int:
    """Scan a whole table for possible duplicates, and return the number of new pairs.

    A known pair gets its new score. A waiting pair that no longer matches is deleted, and so is a pair with a
    deleted record. A dismissed pair stays dismissed. The number of queries does not depend on the number of
    records.
    """
    mergeable = get_mergeable(model_label)
    content_type = ContentType.objects.get_for_model(mergeable.model)
    detected = {(pair.first, pair.second): pair for pair in mergeable.detect()}
    pairs = PossibleDuplicate.objects.filter(content_type=content_type)
    known = pairs.exclude(state=State.MERGED).select_for_update(of=("self",))
    obsolete_ids = []
    changed = []
    existing_ids = set(mergeable.model._base_manager.values_list("pk", flat=True))
    merged = set(pairs.filter(state=State.MERGED).values_list("first_id", "second_id"))
    for duplicate in known:
        pair = detected.pop((duplicate.first_id, duplicate.second_id), None)
        dismissed = duplicate.state == State.DISMISSED
        both_exist = duplicate.first_id in existing_ids and duplicate.second_id in existing_ids
        if not both_exist or not (pair or dismissed):
            obsolete_ids.append(duplicate.pk)
        elif pair and (duplicate.score, duplicate.reasons) != (pair.score, list(pair.reasons)):
            duplicate.score = pair.score
            duplicate.reasons = list(pair.reasons)
            changed.append(duplicate)
    for start in range(0, len(obsolete_ids), BATCH_SIZE):
        PossibleDuplicate.objects.filter(pk__in=obsolete_ids[start : start + BATCH_SIZE]).delete()
    PossibleDuplicate.objects.bulk_update(changed, ["score", "reasons"], batch_size=BATCH_SIZE)
    new = [
        PossibleDuplicate(
            content_type=content_type,
            first_id=pair.first,
            second_id=pair.second,
            score=pair.score,
            reasons=list(pair.reasons),
        )
        for key, pair in sorted(detected.items())
        if key not in merged
    ]
    # A concurrent scan may be inserting the same pairs.
    PossibleDuplicate.objects.bulk_create(new, batch_size=BATCH_SIZE, ignore_conflicts=True)
    return len(new)
