"""A certified extract is kept as it was handed over."""

from association.governance.votes.services.extracts import issue_extract
from cms.core.dated import today
from tests.association.governance.meetings.scenes import (
    add_signatures,
    add_text,
    read_document,
    refusal,
    reload,
    update,
)
from tests.effects import record_effects


def test_an_extract_is_issued_once_signed_and_again_only_if_it_would_differ(drafted):
    decision = update(add_text(drafted.items.get(), "Le budget est adopté."), state="adopted")
    with refusal("signer le procès-verbal"):
        issue_extract(resolution=reload(decision))
    add_signatures(drafted)

    with record_effects() as effects:
        first, same = (issue_extract(resolution=reload(decision)) for _ in range(2))
    update(drafted, minutes_approved_on=today())
    second = issue_extract(resolution=reload(decision))

    assert (first == same, effects.actions, effects.emails) == (True, [], [])
    assert "certifié conforme" in read_document(first.file)
    assert "remplace la version 1" in read_document(second.file)
