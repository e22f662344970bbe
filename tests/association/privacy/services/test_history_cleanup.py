"""« Effacer des historiques »: the old texts that still name an erased person."""

import pytest
from wagtail.models import Page

from association.privacy.services import history_cleanup
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.personal_data import ERASED_ADDRESS
from tests.association.privacy.services.erasure_helpers import EMAIL, MENTION, NAME, OTHER_EMAIL, REDACTED
from tests.association.privacy.services.factories import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    assert_unchanged,
    create_row,
    read_row,
)
from tests.effects import record_effects


@pytest.fixture
def erasure(search_only):
    search_only("people.Person")
    return create_row("privacy.ErasureRequest", state="done")


def clear(erasure, **values):
    return history_cleanup.clear_histories(
        request=erasure, **{"first_name": "Zoé", "last_name": "Canari"} | values
    )


def log_note(record, text):
    return audit.record(record, "wagtail.edit", changes={"notes": [text, ""]})


def test_name_leaves_histories_emails_and_redirects_and_current_texts_are_reported(erasure):
    colleague = create_row("people.Person", notes=MENTION)
    entries = [log_note(colleague, text) for text in (MENTION, "Au 06.11.22.33.44")]
    message = create_row("outbox.Message", text=MENTION)
    redirect = create_row("wagtailredirects.Redirect", old_path="/zoe-canari")
    note = create_row("correspondence.Correspondence", kind="note", note=MENTION)
    unrelated = [log_note(colleague, "Voir Mme Canari"), create_row("wagtailredirects.Redirect")]

    with assert_unchanged(colleague, note, *unrelated), record_effects() as effects:
        remaining = clear(erasure, phone="06 11 22 33 44")

    assert not [
        entry for entry in entries if "Canari" in str(read_row(entry)) or "06.11" in str(read_row(entry))
    ]
    assert_stored(message, text=REDACTED)
    assert_deleted(redirect)
    assert remaining["people.Person"]["keys"] == [colleague.pk]
    assert_stored(erasure, remaining_mentions=remaining)
    assert (effects.actions, effects.emails) == (["privacy.clear_histories"], [])


def test_latest_revision_of_a_page_loses_its_former_title(erasure):
    page = Page.objects.get(depth=1).add_child(instance=Page(title="Portrait", draft_title=NAME))
    revision = page.save_revision()
    content = read_row(revision)["content"]

    with assert_unchanged(page.add_child(instance=Page(title="Contact")).save_revision()):
        clear(erasure)

    assert read_row(revision)["content"] == content | {"draft_title": "[effacé]"}


@pytest.mark.parametrize("is_in_use", [False, True])
def test_mail_sent_to_a_former_address_is_erased_unless_somebody_has_it(erasure, now, is_in_use):
    create_row("people.PersonEmail", address=EMAIL if is_in_use else OTHER_EMAIL)
    sent = create_row("outbox.Message", address=EMAIL, state="accepted", settled_at=now)

    with assert_unchanged(create_row("outbox.Message", address=EMAIL)):
        clear(erasure, email=EMAIL.upper())

    assert_stored(sent, address=EMAIL if is_in_use else ERASED_ADDRESS)


def test_last_name_alone_leaves_only_the_log_of_listed_records_that_are_not_namesakes(erasure):
    listed, through_entry, unlisted = (create_row("people.Person", pk=pk) for pk in (9001, 9002, 9003))
    namesake = create_row("people.Person", last_name="Canari")
    erased = [log_note(record, "Mme Canari") for record in (listed, through_entry, through_entry)]
    same_keys = [create_row("organisations.Organisation", pk=pk) for pk in (9001, 9002)]
    kept = [log_note(record, "Mme Canari") for record in (unlisted, namesake, *same_keys)]
    kept.append(log_note(listed, "Aux Canaries"))
    erasure.remaining_mentions = {
        "people.Person": {"fields": ["notes"], "number": 2, "keys": [listed.pk, namesake.pk]},
        AuditEntry._meta.label: {"fields": ["values"], "number": 1, "keys": [erased[1].pk]},
    }
    erasure.save()

    with assert_unchanged(*kept):
        clear(erasure, first_name="", erases_last_name_alone=True)

    for entry in erased:
        assert_stored(entry, values=None)
    assert read_row(erasure)["remaining_mentions"][AuditEntry._meta.label]["is_still_found"] is False


def test_cleanup_follows_the_erasure_and_is_limited_for_a_day(erasure, now, monkeypatch):
    monkeypatch.setattr(history_cleanup, "MAX_CLEANUPS_PER_DAY", 1)
    create_row("core.AuditEntry", action=history_cleanup.AUDIT_ACTION, timestamp=now - DAY - MINUTE)
    audit.record(erasure, "privacy.erase")

    with pytest.raises(BusinessRuleError, match="pas encore"):
        clear(create_row("privacy.ErasureRequest"))
    clear(erasure, erases_last_name_alone=True)
    with pytest.raises(BusinessRuleError, match="demain"):
        clear(erasure)
