"""Public links to files, and the indexing of files after an upgrade."""

from unittest.mock import Mock

import pytest

from cms.core.errors import BusinessRuleError
from cms.site.pages.files import services
from cms.site.pages.files.uses import rebuild_index
from cms.site.pages.models import FileUse, PublicLink
from tests.effects import record_effects
from tests.public_site import create_document, create_image, get_exposure, show_on_site

pytestmark = pytest.mark.django_db

Origin = PublicLink.Origin


@pytest.fixture
def pending_migrations(monkeypatch):
    """The migrations that are still to be applied, without reading them all from the disk."""
    pending = []
    monkeypatch.setattr(
        services, "MigrationExecutor", lambda connection: Mock(migration_plan=lambda nodes: pending)
    )
    return pending


def index_files(using="default", plan=("a migration",)):
    services.index_files_after_migrate(using=using, plan=plan)


def test_public_link_serves_a_file_without_listing_it_until_it_is_withdrawn():
    file = create_document()
    with record_effects() as effects:
        link = services.create_public_link(file=file, user=None)
        assert services.create_public_link(file=file, user=None) == link
        rebuild_index()
        assert get_exposure(file) == "unlisted"
        services.withdraw_public_link(link=link, user=None)
    assert get_exposure(file) == "private"
    assert effects.actions == [*["pages.create_public_link"] * 2, "pages.withdraw_public_link"]
    assert effects.emails == []


def test_file_of_a_restricted_collection_gets_no_public_link():
    with pytest.raises(BusinessRuleError, match="collection réservée"):
        services.create_public_link(file=create_document(reserved=True), user=None)


def test_first_indexing_withdraws_the_upgrades_links_of_the_documents_that_pages_show(
    site, pending_migrations
):
    shown, chosen, unused = (create_document() for _ in range(3))
    show_on_site(shown, chosen)
    FileUse.objects.all().delete()
    for document, source in ((shown, Origin.UPGRADE), (chosen, Origin.STAFF), (unused, Origin.UPGRADE)):
        PublicLink.objects.create(document=document, source=source)

    index_files()
    assert {link.file for link in PublicLink.objects.all()} == {chosen, unused}
    show_on_site(unused)
    index_files()
    assert {link.file for link in PublicLink.objects.all()} == {chosen, unused}


@pytest.mark.parametrize("create_file", [create_document, create_image])
def test_files_are_indexed_once_the_last_migration_of_the_main_database_is_applied(
    monkeypatch, pending_migrations, create_file
):
    monkeypatch.setattr(services, "rebuild_index", rebuild := Mock())
    index_files()
    create_file()
    index_files(using="other")
    index_files(plan=())
    pending_migrations.append("a later migration")
    index_files()
    rebuild.assert_not_called()
    pending_migrations.clear()
    index_files()
    rebuild.assert_called_once()
