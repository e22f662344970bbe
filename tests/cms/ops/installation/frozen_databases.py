"""The database of each release, with the invented data of the permission tests."""

import json
import lzma
from pathlib import Path

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.core.management import call_command
from django.db import connection, transaction
from django.test import Client
from django.urls import reverse
from wagtail.admin.viewsets import viewsets
from wagtail.models import Page, Site

from association.people.models import User
from cms.backoffice.module_settings import set_enabled_modules
from cms.backoffice.viewsets import RecordViewSet
from cms.core.modules import Module
from cms.documents.kinds import issued_kinds
from cms.documents.models import IssuedDocument
from cms.mail.models import Message
from cms.ops.backup import safety_copy
from cms.ops.backup.services import check_archive, list_archives
from cms.requests.sending import send_due_emails
from tests.cms.ops.installation import contents, frozen_segments, sql_dumps
from tests.cms.ops.installation.releases import RELEASED_DIR

ISSUED_FILE_COLUMNS = {
    "billing_billingdocument": "file",
    "charter_fundingcharter": "document",
    "finance_invoicefile": "file",
    "governance_replacedminutes": "file",
    "groups_groupmeeting": "minutes",
    "observatory_edition": "file",
    "registration_certificate": "file",
}


def get_path(version: str) -> Path:
    return RELEASED_DIR / f"{version}-{connection.vendor}.sql.xz"


def freeze(version: str) -> None:
    from tests.project.sample_data import site as site_data

    for command in ("create_tables", "createcachetable", "sync_roles", "load_reference"):
        call_command(command, verbosity=0)
    set_enabled_modules(enabled=set(Module))
    with transaction.atomic():
        site_data.populate()
    get_path(version).write_bytes(lzma.compress(sql_dumps.dump().encode()))


def check_upgrade(version: str, report_path: str, *labels: str) -> None:
    """Load a frozen database and upgrade it, report its schema and some rows, then open its pages."""
    sql_dumps.load(lzma.decompress(get_path(version).read_bytes()).decode())
    if version == frozen_segments.VERSION:
        frozen_segments.load()
    former_files = list_issued_files()
    call_command("prepare")
    check_issued_documents(former_files)
    check_requests_send_nothing()
    (copy,) = list_archives(safety_copy.get_folder())
    check_archive(archive=copy)
    for model in apps.get_models():
        if model._meta.can_migrate(connection):
            list(model._base_manager.all())
    assert [row for row in ContentType.objects.all() if row.model_class() is None] == []
    rows = frozen_segments.remove_added_values(contents.list_rows(labels))
    report = {"definitions": contents.list_definitions(), "rows": rows}
    Path(report_path).write_text(json.dumps(report))
    if version == frozen_segments.VERSION:
        frozen_segments.check_conversion()
    check_pages()


def list_issued_files() -> set[str]:
    """Return the names of the files that the tables of a former release kept of what it issued."""
    names = set()
    with connection.cursor() as cursor:
        for table in ISSUED_FILE_COLUMNS.keys() & connection.introspection.table_names():
            cursor.execute(f"SELECT * FROM {table}")
            columns = [column[0] for column in cursor.description]
            rows = [dict(zip(columns, row, strict=True)) for row in cursor.fetchall()]
            names |= {row.get(ISSUED_FILE_COLUMNS[table]) for row in rows}
    return names - {None, ""}


def check_issued_documents(former_files: set[str]) -> None:
    """Check that every former file is still that of its record, and that the missing ones were stored."""
    assert former_files
    documents = IssuedDocument.objects.all()
    assert former_files <= {document.file.name for document in documents}
    assert all(document.record and document.label for document in documents)
    for kind in issued_kinds.values():
        if kind.find_records:
            assert not kind.find_records().exclude(issued_documents__kind=kind.code), kind.code


def check_requests_send_nothing() -> None:
    count = Message.objects.count()
    send_due_emails()
    assert Message.objects.count() == count


def check_pages() -> None:
    client = Client(headers={"host": "localhost"})
    client.force_login(User.objects.create_superuser(email="upgrade@exemple.invalid"))
    pages = Page.objects.in_site(Site.objects.get(is_default_site=True)).live().public()
    paths = [page.get_url_parts()[2] for page in pages]
    paths += map(reverse, ["wagtailadmin_home", "wagtailadmin_reports:site_history", "trash:index"])
    paths += [
        reverse(viewset.get_url_name("index"))
        for viewset in viewsets.viewsets
        if isinstance(viewset, RecordViewSet)
    ]
    assert len(paths) > 50
    statuses = {path: client.get(path, follow=True).status_code for path in paths}
    assert set(statuses.values()) == {200}, {path: code for path, code in statuses.items() if code != 200}
