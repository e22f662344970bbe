"""Tests of the guidelines that were validated outside the site, as a PDF or as a draft."""

from datetime import date

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.search.document_texts import read_new_documents
from cms.site.search.models import SearchEntry
from knowledge.guidelines.services import publication, reviews
from knowledge.guidelines.services.pdf_publication import create_pdf_guideline, publish_pdf
from knowledge.models import GuidelinePage, GuidelineVersion
from knowledge.validated_files import get_file_lock_reason
from tests import factories
from tests.cms.site.search.files import make_pdf
from tests.cms.site.search.helpers import search_items
from tests.knowledge.factories import (
    create_draft,
    create_published_guideline,
    get_guideline_status,
    get_or_create_index,
)
from tests.public_site import create_document, create_restricted_collection

VALIDATION = {"validated_on": date(2021, 3, 4), "body": "Conseil scientifique"}


def create(site, pdf):
    return create_pdf_guideline(title="Pancréas", localisation=None, document=pdf, number=4, **VALIDATION)


def test_pdf_is_published_with_its_number_and_date_and_its_file_is_locked(site):
    version = create(site, create_document())
    lifecycle = get_guideline_status(version.page)
    assert (lifecycle.page.live, lifecycle.state, lifecycle.next_number) == (True, "published", 5)
    assert (version.validated_on, version.review_due) == (date(2021, 3, 4), date(2023, 3, 4))
    assert "version 4" in get_file_lock_reason(version.pdf, factories.UserFactory(is_superuser=True))


def test_private_foreign_or_used_file_is_refused(site):
    used = create(site, create_document()).pdf
    for pdf, message in [
        (create_document(reserved=True), "collection réservée"),
        (create_document(name="texte.docx"), "pas un PDF"),
        (used, "déjà la version 4"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            create(site, pdf)
    assert GuidelinePage.objects.count() == 1


def test_same_pdf_and_number_correct_a_version_but_another_pdf_needs_a_new_number(site):
    version = create(site, create_document())
    lifecycle = version.page.lifecycle
    publish_pdf(lifecycle=lifecycle, document=version.pdf, number=4, **VALIDATION | {"body": "Bureau"})
    assert GuidelineVersion.objects.get().validating_body == "Bureau"
    with pytest.raises(BusinessRuleError, match="au moins le numéro 5"):
        publish_pdf(lifecycle=lifecycle, document=create_document(), number=4, **VALIDATION)


@pytest.mark.parametrize("field", ["title", "search_description", "method"])
def test_draft_mark_in_the_page_blocks_the_pdf(site, field):
    lifecycle = create_draft(site, **{field: "Côlon [à compléter]"})
    with pytest.raises(BusinessRuleError, match="Avant de publier, complétez"):
        publish_pdf(lifecycle=lifecycle, document=create_document(), number=1, **VALIDATION)


def test_pdf_replaces_the_text_except_during_a_review(site):
    lifecycle = create_published_guideline(site)
    version = publish_pdf(lifecycle=lifecycle, document=create_document(), number=2, **VALIDATION)
    assert not version.as_page().body
    assert GuidelineVersion.objects.get(number=1).as_page().body
    reviews.submit(lifecycle=(reviewed := create_draft(site)))
    with pytest.raises(BusinessRuleError, match="pas possible"):
        publish_pdf(lifecycle=reviewed, document=create_document(), number=1, **VALIDATION)


@pytest.mark.search_index
def test_only_the_current_public_pdf_is_searched_as_the_guideline(
    client, site, django_capture_on_commit_callbacks
):
    def now():
        return django_capture_on_commit_callbacks(execute=True)

    with now():
        old, new = (
            create_document(content=make_pdf("Couverture", word)) for word in ("gemcitabine", "irinotécan")
        )
        read_new_documents()
    with now():
        page = create(site, old).page
    [item] = search_items(q="gemcitabine")
    assert (item["entry"].url, item["passage"].url) == (page.url, f"{old.url}#page=2")
    SearchEntry.objects.update(notice="Révision dépassée")
    assert f'<a href="{old.url}#page=2">Page 2' in client.get("/recherche/?q=gemcitabine").text
    with now():
        publish_pdf(lifecycle=page.lifecycle, document=new, number=5, **VALIDATION)
    assert search_items(q="gemcitabine") == []
    assert [item["entry"].url for item in search_items(q="irinotécan")] == [page.url]
    with now():
        new.collection = create_restricted_collection()
        new.save()
    assert search_items(q="irinotécan") == []


def test_each_version_shows_its_pdf_and_none_is_generated(client, site):
    old = create_document()
    new = create_document()
    page = create(site, old).page
    publish_pdf(lifecycle=page.lifecycle, document=new, number=5, **VALIDATION)
    html = client.get(page.url).text
    assert new.url in html
    assert "a-imprimer" not in html
    assert old.url in client.get(f"{page.url}versions/4/").text
    assert client.get(f"{page.url}a-imprimer/").url == new.url
    publication.withdraw(lifecycle=page.lifecycle, reason="Remplacé")
    assert client.get(f"{page.url}a-imprimer/").url == page.url


def test_bulk_action_publishes_the_pdfs_once_every_row_is_valid(client, site, create_staff_user):
    get_or_create_index(site)
    first = create_document("Sein")
    second = create_document("Sein")
    other = create_document(name="liste.xlsx")
    url = reverse(
        "wagtail_bulk_action",
        args=["wagtaildocs", "document", "guidelines"],
        query={"id": [first.pk, second.pk, other.pk], "next": "/admin/documents/"},
    )
    data = {"body": "Conseil scientifique"}
    for pdf in (first, second):
        data |= {f"{pdf.pk}-title": "Sein", f"{pdf.pk}-number": 3, f"{pdf.pk}-validated_on": "04/03/2021"}
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    client.post(url, data)
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    assert "pas encore passée" in client.post(url, data | {f"{second.pk}-validated_on": "04/03/2999"}).text
    assert not GuidelinePage.objects.exists()
    for _ in range(2):
        assert client.post(url, data).status_code == 302
    assert set(GuidelineVersion.objects.values_list("pdf", "number")) == {(first.pk, 3), (second.pk, 3)}


def test_published_pdf_counts_as_used_and_cannot_be_deleted(
    site, editor_client, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        version = create(site, create_document())
    assert version.pdf.get_usage().count() == 1
    html = editor_client.get(reverse("wagtaildocs:delete", args=[version.pdf_id])).text
    assert reverse("wagtailadmin_pages:edit", args=[version.page_id]) in html
    assert "empêche de le supprimer" in html


def test_draft_validated_outside_is_published_in_one_form_and_says_so(client, site, editor_client):
    lifecycle = create_draft(site, authors=[], sources=[], method="")
    url = reverse("guideline:publier-un-pdf", args=[lifecycle.pk])
    data = {"number": 3, "validated_on": "04/03/2021", "body": "Bureau"}
    for _ in range(2):
        assert editor_client.post(url, data).status_code == 302
    assert GuidelineVersion.objects.get().number == 3
    html = client.get(lifecycle.page.url).text
    assert "Faire le bilan." in html
    assert "Faites hors du site" in html
    assert "sans relecture sur le site" in editor_client.get(lifecycle.get_backoffice_url()).text


@pytest.mark.parametrize(
    ("body", "message"), [([], "sont vides"), ([("paragraph", "<p>[à compléter]</p>")], "Début du texte")]
)
def test_unfinished_draft_is_not_published_as_validated_outside(site, body, message):
    with pytest.raises(BusinessRuleError, match=message):
        publish_pdf(lifecycle=create_draft(site, body=body), number=1, **VALIDATION)


def test_corrected_text_takes_a_new_number_and_a_reviewed_version_is_never_rewritten(site):
    lifecycle = create_published_guideline(site)
    outside = {"lifecycle": lifecycle, **VALIDATION}
    with pytest.raises(BusinessRuleError, match="au moins le numéro 2"):
        publish_pdf(number=1, **outside)
    publish_pdf(number=2, **outside)
    publication.revise(lifecycle=lifecycle, trigger="evidence", sentence="Coquille")
    page = GuidelinePage.objects.get()
    page.introduction = "Corrigé."
    page.save_revision()
    with pytest.raises(BusinessRuleError, match="au moins le numéro 3"):
        publish_pdf(number=2, **outside)
    assert publish_pdf(number=3, **outside).as_page().introduction == "Corrigé."
