"""The archive that the `backup` command of each release made of a small site.

The one named "between" was made at commit 6e0e478fe, where some migrations of 1.1.0 are applied.
"""

import lzma
from pathlib import Path

from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.core.management import call_command
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.test import Client
from wagtail.documents import get_document_model
from wagtail.models import Site

from association.membership.models import Membership
from association.people.models import User
from cms.mail.models import Attachment
from cms.mail.services import AttachmentFile, queue_raw_email
from cms.ops.backup.services import back_up, restore
from cms.site.pages.models import StandardPage
from tests.cms.ops.installation.releases import RELEASED_DIR

PASSWORD = "quatre chevaux traversent la Loire"


def freeze(version: str) -> None:
    from tests import factories

    call_command("prepare")
    User.objects.create_superuser(email="direction@reseau.example", password=PASSWORD)
    get_document_model().objects.create(title="Guide", file=ContentFile(b"%PDF-1.7 guide", "guide.pdf"))
    storages["default"].save("temoin/public.txt", ContentFile(b"public"))
    storages["private"].save("temoin/prive.txt", ContentFile(b"private"))
    body = [("paragraph", "<p>Un texte témoin.</p>")]
    page = StandardPage(title="Page témoin", slug="page-temoin", body=body)
    Site.objects.get(is_default_site=True).root_page.add_child(instance=page)
    page.save_revision().publish()
    factories.create_member(factories.OrganisationFactory(display_name="Clinique des Pins"))
    for kind, name in [("membership.proposal_answer", "note.txt"), ("people.confirm_address", "rappel.ics")]:
        attachments = [AttachmentFile(name, "text/plain", b"attached")]
        queue_raw_email(kind=kind, to="eva@chu.example", subject=name, text="Texte", attachments=attachments)
    archive = back_up(to=settings.DATA_DIR / "frozen").path
    (RELEASED_DIR / f"{version}-{connection.vendor}.tar.xz").write_bytes(lzma.compress(archive.read_bytes()))


def unpack(name: str) -> Path:
    path = settings.DATA_DIR / f"{name}.tar"
    path.write_bytes(lzma.decompress((RELEASED_DIR / f"{name}.tar.xz").read_bytes()))
    return path


def check_files() -> None:
    assert Path(storages["default"].path("temoin/public.txt")).read_bytes() == b"public"
    assert Path(storages["private"].path("temoin/prive.txt")).read_bytes() == b"private"


def check_opening(*names: str) -> None:
    """Restore each archive as it is, and check that exactly the missing migrations would follow."""
    for name in names:
        restore(archive=unpack(name), force=True)
        check_files()
        assert list(User.objects.values_list("email", flat=True)) == ["direction@reseau.example"]
        executor = MigrationExecutor(connection)
        loader = executor.loader
        loader.check_consistent_history(connection)
        plan = executor.migration_plan(loader.graph.leaf_nodes())
        former = loader.disk_migrations.keys() - loader.replacements.keys()
        missing = former - loader.applied_migrations.keys()
        assert {(migration.app_label, migration.name) for migration, _ in plan} == missing, name


def check_restore(name: str) -> None:
    """Restore an archive with the command, which upgrades it, and find all that the site held."""
    call_command("restore", unpack(name))
    check_files()
    user = User.objects.get(email="direction@reseau.example")
    assert user.check_password(PASSWORD)
    assert get_document_model().objects.get(title="Guide").file.read() == b"%PDF-1.7 guide"
    assert Membership.objects.get().organisation.display_name == "Clinique des Pins"
    attachments = {row.name: (bytes(row.content), row.message.state) for row in Attachment.objects.all()}
    assert attachments == {"note.txt": (b"attached", "uncertain"), "rappel.ics": (b"", "cancelled")}
    client = Client(headers={"host": "localhost"})
    assert "Un texte témoin." in client.get("/page-temoin/").text
    client.force_login(user)
    assert client.get("/admin/", follow=True).status_code == 200
