"""Copying a record to the trash, restoring it and purging it."""

from datetime import timedelta
from unittest.mock import Mock

import pytest
from django.db.models.signals import post_save
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.models import ModelLogEntry, Page, PageLogEntry, ReferenceIndex

from association.people.models import Affiliation
from cms.backoffice.models import DeletedFile, DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash import services
from cms.core.errors import BusinessRuleError
from cms.imports.models import ImportBatch, ImportEffect, ImportRow
from cms.site.pages.models import NewsCategory, NewsPage, StandardPage
from knowledge.models import Resource
from tests.effects import record_effects
from tests.factories import UserFactory, create_affiliation
from tests.public_site import add_page, build_file_block, create_document
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def administrator():
    return UserFactory(is_superuser=True)


def trash(record, user=None):
    item = services.copy_to_trash(record=record, user=user)
    type(record).objects.get(pk=record.pk).delete()
    return item


def restore(item, user=None):
    restored = services.restore(record=item, user=user)
    return type(restored).objects.get(pk=restored.pk)


def create_redirect(path="/ancien", **fields):
    return Redirect.objects.create(old_path=path, **fields)


def test_page_returns_to_its_place_with_its_descendants_and_its_redirects(site, administrator):
    revision = site.missions.latest_revision_id
    create_redirect(redirect_page=site.missions)
    tree = list(Page.objects.values_list("pk", "path", "url_path", "live", "numchild"))
    item = trash(site.about, administrator)
    assert (item.title, item.deleted_by) == ("Le réseau", administrator)

    with record_effects() as effects:
        restore(item, administrator)

    assert list(Page.objects.values_list("pk", "path", "url_path", "live", "numchild")) == tree
    assert StandardPage.objects.get(pk=site.missions.pk).latest_revision_id == revision
    assert Redirect.objects.get().redirect_page_id == site.missions.pk
    assert PageLogEntry.objects.get(action="backoffice.restore").user == administrator
    assert effects.emails == []
    with pytest.raises(BusinessRuleError, match="plus dans la corbeille"):
        restore(item, administrator)


def test_page_whose_slug_and_place_are_taken_gets_others(site, administrator):
    item = trash(site.legal)
    newer = add_page(site.home, StandardPage(title="Autre", slug="mentions-legales"))
    page = restore(item, administrator)
    assert (page.slug, page.get_prev_sibling().pk) == ("mentions-legales-2", newer.pk)


def test_news_is_restored_only_after_its_list(site, administrator):
    news = trash(add_page(site.news, NewsPage(title="Une nouvelle", slug="nouvelle")))
    index = trash(site.news)
    with pytest.raises(BusinessRuleError, match="sa page parente"):
        restore(news, administrator)
    restore(index, administrator)
    assert restore(news, administrator).get_parent().pk == site.news.pk


def test_page_restored_under_another_parent_is_a_draft(site, administrator):
    """Its section may have been restricted to members."""
    item = trash(site.missions)
    Page.objects.get(pk=site.about.pk).delete()
    page = restore(item, administrator)
    assert (page.get_parent().pk, page.live) == (site.home.pk, False)


@pytest.mark.parametrize(
    ("role", "may_publish"), [(Role.COMMUNICATION_OFFICER, False), (Role.NETWORK_ADMINISTRATOR, True)]
)
def test_page_stays_live_and_scheduled_only_if_the_user_may_publish(
    site, create_staff_user, role, may_publish
):
    site.legal.save_revision(approved_go_live_at=timezone.now() + timedelta(days=3))
    page = restore(trash(site.legal), create_staff_user(role))
    assert (page.live, bool(page.scheduled_revision)) == (may_publish, may_publish)


def test_alias_of_a_deleted_page_is_restored_as_a_draft(site, administrator):
    """The deleted page defined its view restrictions."""
    item = trash(site.legal.create_alias(parent=site.home, update_slug="copie"))
    site.legal.delete()
    page = restore(item, administrator)
    assert (page.live, page.alias_of) == (False, None)


def test_only_a_draft_becomes_an_alias_again(site):
    Page.objects.filter(pk=site.legal.pk).update(live=False)
    pairs = [[page.pk, site.about.pk] for page in (site.legal, site.missions)]
    services.restore_nulled_foreign_keys([["wagtailcore.page", "alias_of_id", pairs]])
    assert [page.pk for page in Page.objects.exclude(alias_of=None)] == [site.legal.pk]


def test_references_come_back_unless_they_were_set_again(site):
    category, other = (NewsCategory.objects.create(name=name, slug=name) for name in "ab")
    _kept, changed, _unrelated = (
        add_page(site.news, NewsPage(title=f"N{rank}", category=value))
        for rank, value in enumerate([category, category, None])
    )
    item = trash(category)
    NewsPage.objects.filter(pk=changed.pk).update(category=other)
    services.restore_nulled_foreign_keys([["pages.newspage", "removed_id", [[changed.pk, 1]]]])
    restore(item)
    assert [page.category for page in NewsPage.objects.order_by("pk")] == [category, other, None]


def test_document_comes_back_with_its_file_its_description_and_its_uses(site, administrator):
    document = create_document(content=b"%PDF plan")
    Resource.objects.create(document=document, publisher="Le réseau")
    page = add_page(site.home, StandardPage(title="Plan", body=[build_file_block(document)]))
    ReferenceIndex.create_or_update_for_object(page)
    with record_effects():
        item = trash(document)
    assert not document.file.storage.exists(document.file.name)
    ReferenceIndex.objects.all().delete()

    restored = restore(item, administrator)

    with restored.file.open("rb") as file:
        assert (file.name.endswith(document.filename), file.read()) == (True, b"%PDF plan")
    assert Resource.objects.get(document=restored).publisher == "Le réseau"
    assert ReferenceIndex.get_references_to(restored).filter(object_id=page.pk).exists()
    assert not DeletedFile.objects.exists()


def test_document_is_restored_only_by_who_may_use_its_collection():
    document = create_document()
    document.file.storage.delete(document.file.name)  # A lost file does not prevent the deletion.
    item = trash(document)
    with pytest.raises(BusinessRuleError, match="sa collection"):
        restore(item, UserFactory())
    assert not Document.objects.exists()
    assert restore(item) == document


def test_restored_record_is_saved_as_usual_and_logged(administrator):
    trash(create_redirect("/autre"))
    item = trash(create_redirect())
    post_save.connect(receiver := Mock(), Redirect)
    restore(item, administrator)
    post_save.disconnect(receiver, Redirect)
    assert [call.kwargs["raw"] for call in receiver.call_args_list] == [True, False]
    assert ModelLogEntry.objects.get(action="backoffice.restore").user == administrator
    assert [item.title for item in DeletedRecord.objects.all()] == ["/autre"]


def test_record_whose_required_parent_is_gone_stays_in_the_trash():
    affiliation = create_affiliation()
    item = trash(affiliation)
    affiliation.organisation.delete()
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        restore(item)
    assert list(DeletedRecord.objects.all()) == [item]


def test_row_that_depends_on_a_row_that_cannot_be_restored_is_left_out():
    batch = ImportBatch(pk=1, created_by_id=900)
    kept, orphan = ImportRow(pk=1, batch=batch), ImportRow(pk=2, batch_id=900)
    assert services.filter_restorable([ImportEffect(pk=1, row=orphan), orphan, kept, batch]) == [kept, batch]
    assert batch.created_by_id is None


def test_rows_are_not_inserted_without_the_main_one_or_over_a_newer_one():
    affiliation = create_affiliation()
    item = services.copy_to_trash(record=affiliation, user=None)
    with pytest.raises(BusinessRuleError, match="utilise maintenant"):
        services.reinsert_rows(item.rows, ("people.affiliation", item.object_id))
    Affiliation.objects.all().delete()
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        services.reinsert_rows(item.rows, ("people.affiliation", "0"))


def test_model_can_refuse_to_be_restored(monkeypatch):
    monkeypatch.setattr(Redirect, "get_restore_error", lambda record: "Trop tard.", raising=False)
    with pytest.raises(BusinessRuleError, match="Trop tard"):
        restore(trash(create_redirect()))
    assert not Redirect.objects.exists()


def test_permanent_deletion_is_logged(administrator):
    item, other = trash(create_redirect()), trash(create_redirect("/autre"))
    with record_effects() as effects:
        services.delete_permanently(record=item, user=administrator)
    assert list(DeletedRecord.objects.all()) == [other]
    assert (effects.actions, effects.emails) == (["backoffice.forget"], [])


def test_items_and_their_files_are_purged_after_thirty_days():
    old, recent = trash(create_document()), trash(create_redirect())
    copy = DeletedFile.objects.get().file
    for item, days in ((old, 31), (recent, 29)):
        DeletedRecord.objects.filter(pk=item.pk).update(deleted_at=timezone.now() - timedelta(days=days))
    with record_effects():
        assert services.purge_expired_trash() == 1
    assert list(DeletedRecord.objects.all()) == [recent]
    assert not copy.storage.exists(copy.name)
    assert services.purge_expired_trash(timezone.now() + timedelta(days=2)) == 1
