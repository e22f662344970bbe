"""The scan for possible duplicates."""

from association.merging.models import PossibleDuplicate
from association.merging.services import detection
from association.organisations.models import Organisation
from tests.association.merging.services.helpers import get_pairs, store_pair
from tests.effects import record_effects
from tests.factories import create_person


def create_namesakes(last_name):
    return [create_person(last_name=last_name).pk for _ in range(2)]


def test_scan_adds_new_pairs_drops_stale_ones_and_keeps_decisions(monkeypatch):
    monkeypatch.setattr(detection, "BATCH_SIZE", 1)
    new, known, dismissed, merged = map(create_namesakes, ["Durand", "Petit", "Marty", "Fabre"])
    unlike = [new[0], known[0]]
    unlike_dismissed = [new[0], known[1]]
    store_pair(*known, score=99, reasons=["same_email"])
    store_pair(*unlike)
    store_pair(*merged, "merged")
    store_pair(new[0], 9_000_001, "merged")
    for keys in (dismissed, unlike_dismissed, (new[0], 9_000_002), (0, new[0])):
        store_pair(*keys, "dismissed")
    store_pair(*new, model=Organisation)

    with record_effects() as effects:
        assert [detection.scan("people.Person"), detection.scan("people.Person")] == [1, 0]

    assert get_pairs() == {
        (*new, "waiting"),
        (*known, "waiting"),
        (*dismissed, "dismissed"),
        (*unlike_dismissed, "dismissed"),
        (*merged, "merged"),
        (new[0], 9_000_001, "merged"),
    }
    rescored = PossibleDuplicate.objects.get(first_id=known[0])
    assert (rescored.score, rescored.reasons) == (60, ["same_name"])
    assert get_pairs(Organisation) == {(*new, "waiting")}
    assert (effects.actions, effects.emails) == ([], [])
