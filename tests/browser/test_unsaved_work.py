"""What is typed in a form survives a wrong click, an expired sign-in and an expired CSRF token."""

import pytest
from django.conf import settings
from django.contrib.sessions.models import Session
from django.urls import reverse
from playwright.sync_api import expect
from wagtail.documents.models import Document

from cms.backoffice.roles import Role
from cms.site.pages.models import NewsPage
from tests.association.groups.helpers import create_held_meeting
from tests.browser.conftest import PASSWORD

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def sign_in_from_dialog(page, link, user):
    with page.context.expect_page() as opened:
        page.get_by_role("link", name=link).click()
    tab = opened.value
    if link == "Changer de compte":
        tab.get_by_role("button", name="Se déconnecter").click()
    tab.get_by_label("E-mail").fill(user.email)
    tab.get_by_label("Mot de passe", exact=True).fill(PASSWORD)
    tab.get_by_role("button", name="Se connecter", exact=True).click()
    expect(tab.get_by_role("heading", name="Votre formulaire vous attend")).to_be_visible()
    tab.close()


def test_minutes_survive_leaving_and_an_expired_sign_in_for_their_writer_only(
    open_page_as_user, create_staff_user, assert_accessible
):
    meeting = create_held_meeting("Durand")
    writer = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    colleague = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    page = open_page_as_user(writer)
    questions = []

    def stay(dialog):
        questions.append(dialog.type)
        dialog.dismiss()

    page.on("dialog", stay)
    page.goto(reverse("groupmeeting:noter", args=[meeting.pk]))
    summary = page.get_by_label("Résumé des débats")
    summary.click()
    page.reload()
    assert questions == []
    summary.fill("Une soirée de travail.")
    with page.expect_event("dialog"):
        page.get_by_role("link", name="Annuler").click(no_wait_after=True)

    Session.objects.all().delete()
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_role("dialog", name="Votre session a expiré")).to_be_visible()
    assert_accessible(page)
    sign_in_from_dialog(page, "Me reconnecter", colleague)
    page.get_by_role("button", name="Continuer").click()
    expect(page.get_by_role("dialog", name="Un autre compte est connecté")).to_be_visible()
    sign_in_from_dialog(page, "Changer de compte", writer)
    page.get_by_role("button", name="Continuer").click()
    expect(page.get_by_text("le résumé des débats sont enregistrés")).to_be_visible()
    meeting.refresh_from_db()
    assert meeting.summary == "Une soirée de travail."
    assert questions == ["beforeunload"]


def test_profile_survives_an_expired_token_and_a_conflict(open_page_as_user, anne, assert_accessible):
    page = open_page_as_user(anne)
    page.goto(reverse("espace_profile_edit"))
    page.get_by_label("Téléphone professionnel").fill("05 36 49 00 02")
    anne.person.phone = "05 36 49 00 03"
    anne.person.save()
    page.context.clear_cookies(name=settings.CSRF_COOKIE_NAME)
    page.get_by_role("button", name="Enregistrer").click()
    page.get_by_role("radio", name="05 36 49 00 02").check()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_text("Vos modifications sont enregistrées")).to_be_visible()
    anne.person.refresh_from_db()
    assert anne.person.phone == "05 36 49 00 02"


def test_wagtail_autosave_and_upload_offer_to_sign_in_again(
    open_page_as_user, create_staff_user, site, settings
):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 500
    writer = create_staff_user(Role.EDITOR_IN_CHIEF)
    editor = open_page_as_user(writer)
    editor.goto(reverse("wagtailadmin_pages:edit", args=[site.about.pk]))
    upload = editor.context.new_page()
    upload.goto(reverse("wagtaildocs:add_multiple"))
    upload.locator("#fileupload").set_input_files(
        {"name": "a.txt", "mimeType": "text/plain", "buffer": b"Texte"}
    )
    upload.get_by_label("Titre").fill("Note de service")
    Session.objects.all().delete()
    upload.get_by_role("button", name="Mettre à jour").click()
    sign_in_from_dialog(upload, "Me reconnecter", writer)
    upload.get_by_role("button", name="Continuer").click()
    expect(upload.get_by_label("Titre")).to_have_count(0)
    assert Document.objects.filter(title="Note de service").exists()

    Session.objects.all().delete()
    editor.locator("#id_title").fill("Notre réseau")
    expect(editor.get_by_role("dialog", name="Votre session a expiré")).to_be_visible()


def test_page_published_during_its_autosave_is_created_once(open_page_as_role, site, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 500
    editor = open_page_as_role(Role.EDITOR_IN_CHIEF)
    editor.add_init_script('addEventListener("w-unsaved:watch-edits", () => { window.isWatching = true; })')
    url = reverse("wagtailadmin_pages:add", args=["pages", "newspage", site.news.pk])
    editor.goto(url)
    editor.wait_for_function("() => window.isWatching")
    held = []
    editor.route(f"**{url}", lambda route: held.append(route), times=1)
    with editor.expect_request(f"**{url}"):
        editor.locator("#id_title").press_sequentially("Revel")
    editor.get_by_role("button", name="Publier", exact=True).click(no_wait_after=True)
    editor.wait_for_timeout(500)  # A form that does not wait would leave now.
    held[0].continue_()
    expect(editor.locator(".messages")).to_contain_text("publiée")
    assert list(NewsPage.objects.values_list("slug", "live")) == [("revel", True)]
