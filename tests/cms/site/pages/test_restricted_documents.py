"""Tests that no page or block shows a document from a restricted collection."""

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone
from wagtail.models import CollectionViewRestriction

from cms.backoffice.roles import Role
from cms.security.models import SecurityEvent
from cms.site.editorial.models import CrisisItem, CrisisPage
from cms.site.pages.models import PressPage, StandardPage
from tests.factories import UserFactory
from tests.public_site import add_page, create_document, publish
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def documents():
    """Return a public document and a restricted document."""
    return [create_document("Notice", "notice.pdf"), create_document("Canari", "canari.pdf", reserved=True)]


def test_restricted_document_is_hidden_in_document_and_video_blocks(client, site, documents):
    film = create_document("Film", "canari.mp4", reserved=True)
    page = StandardPage(title="Documents", slug="documents")
    page.body = [
        ("document", {"title": "À lire", "documents": documents}),
        ("video", {"title": "Film du bureau", "film": film, "transcript": "<p>Paroles.</p>"}),
    ]
    publish(site.about, page)
    html = client.get(page.url).text
    assert "Notice" in html
    assert "Canari" not in html
    assert "canari" not in html
    assert "Paroles." in html


def test_restricted_document_is_hidden_on_press_page(client, site, documents):
    page = PressPage(title="Presse", slug="presse")
    page.releases = [
        (
            "release",
            {"date": timezone.localdate(), "title": file.title, "summary": "", "document": file},
        )
        for file in documents
    ]
    page.kits = [("kit", {"title": "Dossier", "note": "", "document": file}) for file in documents]
    publish(site.about, page)
    html = client.get(page.url).text
    assert html.count(documents[0].url) == 2
    assert documents[1].url not in html


def test_restricted_document_is_hidden_on_crisis_page_within_query_budget(client, site, documents):
    page = add_page(site.home, CrisisPage(title="Crise", slug="crise"))
    for number in range(10):
        for file in documents:
            page.items.add(
                CrisisItem(
                    title=f"Consigne {number}",
                    source="ARS",
                    published_on=timezone.localdate(),
                    document=file,
                )
            )
    page.save_revision().publish()
    html = client.get(page.url).text
    assert documents[0].url in html
    assert documents[1].url not in html
    assert count_page_queries(client, page.url) <= MAX_PUBLIC_PAGE_QUERIES


def test_staff_download_of_restricted_document_is_logged_once(client, site, documents):
    client.force_login(user := UserFactory(is_superuser=True))
    for file in documents * 2:
        assert b"".join(client.get(file.url).streaming_content)
    [event] = SecurityEvent.objects.filter(kind=SecurityEvent.Kind.EXPORTED)
    assert (event.user, event.details["path"]) == (user, f"/documents/{documents[1].pk}/")


@pytest.mark.parametrize("how", ["moved out", "lifted", "changed"])
def test_lifting_collection_restriction_is_logged(client, site, documents, how):
    client.force_login(user := UserFactory(is_superuser=True))
    exposed = restricted = documents[1].collection
    if how == "moved out":
        exposed = restricted.add_child(name="Salaires")
        client.post(
            f"/admin/collections/{exposed.pk}/", {"name": "Salaires", "parent": restricted.get_root().pk}
        )
    else:
        form_data = {"restriction_type": "none" if how == "lifted" else "password", "password": "x" * 12}
        client.post(f"/admin/collections/{restricted.pk}/privacy/", form_data)
    [event] = SecurityEvent.objects.filter(kind=SecurityEvent.Kind.EXPORTED)
    assert (event.user, event.details["filters"]) == (user, {"collection": [str(exposed.pk)]})


def test_role_access_to_restricted_document_requires_second_factor(staff_client, site, documents, settings):
    client = staff_client(Role.TRAINING_MANAGER)
    restriction = CollectionViewRestriction.objects.get()
    restriction.restriction_type = "groups"
    restriction.save()
    restriction.groups.add(Group.objects.get(name=Role.TRAINING_MANAGER.label))
    assert b"".join(client.get(documents[1].url).streaming_content)
    settings.SECOND_FACTOR_REQUIRED = True
    assert client.get(documents[1].url).status_code == 403


def test_wrong_shared_password_is_logged(client, site, documents):
    CollectionViewRestriction.objects.update(restriction_type="password", password="x" * 12)
    url = f"/documents/authenticate_with_password/{CollectionViewRestriction.objects.get().pk}/"
    for password in ("y", "x" * 12):
        client.post(url, {"password": password, "return_url": "/"})
    [event] = SecurityEvent.objects.filter(kind=SecurityEvent.Kind.ACCESS_REFUSED)
    client.force_login(UserFactory(is_superuser=True))
    assert url in client.get(f"/admin/securityevent/inspect/{event.pk}/").text


def test_preview_is_denied_where_page_cannot_be_created(client, site):
    client.force_login(UserFactory(is_superuser=True))
    kinds = ("pages/eventpage", "pages/standardpage")
    responses = [client.get(f"/admin/pages/add/{kind}/{site.about.pk}/preview/") for kind in kinds]
    assert [response.status_code for response in responses] == [302, 200]
