"""Backups exclude sessions and confidential text, and can be encrypted."""

import uuid
from datetime import timedelta

import pytest
from allauth.account.models import EmailAddress
from allauth.usersessions.models import UserSession
from django.contrib.sessions.models import Session
from django.db import connections
from django.utils import timezone
from wagtail.models import Collection, CollectionViewRestriction

from association.governance.models import AgendaItem, Ballot, Body, Meeting, Resolution, RuleSet, SecretVote
from association.people.models import User
from cms.mail.models import Attachment, Message, MessageEvent, State
from cms.ops.backup.errors import BackupError
from cms.ops.backup.services import check_archive
from tests import scratch
from tests.cms.ops.backup.installation import rebuild_archive

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases]

SESSION = "stolenstolenstolenstolenstolenst"
LINK = "https://reseau.example/seances/jetonjetonjeton/"


def message(secret, state=State.QUEUED, **fields):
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


@pytest.fixture
def lived_in(installation):
    """Add a session and four messages to the installation.

    Returns:
        The installation, an ordinary message, and secret messages that are queued, claimed and sent.
    """
    user = User(email="administration@reseau.example")
    user.save(using=scratch.ALIAS)
    tomorrow = timezone.now() + timedelta(days=1)
    Session(session_key=SESSION, session_data="signed in", expire_date=tomorrow).save(using=scratch.ALIAS)
    UserSession(user=user, session_key=SESSION, ip="192.0.2.1", user_agent="", data={}).save(
        using=scratch.ALIAS
    )
    ordinary = message(False)
    queued = message(True)
    claimed = message(True, State.CLAIMED, lease_owner=uuid.uuid4(), lease_until=tomorrow)
    sent = message(True, State.ACCEPTED, settled_at=timezone.now())
    MessageEvent(message=sent, kind="accepted").save(using=scratch.ALIAS)
    installation.close_connection()
    return installation, ordinary, queued, claimed, sent


def test_archive_excludes_sessions_and_confidential_text(lived_in):
    installation, ordinary, *confidential = lived_in
    archive = installation.back_up()
    assert SESSION.encode() not in archive.read_bytes()
    # Only the ordinary message keeps the link, in its text, HTML and attachment. PostgreSQL dumps binary
    # content in hexadecimal.
    archive_bytes = archive.read_bytes()
    link = LINK.encode()
    assert archive_bytes.count(link) + archive_bytes.count(link.hex().encode()) == 3
    code, output = installation.restore(archive, "--force")
    assert code == 0, output
    assert not Session.objects.using(scratch.ALIAS).exists()
    assert not UserSession.objects.using(scratch.ALIAS).exists()
    restored_messages = Message.objects.using(scratch.ALIAS).in_bulk()
    assert restored_messages[ordinary.pk].text == ordinary.text
    assert restored_messages[ordinary.pk].subject == ordinary.subject
    assert restored_messages[ordinary.pk].state == State.UNCERTAIN
    assert [(restored_messages[row.pk].text, restored_messages[row.pk].html) for row in confidential] == [
        ("", "")
    ] * 3
    assert [restored_messages[row.pk].state for row in confidential] == [
        "cancelled",
        "cancelled",
        "accepted",
    ]
    attachments = Attachment.objects.using(scratch.ALIAS).order_by("message_id")
    assert [bytes(row.content) for row in attachments][1:] == [b""] * 3
    assert LINK.encode() in bytes(attachments[0].content)
    assert MessageEvent.objects.using(scratch.ALIAS).get().message_id == confidential[-1].pk
    assert message(False).pk > confidential[-1].pk  # The ID sequence is not reset.


def test_archive_excludes_shared_password(installation):
    collection = Collection.objects.using(scratch.ALIAS).first()
    restriction = CollectionViewRestriction(
        collection=collection, restriction_type="password", password="Zz-partage"
    )
    CollectionViewRestriction.objects.using(scratch.ALIAS).bulk_create([restriction])
    assert b"Zz-partage" not in installation.back_up().read_bytes()


def test_backup_works_before_new_migrations_are_applied(installation):
    with connections[scratch.ALIAS].cursor() as cursor:
        cursor.execute("DROP TABLE full_export_fullexport")
    assert installation.back_up()


def test_archive_excludes_votes_of_open_secret_ballot(installation):
    """Rows are dumped in write order, which would link each vote to its voter."""

    def saved(model, **fields):
        row = model(**fields)
        row.save(using=scratch.ALIAS)
        return row

    body = saved(Body, name="Conseil", slug="conseil")
    rules = saved(RuleSet, body=body, version=1)
    meeting = saved(Meeting, body=body, rule_set=rules, starts_at=timezone.now(), ends_at=timezone.now())
    resolution = saved(Resolution, item=saved(AgendaItem, meeting=meeting, title="Vote"), text="Adopté")
    ballot_fields = {
        "resolution": resolution,
        "box_data": [],
        "options": ["for"],
        "opened_at": timezone.now(),
    }
    secret_ballot, public_ballot = (
        saved(Ballot, secret=is_secret, round=number, state="open", **ballot_fields)
        for number, is_secret in enumerate((True, False), 1)
    )
    saved(SecretVote, ballot=secret_ballot, box_index=0, choice=["for"])
    archive = installation.back_up()
    code, output = installation.restore(archive, "--force")
    assert code == 0, output
    assert not SecretVote.objects.using(scratch.ALIAS).exists()
    restored_ballots = Ballot.objects.using(scratch.ALIAS).in_bulk()
    assert [restored_ballots[ballot.pk].state for ballot in (secret_ballot, public_ballot)] == [
        "void",
        "open",
    ]
    assert "à refaire" in restored_ballots[secret_ballot.pk].void_reason


def test_encrypted_archive_is_restored_only_with_its_private_key(installation):
    import pyrage

    right_key = pyrage.x25519.Identity.generate()
    wrong_key = pyrage.x25519.Identity.generate()
    keys = {"mine": right_key, "other": wrong_key}
    for name, key in keys.items():
        (installation.folder / name).write_text(f"# public key: {key.to_public()}\n{key}\n")
    before = installation.state()
    code, output = installation.manage("backup", BACKUP_PUBLIC_KEY=str(right_key.to_public()))
    assert code == 0, output
    (archive,) = installation.backups.iterdir()
    assert archive.name.endswith(".tar.age")
    assert archive.stat().st_mode & 0o077 == 0
    assert b"convention" not in archive.read_bytes()
    installation.damage()
    for arguments, expected_error in (
        ((), "--key"),
        (("--key", installation.folder / "other"), "une autre clé"),
        (("--key", installation.folder / "absent"), "n’est pas le fichier"),
    ):
        code, output = installation.restore(archive, "--force", *arguments)
        assert code != 0
        assert expected_error in output
    code, output = installation.restore(archive, "--force", "--key", installation.folder / "mine")
    assert code == 0, output
    assert installation.state() == before


def test_backup_fails_with_invalid_public_key(installation):
    code, output = installation.manage("backup", BACKUP_PUBLIC_KEY="age1nonsense")
    assert code != 0
    assert "BACKUP_PUBLIC_KEY" in output
    assert list(installation.backups.iterdir()) == []


def test_only_a_demonstration_restores_the_archive_of_a_demonstration(installation, settings):
    user = User(email="medecin@demo.invalid", is_active=False)
    user.save(using=scratch.ALIAS)
    EmailAddress(user=user, email=user.email, verified=True).save(using=scratch.ALIAS)
    archive = installation.back_up()  # The DEMO setting is off: the data alone tells.
    with pytest.raises(BackupError, match="celle de la démonstration"):
        check_archive(archive=archive)
    settings.DEMO = True
    check_archive(archive=archive)

    # A server's own backups are never marked, so the restored data is read too.
    unmarked = rebuild_archive(
        archive,
        installation.folder / "unmarked.tar",
        change=lambda manifest: setattr(manifest, "is_demonstration", False),
    )
    assert "viennent de la démonstration" in installation.restore(unmarked, "--force")[1]
