"""The last e-mail to an erased person loses its address once nothing more can happen to it."""

from association.privacy.services.erasure_notices import anonymise_settled_notices
from cms.mail.personal_data import ERASED_ADDRESS
from tests.association.privacy.services.factories import (
    DAY,
    MINUTE,
    assert_stored,
    assert_unchanged,
    create_row,
)


def create_notice(state, settled_at, kind="privacy.erased"):
    return create_row("outbox.Message", kind=kind, state=state, settled_at=settled_at)


def test_notice_is_anonymised_once_settled_or_uncertain_for_a_week(now):
    week_ago = now - 7 * DAY
    settled = [create_notice("accepted", now), create_notice("uncertain", week_ago - MINUTE)]
    resent = create_notice("queued", week_ago - MINUTE)
    uncertain = create_notice("uncertain", week_ago + MINUTE)

    with assert_unchanged(resent, uncertain, create_notice("accepted", now, "outbox.other")):
        assert [anonymise_settled_notices(), anonymise_settled_notices()] == [2, 0]

    for notice in settled:
        assert_stored(notice, address=ERASED_ADDRESS)
