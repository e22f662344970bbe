"""Tests that the images and documents of validated content cannot be changed."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.images.models import Image

from association.membership.joining.services.admissions import welcome
from association.membership.services.memberships import admit
from cms.backoffice.roles import Role
from knowledge.guidelines.services import publication
from knowledge.validated_files import get_file_lock_reason
from tests import factories
from tests.images import make_png
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import create_document, create_image, make_site
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def site():
    return make_site()


def replace(client, name, row, file):
    data = {"title": row.title, "tags": "", "collection": row.collection_id, "file": file}
    return client.post(reverse(f"{name}:edit", args=[row.pk]), data, follow=True)


def test_published_decision_tree_cannot_be_replaced_or_deleted(site, editor_client):
    image = create_image("Arbre")
    tree = ("tree", {"title": "Bilan", "image": image, "text": "<p>Si A, alors B.</p>"})
    knowledge_factories.create_published_guideline(site, title="Cancer du côlon", body=[tree])
    other = SimpleUploadedFile("autre.png", make_png(300, 200), "image/png")
    assert (
        "Cancer du côlon », déjà relu ou validé" in replace(editor_client, "wagtailimages", image, other).text
    )
    page = editor_client.post(reverse("wagtailimages:delete", args=[image.pk]), follow=True)
    assert "Ce fichier est utilisé dans" in page.text
    assert page.redirect_chain == [(reverse("wagtailimages:delete", args=[image.pk]), 302)]
    assert Image.objects.get().width == image.width


def test_image_unused_by_validated_content_can_be_changed(site, editor_client):
    image = create_image("Photo")
    replace(
        editor_client,
        "wagtailimages",
        image,
        SimpleUploadedFile("autre.png", make_png(300, 200), "image/png"),
    )
    assert Image.objects.get().width == 300


@pytest.mark.parametrize(("client_fixture", "may"), [("officer_client", False), ("editor_client", True)])
def test_changing_drug_sheet_file_requires_publish_permission(site, request, client_fixture, may):
    file = create_document("Démotinib", "demotinib.pdf", b"%PDF-1.4 ancien")
    drug_factories.create_drug_sheet(
        drug_factories.create_drug_index(site),
        drug_factories.create_drug(),
        pdf=file,
        validated_on="2026-05-12",
    )
    client = request.getfixturevalue(client_fixture)
    new = SimpleUploadedFile("neuf.pdf", b"%PDF-1.4 tout neuf")
    page = replace(client, "wagtaildocs", file, new)
    assert ("Ce fichier est utilisé dans" in page.text) is not may
    assert (Document.objects.get().file_size == new.size) is may


@pytest.mark.parametrize("waits_for", ["its day", "approval"])
def test_file_of_drug_sheet_awaiting_approval_is_locked(site, create_staff_user, waits_for):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    page = drug_factories.create_drug_sheet(
        drug_factories.create_drug_index(site), drug_factories.create_drug(), validated_on="2026-05-12"
    )
    page.pdf = create_document("Démotinib", "demotinib.pdf", b"%PDF-1.4 relu")
    page.go_live_at = timezone.now() + timedelta(days=7)
    revision = page.save_revision()
    if waits_for == "approval":
        page.get_workflow().start(page, officer)
    else:
        revision.publish()
    assert "Ce fichier est utilisé dans" in get_file_lock_reason(page.pdf, officer)


@pytest.mark.parametrize("published_before", [False, True])
def test_decision_tree_is_locked_during_review(site, published_before):
    image = create_image("Arbre")
    tree = ("tree", {"title": "Bilan", "image": image, "text": "<p>Si A, alors B.</p>"})
    if published_before:
        status = knowledge_factories.create_published_guideline(site)
        publication.revise(lifecycle=status, trigger="evidence", sentence="Nouvelle recommandation")
        page = status.page.get_latest_revision_as_object()
        page.body = [tree]
        page.save_revision()
        status = knowledge_factories.get_guideline_status(page)
    else:
        status = knowledge_factories.create_draft(site, body=[tree])
    knowledge_factories.set_state(status, "internal_review")
    assert "relu ou validé" in get_file_lock_reason(image, factories.UserFactory(is_superuser=True))


def asked_to_sign():
    """Admit a candidate, which sends them the link to sign the founding texts."""
    membership = factories.create_candidate(factories.OrganisationFactory(email="direction@chu.invalid"))
    factories.require_founding_texts()
    welcome(membership=admit(membership=membership, on=factories.today()), send_email=True)


@pytest.mark.parametrize("read", [factories.create_member, asked_to_sign])
def test_document_signed_by_members_is_locked(site, editor_client, read):
    file = create_document("Charte", "charte.pdf", b"%PDF-1.4 cent euros")
    text = factories.FoundingTextFactory(document=file)
    new = SimpleUploadedFile("neuf.pdf", b"%PDF-1.4 neuf mille euros")
    read()
    assert "signé par des adhérents" in replace(editor_client, "wagtaildocs", file, new).text
    text.document = create_document("Autre", "autre.pdf", b"%PDF-1.4 autre")
    with pytest.raises(ValidationError, match="ajoutez une nouvelle version"):
        text.full_clean()
