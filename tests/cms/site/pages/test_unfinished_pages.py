"""Tests that incomplete drafts cannot be published and that drafts do not overwrite live pages."""

import pytest
from django.contrib.messages import get_messages
from django.urls import reverse
from wagtail import hooks
from wagtail.test.utils.form_data import inline_formset, nested_form_data, rich_text, streamfield

from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import NetworkSettings, StandardPage
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

TO_FILL = "<p>Hébergeur : [à compléter : nom et adresse]</p>"


@shared_fixture
def draft(site):
    page = StandardPage(title="Hébergement", slug="hebergement", live=False, body=[("paragraph", TO_FILL)])
    add_page(site.home, page).save_revision()
    return page


def send(client, page, text, **action):
    """Submit the page's edit form with this body text and action button."""
    form = {
        "title": page.title, "slug": page.slug, "audience": "everyone", "introduction": "", "owner": "",
        "body": streamfield([("paragraph", rich_text(text))]), "comments": inline_formset([]),
    }  # fmt: skip
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    response = client.post(url, nested_form_data(form) | action)
    page.refresh_from_db()
    return response


def test_incomplete_draft_is_saved_but_not_published(editor_client, draft):
    assert send(editor_client, draft, TO_FILL).status_code == 302
    response = send(editor_client, draft, TO_FILL, **{"action-publish": "1"})
    assert not draft.live
    (block_error,) = response.context["form"].errors.as_data()["body"][0].block_errors.values()
    assert "[à compléter : nom et adresse]" in block_error.messages[0]
    send(editor_client, draft, "<p>Hébergeur : Exemple SA</p>", **{"action-publish": "1"})
    assert draft.live


def test_draft_saved_during_publication_keeps_page_live(editor_client, site):
    page = add_page(site.home, StandardPage(title="Prête", slug="prete", live=False))

    def publish_meanwhile(request, read):
        """Publish the page after the edit view has loaded it and before it saves it."""
        assert not read.live
        StandardPage.objects.get(pk=read.pk).save_revision().publish()

    with hooks.register_temporarily("before_edit_page", publish_meanwhile):
        assert send(editor_client, page, "<p>La suite</p>").status_code == 302
    assert page.live and page.live_revision and page.first_published_at
    assert "La suite" not in str(page.body)
    assert page.has_unpublished_changes and "La suite" in str(page.get_latest_revision_as_object().body)


def test_bulk_publish_is_blocked_by_incomplete_page(editor_client, site, draft):
    other = add_page(site.home, StandardPage(title="Prête", slug="prete", live=False))
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    query = f"?id={draft.pk}&id={other.pk}&next=/admin/"
    response = editor_client.post(url + query, {"include_descendants": ""})
    (message,) = get_messages(response.wsgi_request)
    assert "Pages à compléter" in str(message)
    assert reverse("wagtailadmin_pages:edit", args=[draft.pk]) in str(message)
    assert not StandardPage.objects.filter(pk__in=[draft.pk, other.pk], live=True).exists()


def test_legal_notices_show_current_network_details(client, editor_client, site):
    NetworkSettings.objects.update(legal_page=None, phone="", address="1 rue de l’Exemple")
    site.legal.delete()
    create_legal_pages(site.home)
    notices = StandardPage.objects.get(slug="mentions-legales")
    text = notices.body[0].value.source
    text = text.replace("[à compléter", "").replace("hébergeur", "Hébergeur")
    response = send(editor_client, notices, text, **{"action-publish": "1"})
    assert "téléphone du réseau" in str(response.context["form"].errors.as_data()["body"][0].block_errors)
    NetworkSettings.objects.update(phone="02 99 00 00 00", name="Réseau <i>rebaptisé</i>")
    send(editor_client, notices, text, **{"action-publish": "1"})
    html = client.get("/mentions-legales/").text
    for expected in ("Réseau &lt;i&gt;rebaptisé&lt;/i&gt;", "02 99 00 00 00", "1 rue de l’Exemple"):
        assert expected in html, expected
    assert "du réseau]" not in html
