"""What an archive leaves out, and what a restore holds back. The tests read the outcome of one round trip."""

import uuid
from datetime import timedelta
from types import SimpleNamespace

import pytest
from allauth.usersessions.models import UserSession
from django.contrib.sessions.models import Session
from django.db import transaction
from django.utils import timezone
from wagtail.models import Collection, CollectionViewRestriction

from association.governance.models import AgendaItem, Ballot, Body, Meeting, Resolution, RuleSet, SecretVote
from association.people.models import User
from cms.mail.models import Attachment, Message, MessageEvent, State
from tests import scratch
from tests.cms.ops.backup.installation import Installation

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases, pytest.mark.slow, pytest.mark.real_clock]

SESSION = "stolenstolenstolenstolenstolenst"
LINK = "https://reseau.example/seances/jetonjetonjeton/"


def add_message(secret, state=State.QUEUED, **fields):
    saved_message = Message(
        kind="outbox.other",
        address="eva@chu.invalid",
        sender="reseau@localhost",
        subject="L’objet\tet la \\suite",
        text=f"{LINK}\n\\.\n",
        html=f"<a>{LINK}</a>",
        is_secret=secret,
        state=state,
        message_id=f"<{uuid.uuid4()}@localhost>",
        **fields,
    )
    saved_message.save(using=scratch.ALIAS)
    appointment = f"BEGIN:VCALENDAR\r\nURL:{LINK}\r\n".encode()
    Attachment(message=saved_message, name="a.ics", content_type="text/calendar", content=appointment).save(
        using=scratch.ALIAS
    )
    return saved_message


def add_row(model, **fields):
    row = model(**fields)
    row.save(using=scratch.ALIAS)
    return row


def reload(row):
    return type(row).objects.using(scratch.ALIAS).get(pk=row.pk)


def add_session(tomorrow):
    user = add_row(User, email="administration@reseau.example")
    add_row(Session, session_key=SESSION, session_data="signed in", expire_date=tomorrow)
    add_row(UserSession, user=user, session_key=SESSION, ip="192.0.2.1", user_agent="", data={})


def add_secret_messages(tomorrow):
    queued = add_message(True)
    claimed = add_message(True, State.CLAIMED, lease_owner=uuid.uuid4(), lease_until=tomorrow)
    sent = add_message(True, State.ACCEPTED, settled_at=timezone.now())
    add_row(MessageEvent, message=sent, kind="accepted")
    return [queued, claimed, sent]


def add_shared_password():
    collection = Collection.objects.using(scratch.ALIAS).first()
    restriction = CollectionViewRestriction(
        collection=collection, restriction_type="password", password="Zz-partage"
    )
    CollectionViewRestriction.objects.using(scratch.ALIAS).bulk_create([restriction])


def add_open_ballots():
    """Return a secret ballot that has one vote, and a public one."""
    body = add_row(Body, name="Conseil", slug="conseil")
    rules = add_row(RuleSet, body=body, version=1)
    meeting = add_row(Meeting, body=body, rule_set=rules, starts_at=timezone.now(), ends_at=timezone.now())
    item = add_row(AgendaItem, meeting=meeting, title="Vote")
    resolution = add_row(Resolution, item=item, text="Adopté")
    fields = {"resolution": resolution, "box_data": [], "options": ["for"], "opened_at": timezone.now()}
    secret_ballot = add_row(Ballot, secret=True, round=1, state="open", **fields)
    add_row(SecretVote, ballot=secret_ballot, box_index=0, choice=["for"])
    return [secret_ballot, add_row(Ballot, secret=False, round=2, state="open", **fields)]


@pytest.fixture(scope="module")
def restored(django_db_setup, django_db_blocker, tmp_path_factory):
    """Back up and restore an installation. Yield the rows that it had, the archive and the output."""
    folder = tmp_path_factory.mktemp("installation")
    tomorrow = timezone.now() + timedelta(days=1)
    with django_db_blocker.unblock(), scratch.copied_database(folder) as url:
        installation = Installation(folder, url)
        add_session(tomorrow)
        add_shared_password()
        times = (None, timezone.now(), tomorrow + timedelta(days=1))
        ordinary_messages = [add_message(False, not_before=time) for time in times]
        secret_messages = add_secret_messages(tomorrow)
        ballots = add_open_ballots()
        archive = installation.back_up()
        code, output = installation.restore(archive, "--force")
        assert code == 0, output
        yield SimpleNamespace(
            ordinary_messages=ordinary_messages,
            secret_messages=secret_messages,
            ballots=ballots,
            archive=archive.read_bytes(),
            output=output,
        )


def test_archive_excludes_sessions_and_shared_password(restored):
    assert SESSION.encode() not in restored.archive
    assert b"Zz-partage" not in restored.archive
    assert not Session.objects.using(scratch.ALIAS).exists()
    assert not UserSession.objects.using(scratch.ALIAS).exists()


def test_archive_excludes_confidential_text(restored):
    # Only an ordinary message keeps the link, in its text, HTML and attachment. PostgreSQL dumps binary
    # content in hexadecimal.
    link = LINK.encode()
    link_count = restored.archive.count(link) + restored.archive.count(link.hex().encode())
    assert link_count == 3 * len(restored.ordinary_messages)
    ordinary = restored.ordinary_messages[0]
    assert (reload(ordinary).subject, reload(ordinary).text) == (ordinary.subject, ordinary.text)
    assert [(row.text, row.html, row.state) for row in map(reload, restored.secret_messages)] == [
        ("", "", State.CANCELLED),
        ("", "", State.CANCELLED),
        ("", "", State.ACCEPTED),
    ]
    attachments = Attachment.objects.using(scratch.ALIAS)
    assert [bytes(row.content) for row in attachments.filter(message__is_secret=True)] == [b""] * 3
    assert link in bytes(attachments.get(message=ordinary).content)
    sent = restored.secret_messages[-1]
    assert MessageEvent.objects.using(scratch.ALIAS).get(kind="accepted").message == sent


def test_messages_possibly_sent_since_backup_are_held_for_review(restored):
    """The worker, which sends e-mail when no sender runs, must not send them either."""
    messages = list(map(reload, restored.ordinary_messages))
    assert [row.state for row in messages] == [State.UNCERTAIN, State.UNCERTAIN, State.QUEUED]
    assert "restauré" in messages[0].reply
    assert "ne seront pas renvoyés automatiquement" in restored.output


def test_ids_of_a_table_that_was_blanked_are_not_reset(restored):
    with transaction.atomic(using=scratch.ALIAS):
        assert add_message(False).pk > restored.secret_messages[-1].pk
        transaction.set_rollback(True, using=scratch.ALIAS)


def test_archive_excludes_votes_of_open_secret_ballot(restored):
    """Rows are dumped in write order, which would link each vote to its voter."""
    secret_ballot, public_ballot = map(reload, restored.ballots)
    assert not SecretVote.objects.using(scratch.ALIAS).exists()
    assert (secret_ballot.state, public_ballot.state) == ("void", "open")
    assert "à refaire" in secret_ballot.void_reason
