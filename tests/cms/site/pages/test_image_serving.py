"""Tests of access control when serving images from public and restricted collections."""

import pytest
from django.core.files.storage import default_storage
from wagtail.models import Collection, CollectionViewRestriction

from cms.backoffice.roles import Role
from cms.site.page_cache.nginx import render_nginx_config
from tests.factories import UserFactory
from tests.public_site import add_news, create_image, create_public_image


def restrict_image(image, kind=CollectionViewRestriction.LOGIN, **fields):
    """Move the image into a child of a restricted collection."""
    parent = Collection.get_first_root_node().add_child(name="Interne")
    CollectionViewRestriction.objects.create(collection=parent, restriction_type=kind, **fields)
    image.collection = parent.add_child(name="Photos internes")
    image.save()
    return parent


def get_rendition_url(image, size="width-100"):
    return image.get_rendition(size).url


def fetch(client, path, **headers):
    response = client.get(path, headers=headers)
    response.body = b"".join(response.streaming_content) if response.streaming else response.content
    return response


def test_public_image_is_served_to_everyone(client, site):
    response = fetch(client, get_rendition_url(create_public_image(), "width-100|format-webp"))
    assert response.body.startswith(b"RIFF")
    assert response["Content-Type"] == "image/webp"
    assert response["Cache-Control"] == "public, max-age=86400"
    assert response["X-Content-Type-Options"] == "nosniff"


def test_leftover_file_of_deleted_image_is_not_served(client, site):
    image = create_public_image()
    path = get_rendition_url(image)
    name = image.renditions.get().file.name
    image.delete()
    assert default_storage.exists(name)
    assert fetch(client, path).status_code == 404


def test_conditional_image_request_returns_304(client, site):
    path = get_rendition_url(create_public_image())
    last_modified = fetch(client, path)["Last-Modified"]
    assert fetch(client, path, **{"If-Modified-Since": last_modified}).status_code == 304
    assert fetch(client, path, **{"If-Modified-Since": "jamais"}).status_code == 200


def test_restricted_collection_image_is_denied(client, site):
    shown = create_public_image("Affiche")
    hidden = create_public_image("Patiente")
    paths = [get_rendition_url(hidden), get_rendition_url(hidden, "fill-50x50|format-webp")]
    assert fetch(client, paths[0]).status_code == 200
    restrict_image(hidden)
    for path in paths:
        response = fetch(client, path)
        assert response.status_code == 404
        assert "public" not in response.get("Cache-Control", "")
    assert fetch(client, get_rendition_url(shown))["Cache-Control"] == "public, max-age=86400"


def test_alternate_url_spellings_do_not_bypass_restriction(client, site):
    hidden = create_public_image("Patiente")
    name = get_rendition_url(hidden).rpartition("/")[2]
    restrict_image(hidden)
    for way in ["./{}", "a/../{}", "/{}", "%2e/{}", "a%2f..%2f{}", ".%5c{}", "{}%00", "{}/"]:
        assert client.get(f"/media/images/{way.format(name)}").status_code in (301, 400, 404), way


def test_shared_password_grants_image_access(client, site):
    hidden = create_public_image("Patiente")
    collection = restrict_image(hidden, CollectionViewRestriction.PASSWORD, password="sésame")
    path = get_rendition_url(hidden)
    assert fetch(client, path).status_code == 404
    restriction = CollectionViewRestriction.objects.get(collection=collection)
    client.post(
        f"/documents/authenticate_with_password/{restriction.pk}/", {"password": "sésame", "return_url": "/"}
    )
    assert fetch(client, path).status_code == 200


def test_object_store_exception_is_not_a_server_error(client, site, monkeypatch):
    """For a missing file, the S3 backend's get_modified_time raises neither OSError nor ValueError."""

    def unknown(name):
        raise RuntimeError("404")

    monkeypatch.setattr(default_storage, "get_modified_time", unknown)
    assert client.get("/media/images/disparue.png").status_code == 404


def test_original_image_is_not_served(client, site):
    image = create_public_image()
    assert client.get(image.file.url).status_code == 404
    assert client.get(f"/media/images/../{image.file.name}").status_code in (400, 404)


@pytest.mark.django_db(transaction=True)  # Uncommitted uses of files are never cached.
def test_image_takes_one_query_without_restrictions(
    client, site, django_assert_num_queries, django_assert_max_num_queries
):
    image = create_public_image()
    hidden = create_public_image("Patiente")
    path = get_rendition_url(image)
    fetch(client, get_rendition_url(hidden))  # One query loads the IDs of all the public images.
    with django_assert_num_queries(1):
        fetch(client, path)
    restrict_image(hidden)
    fetch(client, path)
    with django_assert_max_num_queries(2):
        fetch(client, path)


def test_public_page_does_not_expose_restricted_image(client, site):
    hidden = create_image("Patiente")
    item = add_news(site, 1, image=hidden)
    restrict_image(hidden)
    page = client.get(item.url).text
    image_urls = [part.split('"')[0] for part in page.split('src="') if part.startswith("/media/images/")]
    assert image_urls
    assert all(client.get(path).status_code == 404 for path in image_urls)


def test_nginx_proxies_every_image_and_document_request(settings):
    settings.ALLOWED_HOSTS = ["reseau.example"]
    text = render_nginx_config(upstream="127.0.0.1:8000", certificates="/etc/certificates")
    lines = [line.strip() for line in text.splitlines()]
    locations = [line for line in lines if line.startswith("location")]
    assert locations
    assert not [line for line in locations if "media" in line or "/documents/ " in line]
    assert str(settings.MEDIA_ROOT) not in text


def test_site_history_records_who_lifted_collection_restriction(client, site, create_staff_user):
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    client.post(
        f"/admin/collections/{restrict_image(create_image()).pk}/privacy/", {"restriction_type": "none"}
    )
    client.force_login(UserFactory(is_superuser=True))
    assert "Interne" in client.get("/admin/reports/site-history/?action=wagtail.view_restriction.delete").text
