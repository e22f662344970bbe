"""Tests of running, repeating and undoing a WordPress import. test_screens.py checks the old URLs."""

import sys
from datetime import date

import pytest
from django.core.files.storage import storages
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.log_actions import log
from wagtail.models import Page

from cms.backoffice.imports.redirect_import import _convert_to_csv
from cms.core.errors import BusinessRuleError
from cms.site.pages.images.image_serving import is_unrestricted_image
from cms.site.pages.layout.navigation import get_aria_current
from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import EventPage, NetworkSettings, NewsCategory, NewsPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from cms.site.wordpress import services
from cms.site.wordpress.importer import Importer
from cms.site.wordpress.models import ImportedItem
from tests import factories
from tests.images import make_png
from tests.wordpress_export import (
    SITE,
    UPLOADS,
    make_archive,
    make_attachment,
    make_export,
    make_item,
    make_menu_item,
    make_meta,
    make_site_files,
)

pytestmark = pytest.mark.slow


@pytest.fixture
def run(site, unbounded_reader, django_capture_on_commit_callbacks):
    """Return a function that imports the given files, or else the sample site."""

    def run(**files):
        user = factories.UserFactory(is_superuser=True)
        batch = services.create_import(**(files or make_site_files()), user=user)
        services.start_import(batch=batch, user=user)
        with django_capture_on_commit_callbacks(execute=True):
            services.run_import.call(batch.pk)
        batch.refresh_from_db()
        return batch

    return run


def export_only(*items):
    return {"export": make_export(items), "archive": None}


def count_records():
    return [model.objects.count() for model in (Page, Image, Document, Redirect, NewsCategory)]


def get_menu():
    """Return the label, the slug and the submenu of each entry, once the editor has checked them."""
    menu = MenuAndFooterSettings.objects.get().menu
    return [
        (
            entry["label"],
            entry["page"] and entry["page"].slug,
            [(link["label"], link["url"] or link["page"].slug) for link in entry["links"]],
        )
        for entry in (block.value for block in menu.stream_block.clean(menu))
    ]


def undo(batch):
    services.start_undo(batch=batch, user=batch.created_by)
    services.run_undo.call(batch.pk)


def test_import_creates_pages_and_files_and_reports_the_rest(run):
    batch = run()
    assert batch.counts[:6] == [
        "2 actualités",
        "3 pages",
        "1 événement",
        "4 brouillons",
        "1 image",
        "3 documents",
    ]
    news = NewsPage.objects.get(slug="sein")
    assert (news.title, news.published_on, news.category.name) == ("Sein & ovaire", date(2024, 3, 12), "Sein")
    assert news.image.description == "L’équipe"
    assert [block.block_type for block in news.body] == ["paragraph", "picture", "document", "table"]
    for page in NewsPage.objects.all():
        page.body.stream_block.clean(page.body)  # An editor can save it again.
    assert {page.slug for page in Page.objects.not_live()} == {"projet", "bureau", "protege", "fiches"}
    assert {document.title for document in get_unrestricted_documents()} == {
        "Référentiel sein",
        "le programme",
    }
    for reported in (
        "latest-posts",
        "contact-form-7",
        "Reste en brouillon",
        "une extension de WordPress",
        "faux.pdf",
        "perdu.pdf",
        "gravity_forms",
    ):
        assert reported in str(batch.notes)
    event = EventPage.objects.live().get()
    assert (f"{timezone.localtime(event.ends_at):%d/%m %H:%M}", event.place, event.address) == (
        "13/06 17:30",
        "Halle",
        "Albi",
    )
    assert event.organiser == "La Ligue"
    assert "Tarif\u00a0: 40" in event.body[0].value.source
    assert Redirect.objects.get(old_path="/evenement/congres").link == "/agenda/congres/"
    assert get_menu() == [
        (
            "Nous connaître",
            None,
            [("Histoire", "histoire"), ("Partenaire", "https://partenaire.invalid/"), ("Fiches", "fiches")],
        ),
        ("Blog", "actualites", []),
        ("Agenda", "agenda", []),
    ]
    assert [row["section"] for row in batch.notes[:: len(batch.notes) - 1]] == [
        "Pages à compléter",
        "Pour information",
    ]
    assert "/mentions-legales-2/" in str(batch.notes)
    assert not any(map(storages["private"].exists, batch.file_names))
    with pytest.raises(BusinessRuleError, match="a déjà été faite"):
        services.start_import(batch=batch, user=batch.created_by)


def test_second_import_duplicates_nothing_and_restores_nothing(run):
    run()
    NewsPage.objects.get(slug="journee").delete()
    before = count_records()
    ImportedItem.objects.filter(key="post:15").update(post_modified_at=None)
    batch = run()
    assert (batch.counts, count_records()) == ([], before)
    assert [note["subject"] for note in batch.notes if "depuis son import" in str(note)] == ["Réseau"]


def test_interrupted_import_is_finished_by_the_next(run, monkeypatch):
    item = make_item(1, "Journée", "/2024/03/journee/", "Texte")
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(Importer, "fill_page", lambda *args: sys.exit())
        run(**export_only(item))
    run(**export_only(item))
    assert NewsPage.objects.live().get(title="Journée").body


def test_undo_keeps_only_what_was_edited_and_what_it_needs(run):
    """The agenda, which the import published, always stays."""
    before = count_records()
    batch = run()
    NewsPage.objects.get(slug="sein").save_revision()
    undo(batch)
    assert [after - count for after, count in zip(count_records(), before, strict=True)] == [4, 1, 1, 2, 1]
    assert get_menu() == []


def test_menu_edited_since_is_neither_replaced_nor_undone_and_keeps_its_pages(run):
    items = [make_item(1, "Histoire", "/histoire/", "Texte", kind="page"), make_menu_item(2, page=1)]
    batch = run(**export_only(*items))
    menu = get_menu()
    log(MenuAndFooterSettings.objects.get(), "wagtail.edit")
    undo(batch)
    assert "a déjà son menu" in str(run(**export_only(*items)).notes)
    assert get_menu() == menu


def test_legal_notice_takes_the_place_of_the_prefilled_draft_until_the_undo(run):
    Page.objects.get(slug="mentions-legales").delete()
    create_legal_pages(Page.objects.get(slug="site"))
    batch = run(**export_only(make_item(1, "Mentions", "/mentions-legales/", "Éditeur.", kind="page")))
    page = NetworkSettings.load().legal_page.specific
    assert (page.url, page.live, "Éditeur." in str(page.body)) == ("/mentions-legales/", True, True)
    undo(batch)
    page = NetworkSettings.load().legal_page.specific
    assert (page.slug, page.live, "à compléter" in str(page.body)) == ("mentions-legales", False, True)


def test_picture_of_a_draft_is_private_until_the_page_is_published(run):
    draft = make_item(1, "Projet", "/?p=1", f'<img src="{UPLOADS}/a.png">', status="draft")
    items = [draft, make_attachment(2, "a.png"), make_attachment(3, "b.png")]
    run(export=make_export(items), archive=make_archive({"a.png": make_png(), "b.png": make_png()}))
    assert [is_unrestricted_image(image) for image in Image.objects.order_by("pk")] == [False, False]
    Page.objects.get(slug="projet").latest_revision.publish()
    assert [is_unrestricted_image(image) for image in Image.objects.order_by("pk")] == [True, False]


def test_page_restricted_since_its_import_is_reported(run):
    run(export=make_export([make_item(1, "Visio", "/visio/", "a")]), archive=None)
    batch = run(
        export=make_export([make_item(1, "Visio", "/visio/", "[restrict]a[/restrict]")]), archive=None
    )
    assert "Déjà en ligne" in str(batch.notes)


def test_error_on_one_post_is_reported_and_the_import_goes_on(run, monkeypatch):
    monkeypatch.setattr(Importer, "get_category", lambda *args: 1 / 0)
    batch = run()
    assert (batch.status, batch.counts[0]) == ("done", "3 pages")
    assert "erreur technique" in str(batch.notes)


def test_redirect_covers_wordpress_suffixes_but_never_reveals_a_draft(client, site):
    Redirect.add_redirect("/ancien", page := site.missions)
    assert client.get("/ancien/page/2/").url == client.get("/ancien/feed/").url == "/le-reseau/missions/"
    page.unpublish()
    assert client.get("/ancien/").status_code == 404


def test_redirect_never_wins_over_a_live_page_without_its_final_slash(client, site):
    page = site.missions
    Redirect.add_redirect("/le-reseau/missions", "https://ailleurs.invalid/")
    assert client.get("/le-reseau/missions").url == "/le-reseau/missions/"
    page.unpublish()
    assert client.get("/le-reseau/missions").url == "https://ailleurs.invalid/"


def test_menu_entry_of_the_home_page_is_current_only_there(rf):
    assert [get_aria_current("/", rf.get(path)) for path in ("/", "/agenda/")] == ["page", ""]


def test_redirect_typed_for_a_post_number_wins_over_the_home_page_only(client, site):
    Redirect.add_redirect("/?p=1241", site.missions)
    assert client.get("/?utm_source=lettre&p=1241").url == "/le-reseau/missions/"
    assert client.get("/?p=7").status_code == client.get("/le-reseau/?p=1241").status_code == 200


def test_redirect_import_accepts_a_path_as_destination(settings):
    settings.SITE_URL = "https://reseau.invalid"
    content = _convert_to_csv("redirections.csv", b"de;vers\n/blog/;/actualites/\n")
    assert content.split()[1] == b"https://reseau.invalid/blog/,https://reseau.invalid/actualites/"


def test_full_menu_keeps_the_news_and_repeats_nothing(run):
    items = [
        make_item(1, "Nouvelle", "/2024/03/nouvelle/", "Texte"),
        make_menu_item(2, "Page 10", url=f"{SITE}/"),
    ]
    for number in range(10, 20):
        items += [
            make_item(number, f"Page {number}", f"/page-{number}/", "Texte", kind="page"),
            make_menu_item(number + 10, page=number),
        ]
    run(export=make_export(items), archive=make_archive({}))
    assert [label for label, *_ in get_menu()] == [
        *(f"Page {number}" for number in range(10, 17)),
        "Actualités",
    ]


def test_menu_leaves_out_an_address_that_its_form_refuses(run):
    items = [
        make_item(1, "Missions", "/missions/", "Texte", kind="page"),
        make_menu_item(2, page=1),
        make_menu_item(3, "Intranet", url="http://intranet/"),
    ]
    batch = run(export=make_export(items), archive=make_archive({}))
    assert [label for label, *_ in get_menu()] == ["Missions"]
    assert "Intranet" in str(batch.notes)


def test_lost_featured_image_and_shortened_caption_are_to_be_completed(run):
    captioned = make_attachment(3, "a.png").replace("<![CDATA[]]></excerpt", f"{'Pharetra ' * 40}</excerpt")
    items = [
        make_item(1, "Légendé", "/legende/", "Texte", extra=make_meta("_thumbnail_id", 3)),
        make_item(2, "Sans image", "/sans-image/", "Texte", extra=make_meta("_thumbnail_id", 4)),
        captioned,
        make_attachment(4, "perdue.png"),
    ]
    batch = run(export=make_export(items), archive=make_archive({"a.png": make_png()}))
    assert NewsPage.objects.get(slug="legende").image_caption.endswith("Pharetra…")
    to_complete = str([row for row in batch.notes if row["section"] == "Pages à compléter"])
    assert "abrégé à 250" in to_complete
    assert to_complete.count("mise en avant est manquante") == 1
