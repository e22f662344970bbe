"""The steps of a WordPress import and of its undoing. test_import.py plays them on a whole site."""

from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.db.models import ProtectedError
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.log_actions import log
from wagtail.models import Collection, Page, ReferenceIndex

from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NetworkSettings, NewsCategory, NewsPage, StandardPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.wordpress import services
from cms.site.wordpress.importer import PRIVATE_COLLECTION_NAME
from cms.site.wordpress.models import MENU_KEY, ImportedItem, WordPressImport
from tests.effects import record_effects
from tests.factories import UserFactory
from tests.public_site import add_page, build_file_block, restrict_to_signed_in
from tests.shared_fixtures import shared_fixture
from tests.wordpress_export import SITE, make_archive, make_export, make_item

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("empty_storages", "unbounded_reader")]

Status = WordPressImport.Status


@shared_fixture
def user(site):
    return UserFactory(is_superuser=True)


def create_batch(status=Status.DONE, **fields):
    return WordPressImport.objects.create(status=status, **fields)


def list_statuses():
    return list(WordPressImport.objects.order_by("pk").values_list("status", flat=True))


def list_tasks():
    tasks = DBTaskResult.objects.filter(task_path__contains="wordpress")
    return [(task.task_path.rpartition(".")[2], *task.args_kwargs["args"]) for task in tasks]


def upload(user, *numbers):
    """Upload an export that has a page for each number."""
    items = [
        make_item(number, f"Page {number}", f"/page-{number}/", "Texte", kind="page") for number in numbers
    ]
    return services.create_import(export=make_export(items), archive=None, user=user)


def test_upload_stores_the_files_and_a_preview_but_no_page(user):
    next_pk = create_batch().pk + 1
    storages["private"].save(f"wordpress/{next_pk}.xml", ContentFile(b"left by a restored database"))
    batch = WordPressImport.objects.get(pk=upload(user, 1).pk)
    assert (batch.status, batch.created_by, batch.counts[0].split()) == (Status.READY, user, ["1", "page"])
    assert batch.site in SITE
    with storages["private"].open(batch.file_names[0]) as export:
        assert b"Page 1" in export.read()
    assert not Page.objects.filter(slug="page-1").exists()
    with pytest.raises(BusinessRuleError, match="fichier ZIP"):
        services.create_import(export=make_export([]), archive=ContentFile(b"texte"), user=user)


def test_accents_of_names_that_are_not_flagged_as_utf_8_are_corrected():
    content = make_archive({"programmXX.pdf": b"a", "├⌐.pdf": b"b"}).read().replace(b"XX", "é".encode())
    archive = services._open_archive(ContentFile(content))
    assert archive.namelist() == ["uploads/programmé.pdf", "uploads/├⌐.pdf"]
    assert archive.read("uploads/programmé.pdf") == b"a"


@pytest.mark.parametrize(
    ("service", "before", "after", "action", "task"),
    [
        (services.start_import, Status.READY, Status.RUNNING, "wordpress.import", "run_import"),
        (services.start_undo, Status.DONE, Status.UNDOING, "wordpress.undo", "run_undo"),
        (services.start_undo, Status.FAILED, Status.UNDOING, "wordpress.undo", "run_undo"),
    ],
)
def test_operation_is_logged_and_queued_one_at_a_time(user, service, before, after, action, task):
    batch, other = create_batch(before), create_batch(before)
    with record_effects() as effects:
        service(batch=batch, user=user)
    assert list_statuses() == [after, before]
    assert (effects.actions, effects.emails, list_tasks()) == ([action], [], [(task, batch.pk)])
    with pytest.raises(BusinessRuleError, match="déjà en cours"):
        service(batch=other, user=user)


def test_import_starts_once_and_needs_a_home_page_and_the_right_to_publish(user, monkeypatch):
    with pytest.raises(BusinessRuleError, match="déjà été faite"):
        services.start_import(batch=create_batch(Status.DONE), user=user)
    batch = create_batch(Status.READY)
    with pytest.raises(BusinessRuleError, match="droit de publier"):
        services.start_import(batch=batch, user=UserFactory())
    monkeypatch.setattr(services, "get_home_page", lambda: None)
    with pytest.raises(BusinessRuleError, match="page d’accueil"):
        services.start_import(batch=batch, user=user)


def test_import_skips_what_an_earlier_one_finished_for_the_same_site(site, user):
    earlier, elsewhere = create_batch(site=upload(user).site), create_batch(site="ailleurs.invalid")
    ImportedItem.objects.create(batch=earlier, key="post:1", record=site.missions, revision_id=1)
    ImportedItem.objects.create(batch=elsewhere, key="post:2", record=site.legal, revision_id=1)
    batch = upload(user, 1, 2)
    assert batch.counts[0].split() == ["1", "page"]
    services.start_import(batch=batch, user=user)

    with record_effects() as effects:
        services.run_import.call(batch.pk)

    batch.refresh_from_db()
    page = Page.objects.live().get(slug__startswith="page-")
    assert (batch.status, batch.counts[0].split(), page.title) == (Status.DONE, ["1", "page"], "Page 2")
    assert (effects.emails, list_tasks()) == ([], [("resize_images", [page.pk])])
    assert not any(map(storages["private"].exists, batch.file_names))


def test_page_that_an_interruption_left_empty_does_not_count_as_imported():
    items = [
        ImportedItem(key="post:1", revision_id=1),
        ImportedItem(key="post:2"),
        ImportedItem(key="file:a"),
    ]
    assert list(services._get_imported_keys(items)) == ["post:1", "file:a"]


def test_report_groups_what_to_complete_by_page_and_the_rest_by_message():
    to_complete, other = services.Section.TO_COMPLETE, list(services.Section)[-1]
    notes = [(other, "post:1", "Un", "Lu"), (other, "post:2", "Deux", "Lu")]
    notes += [(to_complete, "post:1", "Un", message) for message in ("Image", "Lien")]
    first, second = {"subject": "Un", "page_id": 7}, {"subject": "Deux", "page_id": None}
    assert services._group_notes(notes, {"post:1": 7}) == [
        first | {"section": to_complete, "messages": ["Image", "Lien"]},
        {"section": other, "total": "Lu", "subjects": [first, second]},
    ]
    assert services._group_notes(notes)[0]["page_id"] is None


@pytest.mark.parametrize(
    ("task", "status", "step"),
    [(services.run_import, Status.RUNNING, "_import"), (services.run_undo, Status.UNDOING, "_undo")],
)
def test_task_runs_only_its_own_started_batch_and_an_error_interrupts_it(monkeypatch, task, status, step):
    monkeypatch.setattr(services, step, Mock(side_effect=OSError))
    idle, _, started = create_batch(), create_batch(status), create_batch(status)
    task.call(idle.pk)
    with pytest.raises(OSError):  # noqa: PT011
        task.call(started.pk)
    assert list_statuses() == [Status.DONE, status, Status.FAILED]


def test_lost_task_interrupts_an_unfinished_import_unless_it_is_resumed():
    resumed, lost, finished = (
        create_batch(status) for status in (Status.RUNNING, Status.RUNNING, Status.DONE)
    )
    for batch in (resumed, lost, finished):
        services.handle_recovery(SimpleNamespace(resumed=batch == resumed), batch.pk)
    assert list_statuses() == [Status.RUNNING, Status.FAILED, Status.DONE]


def test_images_are_resized_five_pages_at_a_time(site, monkeypatch):
    monkeypatch.setattr(services, "create_renditions", resize := Mock())
    with record_effects():
        services.resize_images.call([site.about.pk, 901, 902, 903, 904, site.legal.pk])
    resize.assert_called_once_with(site.about)
    assert list_tasks() == [("resize_images", [site.legal.pk])]


def test_uploads_are_kept_only_for_a_recent_preview_or_a_running_import():
    old_preview, running, done = (
        create_batch(status) for status in (Status.READY, Status.RUNNING, Status.DONE)
    )
    WordPressImport.objects.update(created_at=timezone.now() - timedelta(days=8))
    preview = create_batch(Status.READY)
    for batch in (old_preview, running, done, preview):
        storages["private"].save(batch.file_names[0], ContentFile(b"<rss/>"))
    services.delete_unused_files()
    assert set(WordPressImport.objects.all()) == {running, done, preview}
    assert set(storages["private"].listdir("wordpress")[1]) == {f"{running.pk}.xml", f"{preview.pk}.xml"}


def test_private_picture_becomes_public_with_an_unrestricted_page_that_shows_it(site):
    root = Collection.get_first_root_node()
    private, other = root.add_child(name=PRIVATE_COLLECTION_NAME), root.add_child(name="Équipe")
    shown, unused, elsewhere = Image.objects.bulk_create(
        Image(pk=pk, title="a", file="a.png", width=1, height=1, collection=collection)
        for pk, collection in ((900, private), (site.legal.pk, private), (901, other))
    )
    link = ("paragraph", f'<a linktype="page" id="{unused.pk}">ici</a>')
    site.about.body = [build_file_block(shown), build_file_block(elsewhere), link]

    def release():
        services.release_images(site.about)
        return [Image.objects.get(pk=image.pk).collection for image in (shown, unused, elsewhere)]

    restriction = restrict_to_signed_in(site.about)
    assert release() == [private, private, other]
    restriction.delete()
    assert release() == [root, private, other]


# Undoing.


@shared_fixture
def imported(site):
    """What one import created: a section and its page, a redirect to that page, a document and a category."""
    batch = create_batch(Status.UNDOING)
    document = Document.objects.create(title="Guide", file="documents/guide.pdf")
    category = NewsCategory.objects.create(name="Sein", slug="sein")
    section = add_page(site.home, StandardPage(title="Rubrique", slug="rubrique"))
    page = add_page(
        section, StandardPage(title="Histoire", slug="histoire", body=[build_file_block(document)])
    )
    ReferenceIndex.create_or_update_for_object(page)
    redirect = Redirect.objects.create(old_path="/ancien", redirect_page=page)
    records = {"file": document, "category": category, "section": section, "page": page, "redirect": redirect}
    for key, record in records.items():
        revision_id = record.save_revision().pk if isinstance(record, Page) else None
        ImportedItem.objects.create(batch=batch, key=f"{key}:", record=record, revision_id=revision_id)
    return SimpleNamespace(batch=batch, **records)


def undo(batch):
    """Undo an import, and return the kinds of the items that are kept."""
    services.run_undo.call(batch.pk)
    batch.refresh_from_db()
    return {item.key.rstrip(":") for item in batch.items.all()}


def link_to(page):
    return [("paragraph", f'<a linktype="page" id="{page.pk}">ici</a>')]


def test_undo_deletes_everything_that_nobody_has_touched(site, imported):
    other = create_batch()
    add_page(site.news, NewsPage(title="Sans catégorie"))
    log(imported.file, "wagtail.create")
    outside = Redirect.objects.create(old_path="/flux", redirect_link="https://ailleurs.invalid/")
    ImportedItem.objects.create(batch=imported.batch, key="redirect:/flux", record=outside)
    with record_effects() as effects:
        assert undo(imported.batch) == set()
    batch = imported.batch
    assert (batch.status, batch.notes, batch.counts[0].split()[0]) == (Status.UNDONE, [], "6")
    assert (batch.steps_total, WordPressImport.objects.get(pk=other.pk).steps_total) == (0, 0)
    assert not any(model.objects.exists() for model in (Document, Redirect))
    assert not NewsCategory.objects.filter(slug="sein").exists()
    assert not Page.objects.filter(slug="rubrique").exists()
    assert effects.emails == []


def test_undo_shows_its_progress(imported, monkeypatch):
    steps = []

    def keep(*args):
        steps.extend(WordPressImport.objects.values_list("steps_done", "steps_total"))
        return "Conservé."

    monkeypatch.setattr(services, "_delete_unless_needed", keep)
    undo(imported.batch)
    assert steps == [(done, 5) for done in range(5)]


def test_undo_keeps_an_edited_page_with_what_it_needs_and_says_why(imported):
    imported.page.save_revision()
    assert undo(imported.batch) == {"page", "section", "redirect", "file"}
    assert imported.batch.counts[0].split()[0] == "1"
    notes = [
        (note["subject"], note["page_id"], note["messages"][0].split()[-1]) for note in imported.batch.notes
    ]
    assert notes == [
        ("Histoire", imported.page.pk, "l’import."),
        ("Rubrique", imported.section.pk, "pages."),
        ("Guide", None, "l’utilise."),
    ]


@pytest.mark.parametrize("version", ["live", "draft", "scheduled"])
def test_undo_keeps_a_page_to_which_another_leads(site, imported, version):
    site.legal.body = link_to(imported.page)
    if version == "live":
        ReferenceIndex.create_or_update_for_object(site.legal)
    elif version == "draft":
        site.legal.save_revision()
    else:
        site.legal.save_revision(approved_go_live_at=timezone.now() + timedelta(days=1))
        site.legal.body = []
        site.legal.save_revision()
    assert undo(imported.batch) == {"page", "section", "redirect", "file"}


def test_undo_ignores_the_links_of_an_old_revision(site, imported):
    site.legal.body = link_to(imported.page)
    site.legal.save_revision()
    site.legal.body = []
    site.legal.save_revision()
    assert undo(imported.batch) == set()


@pytest.mark.parametrize("is_draft", [False, True])
def test_undo_keeps_a_category_in_use_and_an_edited_file(site, imported, is_draft):
    log(imported.file, "wagtail.edit")
    news = add_page(site.news, NewsPage(title="Nouvelle"))
    if is_draft:
        news.category = imported.category
        news.save_revision()
    else:
        NewsPage.objects.update(category=imported.category)
    assert undo(imported.batch) == {"category", "file"}


def test_undo_keeps_a_file_of_a_draft_and_a_record_that_another_protects(site, imported, monkeypatch):
    monkeypatch.setattr(NewsCategory, "delete", Mock(side_effect=ProtectedError("", set())))
    site.legal.body = [build_file_block(imported.file)]
    site.legal.save_revision()
    assert undo(imported.batch) == {"category", "file"}


@pytest.mark.parametrize("is_edited", [False, True])
def test_undo_empties_the_imported_menu_unless_it_was_edited_since(imported, is_edited):
    entries = [{"type": "entry", "value": {"label": "Rubrique", "page": imported.section.pk, "links": []}}]
    menu = MenuAndFooterSettings.objects.create(network=NetworkSettings.load(), menu=entries)
    ImportedItem.objects.create(batch=imported.batch, key=MENU_KEY, record=menu)
    log(menu, "wagtail.edit", timestamp=timezone.now() - timedelta(days=0 if is_edited else 1))
    assert undo(imported.batch) == ({"section"} if is_edited else set())
    assert len(MenuAndFooterSettings.objects.get().menu) == int(is_edited)


@pytest.mark.parametrize("was_imported", [False, True])
def test_undo_brings_the_prefilled_legal_notice_back_if_it_deletes_the_imported_one(
    site, monkeypatch, was_imported
):
    monkeypatch.setattr(services, "create_legal_pages", create_legal_pages := Mock())
    batch = create_batch(Status.UNDOING)
    if was_imported:
        ImportedItem.objects.create(
            batch=batch, key="post:1", record=site.legal, revision_id=site.legal.save_revision().pk
        )
    undo(batch)
    assert create_legal_pages.called == was_imported
