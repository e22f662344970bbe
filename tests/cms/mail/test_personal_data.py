"""Which e-mails are a person's, and what an erasure leaves of them."""

from dataclasses import replace
from uuid import uuid4

import pytest
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from cms.mail import personal_data
from cms.mail.models import Attachment, Message, MessageEvent, State
from cms.mail.rules import LOCAL_DELIVERY_REPLY
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import get_table_policies

pytestmark = pytest.mark.django_db

EVA, OTHER = "eva@chu.invalid", "paul@chu.invalid"
SUBJECT = Subject(person_id=1, user_id=2, emails=(EVA,), names=(("Éva", "Durand"),))
WARNING = "governance.seat_changed"


def create_message(address=OTHER, record="", pk=None, **fields):
    """Create a message with an attachment. `record` is the label of the model of its recipient."""
    recipient_type = ContentType.objects.get_by_natural_key(*record.split(".")) if record else None
    message = Message.objects.create(
        address=address,
        recipient_type=recipient_type,
        recipient_id=pk,
        message_id=uuid4(),
        lease_owner=uuid4(),
        **{"kind": "tests.notice"} | fields,
    )
    Attachment.objects.create(message=message, name="a.pdf", content=b"a")
    return message


def find_messages(**changes):
    return set(personal_data.get_messages_to(replace(SUBJECT, **changes)))


def test_staff_find_the_messages_to_a_record_an_account_or_an_address():
    own = {
        create_message(OTHER, "people.person", 1),
        create_message(OTHER, "people.user", 2),
        create_message(EVA),
        create_message(EVA, "people.person", 3),
        create_message(EVA, kind=WARNING),
    }
    create_message(OTHER, "people.person", 2)
    create_message(OTHER, "people.affiliation", 1)
    create_message(EVA, "people.person", 3, kind=WARNING)
    create_message(OTHER)

    assert find_messages() == find_messages(include_mentions=False) == own
    assert find_messages(person_id=None, user_id=None, emails=()) == set()
    [attachments] = [policy for policy in get_table_policies() if policy.model == "outbox.Attachment"]
    assert {file.message for file in attachments.get_rows(SUBJECT)} == own


def test_signed_in_user_finds_only_what_reached_a_verified_address_and_is_not_another_persons():
    to_own_record = create_message(EVA, "people.person", 1)
    to_address = {create_message(EVA), create_message(EVA, "organisations.organisation", 3)}
    to_address.add(create_message(EVA, "people.person", None))
    create_message(OTHER, "people.person", 1)
    create_message(EVA, "people.person", 3)
    create_message(EVA, "people.user", 3)
    assert find_messages(is_self_service=True) == {to_own_record, *to_address}
    assert find_messages(is_self_service=True, include_mentions=False) == {to_own_record}


def test_unsent_warnings_are_found_whatever_their_address():
    unsent = {
        create_message(OTHER, "people.person", 1, kind=WARNING, state=state)
        for state in (State.QUEUED, State.CLAIMED)
    }
    create_message(EVA, "people.person", 1, kind=WARNING, state=State.ACCEPTED)
    create_message(EVA, "people.person", 1)
    assert set(personal_data.get_unsent_warnings(SUBJECT)) == unsent


def test_erasure_blanks_messages_and_cancels_the_unsent_ones():
    content = {"subject": "Avis", "text": "a", "html": "a", "reply_to": OTHER, "reply": f"250 {EVA}"}
    erased = [
        create_message(EVA, "people.person", 1, **content | fields)
        for fields in (
            {"state": State.QUEUED},
            {"state": State.CLAIMED},
            {"state": State.ACCEPTED, "settled_at": timezone.now(), "reply": LOCAL_DELIVERY_REPLY},
        )
    ]
    other = create_message(**content)
    for message in (erased[0], other):
        MessageEvent.objects.create(message=message, kind="deferred", detail=message.address)

    assert personal_data.erase_message_contents(Message.objects.filter(address=EVA)) == 3

    blank = (personal_data.ERASED_ADDRESS, None, "", "", "", "")
    assert list(Message.objects.order_by("pk").values_list("state", "address", "recipient_id", *content)) == [
        (State.CANCELLED, *blank, ""),
        (State.CANCELLED, *blank, ""),
        (State.ACCEPTED, *blank, LOCAL_DELIVERY_REPLY),
        (State.QUEUED, OTHER, None, *content.values()),
    ]
    assert list(Message.objects.filter(settled_at=None)) == [other]
    assert [file.message for file in Attachment.objects.all()] == [other]
    assert list(MessageEvent.objects.order_by("pk").values_list("detail", flat=True)) == ["", OTHER]


@pytest.mark.parametrize(
    ("kind", "state", "is_redacted", "keeps_attachment"),
    [
        ("tests.notice", State.ACCEPTED, True, False),
        ("tests.notice", State.QUEUED, True, True),
        (WARNING, State.ACCEPTED, True, False),
        (WARNING, State.QUEUED, False, True),
    ],
)
def test_erasure_removes_the_name_from_other_messages_except_unsent_warnings(
    kind, state, is_redacted, keeps_attachment
):
    invitation = {"invitation_key": "k", "invitation": {"organiser": "Éva Durand"}}
    naming = create_message(kind=kind, state=state, text="Éva Durand", html="<p>a</p>", **invitation)
    unrelated = create_message(state=State.ACCEPTED, text="Paul Roux", html="<p>a</p>")
    own = create_message(EVA, text="Bonjour")

    personal_data.anonymise_messages(personal_data.get_messages_to(SUBJECT), SUBJECT)

    for message in (naming, unrelated, own):
        message.refresh_from_db()
    name = "[effacé]" if is_redacted else "Éva Durand"
    assert (naming.text, naming.invitation, bool(naming.html)) == (name, {"organiser": name}, not is_redacted)
    assert naming.attachments.exists() == keeps_attachment
    assert (unrelated.text, unrelated.html, unrelated.attachments.count()) == ("Paul Roux", "<p>a</p>", 1)
    assert (own.address, own.text) == (personal_data.ERASED_ADDRESS, "")
