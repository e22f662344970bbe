"""Tests of the page editor's usability for people new to Wagtail."""

import pytest
from django.contrib.messages import get_messages
from django.urls import reverse
from wagtail.test.utils.form_data import inline_formset, nested_form_data, streamfield

from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import NetworkSettings, NewsPage, StandardPage
from tests.cms.backoffice.helpers import get_html
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


def get_edit_url(page):
    return reverse("wagtailadmin_pages:edit", args=[page.pk])


def test_publish_is_default_action_and_messages_explain_draft_status(editor_client, site):
    url = reverse("wagtailadmin_pages:add", args=["pages", "standardpage", site.home.pk])
    add_page = editor_client.get(url)
    assert add_page.context["action_menu"].default_item.name == "action-publish"
    # The Enter key triggers the first submit button, a hidden one that saves the draft.
    assert add_page.text.index('<button type="submit" hidden>') < add_page.text.index('name="action-publish"')
    form = {
        "title": "Le réseau change", "slug": "change", "audience": "everyone", "introduction": "",
        "owner": "", "body": streamfield([]), "comments": inline_formset([]),
    }  # fmt: skip

    def get_messages_after(url, **action):
        response = editor_client.post(url, nested_form_data(form) | action)
        return str(list(get_messages(response.wsgi_request))[-1])

    assert "n’est pas visible sur le site" in get_messages_after(url)
    edit_url = get_edit_url(StandardPage.objects.get(slug="change"))
    assert "a été publiée" in get_messages_after(edit_url, **{"action-publish": "1"})
    form["title"] = "Le réseau a changé"
    assert "Le site affiche encore la version publiée" in get_messages_after(edit_url)


def test_legal_notice_editor_explains_automatic_content(editor_client, site):
    site.legal.delete()
    NetworkSettings.objects.update(legal_page=None)
    create_legal_pages(site.home)
    page = get_html(editor_client.get(get_edit_url(StandardPage.objects.get(slug="mentions-legales"))))
    assert "Laissez tels quels [nom du réseau], [forme juridique du réseau]" in page
    assert "Laissez tels quels" not in editor_client.get(get_edit_url(site.missions)).text


@pytest.mark.parametrize(
    ("day", "go_live_at", "is_refused"),
    [("01/03/2090", "", True), ("01/03/2090", "01/03/2090 09:00", False), ("01/03/2020", "", False)],
)
def test_future_date_of_a_news_item_needs_a_schedule(site, day, go_live_at, is_refused):
    data = {
        "title": "Annonce",
        "slug": "annonce",
        "body-count": 0,
        "published_on": day,
        "go_live_at": go_live_at,
    }
    form_class = NewsPage.get_edit_handler().get_form_class()
    form = form_class(
        data, instance=NewsPage(), parent_page=site.home, for_user=UserFactory(is_superuser=True)
    )
    assert ("published_on" in form.errors) is is_refused
