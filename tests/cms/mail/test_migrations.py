"""The conversions of stored e-mails."""

from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection

from cms.mail.models import Attachment

pytestmark = pytest.mark.django_db


def test_attachment_that_sqlite_holds_as_a_text_becomes_bytes():
    Attachment.objects.create(name="note.txt", content=b"\0\xff")
    Attachment.objects.create(name="rappel.ics", content=b"URL:lien")
    connection.cursor().execute("UPDATE outbox_attachment SET content = '' WHERE name = 'rappel.ics'")
    migration = import_module("cms.mail.migrations.0005_attachments_as_bytes")
    migration.store_attachments_as_bytes(apps, connection.schema_editor())
    contents = Attachment.objects.order_by("name").values_list("content", flat=True)
    assert [bytes(content) for content in contents] == [b"\0\xff", b""]
