"""The services that create and withdraw public links, and that index the files of an upgraded site."""

from collections.abc import Sequence
from typing import Any

from django.contrib.auth.models import AbstractUser
from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.db.migrations.executor import MigrationExecutor
from wagtail.documents.models import Document
from wagtail.images.models import Image

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.site.pages.files.access import get_listed_files
from cms.site.pages.files.references import File, get_file_key
from cms.site.pages.files.uses import document_uses_changed, rebuild_index
from cms.site.pages.models import FileUse, PublicLink


def check_can_be_public(file: File) -> None:
    """Raise BusinessRuleError if the collection of a file is restricted."""
    if file.collection.get_view_restrictions().exists():
        raise BusinessRuleError(
            "Ce fichier est dans une collection réservée : placez-le d’abord dans la collection « Public »."
        )


@transaction.atomic
def create_public_link(*, file: File, user: AbstractUser | None) -> PublicLink:
    """Let anybody who has the URL of a file read it. If it already has a link, that link is confirmed.

    Raises:
        BusinessRuleError: The collection of the file is restricted.
    """
    check_can_be_public(file)
    lookup: dict[str, Any] = {get_file_key(file).kind: file}
    link, _ = PublicLink.objects.update_or_create(**lookup, defaults={"source": PublicLink.Origin.STAFF})
    audit.record(link, "pages.create_public_link", user=user)
    return link


@transaction.atomic
def withdraw_public_link(*, link: PublicLink, user: AbstractUser | None) -> None:
    """Delete a public link. Its file stays public only if something else that is public uses it."""
    audit.record(link, "pages.withdraw_public_link", user=user)
    link.delete()


def index_files_after_migrate(using: str, plan: Sequence[object] = (), **kwargs: object) -> None:
    """Index the uses of files once the last migration is applied: a migration cannot read blocks.

    The migration that created the index gave a public link to every document that was public. The first
    indexing takes it back from those that the site shows, so that they follow their pages from then on.
    """
    if using != DEFAULT_DB_ALIAS or not plan:
        return
    executor = MigrationExecutor(connection)
    if executor.migration_plan(executor.loader.graph.leaf_nodes()):
        return
    if not (Document.objects.exists() or Image.objects.exists()):
        return
    with transaction.atomic():
        is_first_indexing = not FileUse.objects.exclude(record_id=None).exists()
        rebuild_index()
        if is_first_indexing:
            links = PublicLink.objects.filter(source=PublicLink.Origin.UPGRADE)
            links.filter(document__in=get_listed_files(Document)).delete()
            document_uses_changed.send(FileUse, document_ids=links.values_list("document", flat=True))
