"""Tests of the membership screens: actions, permissions and displayed data."""

import io
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from PIL import Image

from association.membership.models import Signature
from association.membership.services import memberships
from cms.backoffice.roles import Role
from tests.cms.backoffice.helpers import get_html
from tests.factories import (
    FoundingTextFactory,
    create_candidate,
    create_member,
    sign_founding_texts,
)

pytestmark = pytest.mark.django_db

PDF = b"%PDF-1.7\n1 0 obj\n<<>>\nendobj\n"


def address(slug, membership):
    return reverse(f"membership:{slug}", args=[membership.pk])


def detail_page(client, membership):
    return get_html(client.get(membership.get_backoffice_url()))


def image(kind="PNG"):
    content = io.BytesIO()
    Image.new("RGB", (4, 4)).save(content, kind)
    return content.getvalue()


def sign(client, membership, name="charte.pdf", content=PDF):
    return client.post(
        address("sign", membership),
        {
            "text": FoundingTextFactory().pk,
            "signed_on": "01/02/2024",
            "signatory": "Dominique Petit",
            "capacity": "directrice",
            "scan": SimpleUploadedFile(name, content),
        },
    )


def test_suspension_reason_is_visible_to_decision_makers_only(staff_client):
    membership = create_member()
    memberships.suspend(membership=membership, on=date(2024, 5, 1), reason="Cotisation non réglée")
    page = detail_page(staff_client(Role.TRAINING_MANAGER), membership)
    assert "Suspension" in page
    assert "Cotisation non réglée" not in page


@pytest.mark.parametrize(
    ("name", "content", "extension"),
    [
        ("convention signée de Mme Petit.pdf", PDF, "pdf"),
        ("menteur.pdf", image(), "png"),
    ],
)
def test_scan_is_stored_under_opaque_name(backoffice_client, name, content, extension):
    membership = create_candidate()
    assert sign(backoffice_client, membership, name, content).status_code == 302
    signature = Signature.objects.get()
    assert signature.scan.name.endswith(f".{extension}")
    assert "Petit" not in signature.scan.name
    response = backoffice_client.get(reverse("membership:scan", args=[signature.pk]))
    assert b"".join(response.streaming_content) == content
    assert response["Content-Disposition"].startswith("attachment")
    assert response["Content-Security-Policy"] == "default-src 'none'; sandbox"
    assert "no-store" in response["Cache-Control"]
    response.close()


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("scan.pdf", b"<html><script>alert(1)</script>", "ni un PDF, ni une image"),
        ("scan.png", b"\x89PNG\r\n\x1a\n pas une image", "ni un PDF, ni une image"),
        ("scan.pdf", PDF + b"0" * (10 * 1024 * 1024), "dépasse 10 Mo"),
    ],
)
def test_invalid_scan_is_refused_by_content(backoffice_client, name, content, message):
    response = sign(backoffice_client, create_candidate(), name, content)
    assert message in get_html(response)
    assert not Signature.objects.exists()


def test_scan_download_returns_404_without_scan(backoffice_client):
    sign_founding_texts(create_candidate())
    url = reverse("membership:scan", args=[Signature.objects.first().pk])
    assert backoffice_client.get(url).status_code == 404
