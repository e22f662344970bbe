"""A document or an image is public only while something public uses it."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.contrib.auth.models import AnonymousUser
from django.core.management import call_command
from django.db import connection
from django.test import Client, RequestFactory
from django.urls import reverse
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from association.groups.models import Action
from association.membership.models import FoundingText
from cms.backoffice.models import DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash import services as trash
from cms.core.dated import today
from cms.site.editorial.models import CrisisItem, CrisisPage
from cms.site.pages.files import services
from cms.site.pages.files.access import can_read_file
from cms.site.pages.files.references import find_files, get_file_key
from cms.site.pages.files.signed_urls import sign_file_urls
from cms.site.pages.files.uses import rebuild_index
from cms.site.pages.models import AlertBanner, Appearance, FileUse, PublicLink, StandardPage
from cms.site.search.models import SearchEntry
from knowledge.models import LibraryPage, Resource
from tests import factories
from tests.factories import UserFactory
from tests.knowledge import factories as knowledge_factories
from tests.public_site import (
    add_page,
    build_file_block,
    create_document,
    create_image,
    get_exposure,
    publish,
    restrict_to_signed_in,
    show_on_site,
)
from training.charter.models import CharterText

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


def can_read(file, user=None, url="/"):
    request = RequestFactory().get(url)
    request.user = user or AnonymousUser()
    request.session = {}
    return can_read_file(request, file)


def test_files_follow_the_live_revision_of_their_page(site):
    old = create_document()
    new = create_image()
    page = add_page(site.home, StandardPage(title="Annonce", live=False, body=[build_file_block(old)]))
    assert get_exposure(old) == "private"
    page.save_revision().publish()
    page.refresh_from_db()
    page.body = []
    page.share_image = new
    draft = page.save_revision()
    page.save(update_fields=["locked"])
    assert [get_exposure(old), get_exposure(new)] == ["listed", "private"]
    draft.publish()
    assert [get_exposure(old), get_exposure(new)] == ["private", "listed"]


@pytest.mark.parametrize("is_live", [True, False])
def test_file_of_scheduled_page_is_public_from_publication_to_expiry(site, is_live):
    file = create_document()
    page = (publish if is_live else add_page)(site.home, StandardPage(title="Annonce", live=False))
    page.refresh_from_db()
    page.body = [build_file_block(file)]
    page.go_live_at = timezone.now() + DAY
    page.expire_at = timezone.now() + 3 * DAY
    page.save_revision().publish()
    assert get_exposure(file) == "private"
    for days, expected in ((2, "listed"), (4, "private")):
        with time_machine.travel(timezone.now() + days * DAY):
            call_command("publish_scheduled")
            assert get_exposure(file) == expected


def test_file_is_public_until_its_last_page_is_trashed_and_comes_back_with_it(site):
    file = create_document()
    user = UserFactory(is_superuser=True)
    page = show_on_site(file)
    show_on_site(file).unpublish()
    assert get_exposure(file) == "listed"
    for record in (page, file):
        trash.copy_to_trash(record=record, user=user)
        type(record).objects.get(pk=record.pk).delete()
        assert get_exposure(file) == "private"
        trash.restore(record=DeletedRecord.objects.get(), user=user)
        assert get_exposure(file) == "listed"


def test_private_file_is_read_by_staff_and_by_the_readers_of_its_live_page(site, create_staff_user):
    file = create_document()
    reader = UserFactory()
    page = publish(site.about, StandardPage(title="Annonce", body=[build_file_block(file)]))
    restrict_to_signed_in(site.about)
    assert get_exposure(file) == "private"
    assert not can_read(file)
    assert can_read(file, reader)
    page.unpublish()
    assert not can_read(file, reader)
    assert can_read(file, create_staff_user(Role.COMMUNICATION_OFFICER))


def test_files_are_found_in_pasted_urls_tables_and_child_objects(settings):
    file = create_document(name="résumé.pdf")
    image = create_image("Été")
    cells = f'<table><tr><td><a href="{image.get_rendition("width-10").url}">Voir</a></td></tr></table>'
    button = {"label": "Lire", "url": f"{settings.SITE_URL}{file.url}#page=2"}
    page = StandardPage(body=[("button", button), ("table", {"cells": cells})])
    assert find_files(page) == {get_file_key(file), get_file_key(image)}
    assert find_files(CrisisPage(items=[CrisisItem(document=file)])) == {get_file_key(file)}
    assert not find_files(CrisisItem(link=f"https://ailleurs.invalid{file.url}"))


def test_library_shows_its_ticked_documents_to_the_readers_of_its_page(site):
    file = create_document()
    resource = Resource.objects.create(document=file)
    assert get_exposure(file) == "private"
    library = add_page(site.home, LibraryPage(title="Bibliothèque"))
    assert get_exposure(file) == "listed"
    restrict_to_signed_in(library)
    assert not can_read(file)
    assert can_read(file, UserFactory())
    resource.in_library = False
    resource.save()
    assert not can_read(file, UserFactory())


def test_files_of_earlier_guideline_version_stay_public_with_its_page(site):
    image = create_image()
    page = knowledge_factories.create_published_guideline(site, body=[build_file_block(image)]).page
    type(page).objects.update(body=[])
    rebuild_index()
    assert get_exposure(image) == "listed"
    restrict_to_signed_in(page)
    assert get_exposure(image) == "private"


def test_logo_is_public(site):
    appearance = Appearance.objects.get()
    appearance.logo = create_image()
    appearance.save()
    assert get_exposure(appearance.logo) == "listed"


def test_file_of_banner_is_public_while_the_banner_shows():
    file = create_document()
    banner = AlertBanner.objects.create(active=True, text="Alerte", link_url=file.url)
    for change in ({"active": False}, {"starts_at": timezone.now() + DAY}, {"ends_at": timezone.now()}):
        banner.save()
        assert get_exposure(file) == "unlisted"
        AlertBanner.objects.update(**change)
        assert get_exposure(file) == "private"


@pytest.mark.parametrize(("days", "expected"), [(0, "listed"), (1, "private")])
def test_founding_text_is_public_once_adopted(days, expected):
    file = create_document()
    FoundingText.objects.create(kind="internal_rules", adopted_on=today() + days * DAY, document=file)
    assert get_exposure(file) == expected


def test_signature_opens_one_file_until_it_expires():
    file = create_document()
    other = create_document()
    url = sign_file_urls(f"{file.url}?archive", DAY)
    assert can_read(file, url=url)
    assert not can_read(other, url=url)
    assert not can_read(file, url=sign_file_urls(file.url, -DAY))
    assert sign_file_urls(other.url, DAY, only={get_file_key(file)}) == other.url


@pytest.mark.search_index
@pytest.mark.parametrize("is_in_library", [True, False])
def test_search_follows_the_page_of_a_document(site, is_in_library, django_capture_on_commit_callbacks):
    def is_found_after(change):
        with django_capture_on_commit_callbacks(execute=True):
            change()
        return SearchEntry.objects.filter(source="documents").exists()

    file = create_document()
    Resource.objects.create(document=file, in_library=is_in_library)
    page = (
        LibraryPage(title="Outils")
        if is_in_library
        else StandardPage(title="Annonce", body=[build_file_block(file)])
    )
    assert not is_found_after(file.save)
    assert is_found_after(lambda: add_page(site.about, page))
    assert not is_found_after(lambda: restrict_to_signed_in(site.about))
    assert is_found_after(site.about.view_restrictions.all().delete)
    assert not is_found_after(Page.objects.get(pk=page.pk).unpublish)
    assert is_found_after(page.save_revision().publish)
    assert not is_found_after(page.delete)


@pytest.mark.both_databases
def test_upgrade_keeps_document_urls_and_lists_those_that_nothing_cites(site):
    cited = create_document()
    uncited = create_document()
    image = create_image()
    create_document(reserved=True)
    show_on_site(cited, image)
    FileUse.objects.all().delete()
    migration = import_module("cms.site.pages.migrations.0005_keep_document_urls")
    migration.keep_document_urls(apps, SimpleNamespace(connection=connection))
    services.index_files_after_migrate(using="default", plan=[migration])
    assert [get_exposure(file) for file in (cited, uncited, image)] == ["listed", "unlisted", "listed"]
    assert [link.file for link in PublicLink.objects.filter(source=PublicLink.Origin.UPGRADE)] == [uncited]


@pytest.mark.parametrize("make_file", [create_document, create_image])
def test_officer_gets_a_public_link_then_withdraws_it(site, officer_client, make_file):
    file = make_file()
    file.get_file_size()  # An upload stores it.
    kind = get_file_key(file).kind
    visitor = Client()
    edit_page = officer_client.post(reverse(f"public_links:{kind}", args=[file.pk]), follow=True)
    link = PublicLink.objects.get()
    assert link.url in edit_page.text
    assert visitor.get(link.url).getvalue().startswith((b"%PDF", b"\x89PNG"))
    assert visitor.get(f"/api/v2/{kind}s/").json()["items"] == []
    assert visitor.get(f"/api/v2/{kind}s/{file.pk}/").status_code == 404
    officer_client.post(reverse("public_links:retirer", args=[link.pk]))
    assert visitor.get(link.url).status_code == 404
    response = officer_client.get(link.url)
    assert response.status_code == 200
    assert response.getvalue()
    assert "no-store" in response["Cache-Control"]


def test_file_is_public_while_a_redirect_leads_to_it(site):
    file = create_document()
    redirect = Redirect.objects.create(old_path="/plaquette", redirect_link=f"http://testserver{file.url}")
    assert can_read(file)
    redirect.delete()
    assert not can_read(file)


def test_file_of_the_charter_is_public_once_it_is_adopted(site):
    file = create_document()
    text = CharterText.objects.create(version=9, body=f'<p><a href="{file.url}">Annexe</a></p>')
    assert not can_read(file)
    text.adopted_on = today()
    text.decision = "Bureau"
    text.save()
    assert can_read(file)


@pytest.mark.parametrize("is_public", [True, False])
def test_file_of_a_group_action_is_as_public_as_it_is(site, is_public):
    file = create_document()
    Action.objects.create(
        group=factories.create_working_group(is_published=True),
        link=f"http://testserver{file.url}",
        done_on=today(),
        is_public=is_public,
    )
    assert can_read(file) is is_public
