"""Tests of the read-only API, which exposes public pages and documents only."""

from datetime import date

import pytest
from wagtail.images.models import Rendition

from cms.site.pages.models import NewsPage, StandardPage, Theme
from tests.public_site import (
    add_news,
    add_page,
    create_image,
    create_public_document,
    create_public_image,
    create_restricted_collection,
    publish,
    restrict_to_signed_in,
)
from tests.queries import count_page_queries

pytestmark = pytest.mark.search_index

CREDIT = "Source : Réseau d’essai"


@pytest.fixture
def read(site, client):
    def get(path, status=200, **query):
        response = client.get(f"/api/v2/{path}", query)
        assert response.status_code == status, response.content
        return response.json()

    return get


def test_news_detail_includes_content_and_credit(site, read):
    page = publish(
        site.news,
        NewsPage(
            title="Un centre ouvre",
            slug="un-centre",
            summary="Lundi.",
            published_on=date(2026, 3, 2),
            audience="patients",
            review_due=date(2027, 3, 2),
            body=[("paragraph", "<p>À Albi.</p>")],
            themes=[Theme.objects.order_by("pk").first()],
        ),
    )
    item = read(f"pages/{page.pk}/")
    assert item["title"] == "Un centre ouvre"
    assert item["audience"] == "patients"
    assert item["review_due"] == "2027-03-02"
    assert item["themes"] == [Theme.objects.order_by("pk").first().name]
    assert item["body"][0]["type"] == "paragraph"
    assert "À Albi." in str(item["body"])
    assert item["meta"]["credit"] == CREDIT
    assert item["meta"]["licence"]
    assert item["meta"]["html_url"].endswith("/actualites/un-centre/")


def test_list_includes_page_audience(site, read):
    add_news(site, 2)
    items = read("pages/", type="pages.NewsPage", order="title")["items"]
    assert [item["title"] for item in items] == ["Nouvelle 0", "Nouvelle 1"]
    assert items[0]["audience"] == "everyone"
    assert items[0]["themes"] == []
    assert items[0]["meta"]["credit"] == CREDIT
    everything = read("pages/")
    assert {item["meta"]["type"] for item in everything["items"]} >= {
        "pages.HomePage",
        "membership.MembersPage",
    }
    assert read("pages/", search="Missions")["items"][0]["title"] == "Missions"


def test_list_with_all_fields_makes_as_many_queries_for_more_items(site, client):
    def add_items():
        image = create_image()
        image.tags.add("fil", "maille")
        create_public_document().tags.add("plaquette", "à jour")
        add_page(site.news, NewsPage(title=f"Nouvelle {image.pk}", image=image))

    paths = ["pages/?type=pages.NewsPage&fields=*,image(*)", "documents/?fields=*", "images/?fields=*"]
    add_news(site, 1)  # This item has no image.
    add_items()
    counts = [count_page_queries(client, f"/api/v2/{path}") for path in paths]
    add_items()
    assert [count_page_queries(client, f"/api/v2/{path}") for path in paths] == counts
    news, documents, images = (client.get(f"/api/v2/{path}").json()["items"] for path in paths)
    assert news[1]["image"]["meta"]["tags"] == images[0]["meta"]["tags"] == ["fil", "maille"]
    assert documents[0]["meta"]["tags"] == ["plaquette", "à jour"]


def test_list_generates_no_rendition(site, read):
    add_news(site, 1, image=create_image())
    Rendition.objects.all().delete()
    images = read("images/", fields="*")["items"]
    news = read("pages/", type="pages.NewsPage", fields="*,image(*)")["items"]
    assert not Rendition.objects.exists()
    assert "download_url" not in images[0]["meta"]
    assert "download_url" not in news[0]["image"]["meta"]


def test_drafts_and_private_pages_are_excluded(site, read):
    draft = add_page(site.home, StandardPage(title="Brouillon", slug="brouillon", live=False))
    child = publish(site.about, StandardPage(title="Entre nous", slug="entre-nous"))
    restrict_to_signed_in(site.about)
    titles = {item["title"] for item in read("pages/", limit=50)["items"]}
    assert not titles & {"Brouillon", "Entre nous", "Missions", "Le réseau"}
    for page in (draft, child, site.about, site.missions):
        read(f"pages/{page.pk}/", status=404)
        read("pages/find/", status=404, id=page.pk)
    read("pages/find/", status=404, html_path="/le-reseau/missions/")
    assert read("pages/", search="Entre nous")["items"] == []
    assert read("pages/", status=400, descendant_of=site.about.pk)


def test_signed_in_user_gets_only_public_content(site, read, client, admin_user):
    restrict_to_signed_in(site.missions)
    client.force_login(admin_user)
    read(f"pages/{site.missions.pk}/", status=404)


def test_page_author_is_not_exposed(site, read, admin_user):
    site.missions.owner = admin_user
    site.missions.save_revision(user=admin_user).publish()
    assert admin_user.email not in str(read(f"pages/{site.missions.pk}/", fields="*"))
    for field in ["owner", "owner_id", "locked_by", "latest_revision", "draft_title", "url_path"]:
        read(f"pages/{site.missions.pk}/", status=400, fields=field)
        read("pages/", status=400, **{field: 1})
        read("pages/", status=400, order=field)


def test_private_collection_documents_are_excluded(site, read):
    shown = create_public_document("Plaquette")
    hidden = create_public_document("Compte rendu", reserved=True)
    items = read("documents/")["items"]
    assert [item["title"] for item in items] == ["Plaquette"]
    assert items[0]["meta"]["credit"] == CREDIT
    assert "/documents/" in items[0]["meta"]["download_url"]
    assert read(f"documents/{shown.pk}/")["title"] == "Plaquette"
    read(f"documents/{hidden.pk}/", status=404)
    read("documents/find/", status=404, id=hidden.pk)
    for field in ("uploaded_by_user", "file", "collection"):
        read("documents/", status=400, fields=field)


def test_only_public_images_are_exposed_as_webp_renditions(site, read, client):
    image = create_public_image()
    hidden = create_public_image("Autre")
    hidden.collection = create_restricted_collection()
    hidden.save()
    assert [item["title"] for item in read("images/")["items"]] == ["Un fil"]
    url = read(f"images/{image.pk}/")["meta"]["download_url"]
    assert "/media/images/" in url
    response = client.get(url.removeprefix("http://testserver"))
    assert response.getvalue().startswith(b"RIFF")
    read(f"images/{hidden.pk}/", status=404)


def test_invalid_query_is_rejected(read):
    for query in [
        {"limit": "51"},
        {"limit": "-1"},
        {"limit": "x"},
        {"offset": "10001"},
        {"offset": "9" * 30},
        {"offset": "-3"},
        {"type": "nothing.Here"},
        {"type": "people.User"},
        {"fields": "((("},
        {"fields": "nothing"},
        {"order": "nothing"},
        {"child_of": "x"},
        {"child_of": "9" * 30},
        {"id": "x"},
        {"title": "\x00"},
        {"search": "a" * 10_000},
        {"nothing": "1"},
        {"rich_text_format": "nothing"},
        {"translation_of": "x"},
        {"type": "pages.NewsPage", "published_on": "hier"},
        {"type": "pages.EventPage", "starts_at": "2026-13-45"},
        {"first_published_at": "hier"},
        {"type": "pages.NewsPage", "review_due": "hier"},
    ]:
        assert read("pages/", status=400, **query)["message"], query


def test_punctuation_only_search_finds_nothing(read):
    for kind in ["pages", "documents", "images"]:
        for question in ['"""', '"*', "(", "NEAR(", "", "😀"]:
            assert read(f"{kind}/", search=question)["items"] == [], (kind, question)


def test_search_extracts_words_from_punctuation(read):
    for question in ['"Missions', "(missions)", "missions*", 'mis"sions missions']:
        items = read("pages/", search=question, search_operator="or")["items"]
        assert "Missions" in {item["title"] for item in items}, question


def test_invalid_id_finds_no_page(read):
    for key in ["x", "9" * 30]:
        for kind in ("pages", "documents", "images"):
            payload = read(f"{kind}/find/", status=400 if key == "x" else 404, id=key)
            assert "message" in payload, key


def test_other_site_is_not_exposed(read):
    assert read("pages/", status=404, site="ailleurs.invalid")["message"]


def test_api_is_read_only(site, client):
    for method in (client.post, client.put, client.patch, client.delete):
        assert method(f"/api/v2/pages/{site.missions.pk}/").status_code == 405


def test_api_is_rate_limited_per_ip_address(read, client, set_rate_limit):
    set_rate_limit("api", "2/m/key")
    read("pages/")
    read("pages/")
    read("pages/", status=429)


def test_ipv6_prefix_shares_one_rate_limit(site, client, set_rate_limit):
    set_rate_limit("api", "2/m/key")
    responses = [client.get("/api/v2/images/", REMOTE_ADDR=f"2001:db8:1:{subnet}::1") for subnet in (1, 2, 3)]
    assert [response.status_code for response in responses] == [200, 200, 429]
    assert client.get("/api/v2/images/", REMOTE_ADDR="2001:db8:2:3::1").status_code == 200


def test_search_with_150_words_succeeds(client, site):
    assert client.get("/api/v2/pages/", {"search": "a b " * 75}).status_code == 200


def test_accept_header_cannot_change_json_indentation(client, site):
    response = client.get("/api/v2/pages/", headers={"Accept": "application/json; indent=8"})
    assert response.text.startswith('{\n    "meta"')
