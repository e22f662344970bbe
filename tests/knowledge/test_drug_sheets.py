"""Tests of the public drug sheets and of their editing constraints."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st
from wagtail.models import Revision
from wagtail.test.utils.form_data import inline_formset, nested_form_data, rich_text, streamfield

from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.site.pages.models import StandardPage
from knowledge.drugs.cis_codes import parse_cis_codes
from knowledge.drugs.forms import PUBLICATION_CHECK_FIELDS
from knowledge.models import Drug, DrugIndexPage, DrugSheetPage
from knowledge.search import get_document_metadata
from tests.cms.documents import pdf_parser
from tests.knowledge.drug_factories import (
    build_contact,
    create_document,
    create_drug,
    create_drug_index,
    create_drug_sheet,
    download,
    get_required_values,
)
from tests.public_site import publish
from tests.shared_fixtures import shared_fixture


@shared_fixture
def index(site):
    return create_drug_index(site)


def test_drug_sheet_shows_sections_file_and_other_audience_variant(client, index):
    sheet_drug = create_drug(
        brand_names="Démocta", drug_class="Inhibiteur inventé", cis_codes="60001234", localisations=["thorax"]
    )
    patient_sheet = create_drug_sheet(
        index,
        sheet_drug,
        pdf=create_document("Fiche", "demotinib.pdf"),
        version="2",
        validator="Groupe d’essai",
    )
    professional_sheet = create_drug_sheet(index, sheet_drug, "professionals")
    page = client.get(patient_sheet.url).text
    for expected in ("À quoi sert ce médicament", "soigne une maladie inventée", "Fatigue", "Démocta",
                  "Inhibiteur inventé", "60001234", "Thorax", "Groupe d’essai"):  # fmt: skip
        assert expected in page
    assert f'href="{patient_sheet.url}a-imprimer/"' in page
    assert page.index("il peut être plus ancien") < page.index(f'href="{patient_sheet.pdf.url}"')
    assert "PDF, 14" in page
    assert f'href="{professional_sheet.url}"' in page
    assert download(client, patient_sheet.pdf.url).startswith(b"%PDF")


def test_pdf_follows_the_published_corrections(client, index):
    drug_sheet = create_drug_sheet(
        index,
        create_drug(),
        pdf=create_document("Fiche"),
        contacts=[build_contact()],
        review_due=timezone.localdate() - timedelta(1),
    )
    drug_sheet.sections = [("taking", "<p>Un comprimé de 50 mg.</p>")]
    drug_sheet.save_revision().publish()
    drug_sheet.sections = [("taking", "<p>Brouillon</p>")]
    drug_sheet.save_revision()
    text = " ".join(pdf_parser.parse_pdf(download(client, f"{drug_sheet.url}a-imprimer/")).words.split())
    for expected in ("Un comprimé de 50 mg", "05 61 00 00 00", "Fiche à réviser"):
        assert expected in text
    assert "Brouillon" not in text
    listing = client.get(index.url).text
    assert f"{drug_sheet.url}a-imprimer/" in listing
    assert drug_sheet.pdf.url not in listing


def test_sheet_without_sections_is_its_uploaded_file(client, index):
    drug_sheet = create_drug_sheet(index, create_drug(), sections=[], pdf=create_document("Fiche"))
    for url in (drug_sheet.url, index.url):
        page = client.get(url).text
        assert f'href="{drug_sheet.pdf.url}"' in page
        assert "a-imprimer" not in page
        assert "plus ancien" not in page
    assert client.get(f"{drug_sheet.url}a-imprimer/").status_code == 404


def test_drug_sheet_shows_contacts_and_only_published_linked_pages(client, site, index):
    draft = publish(site.about, StandardPage(title="Brouillon", slug="brouillon"))
    draft.unpublish()
    drug_sheet = create_drug_sheet(
        index,
        create_drug(),
        contacts=[build_contact("Pharmacie d’essai", hours="9 h-18 h")],
        guidelines=[("page", draft), ("page", site.missions)],
    )
    page = client.get(drug_sheet.url).text
    assert "Pharmacie d’essai" in page
    assert 'href="tel:+33561000000"' in page
    assert f'href="{site.missions.url}"' in page
    assert "Brouillon" not in page


def test_overdue_drug_sheet_is_flagged_on_page_and_list(client, index):
    yesterday = timezone.localdate() - timedelta(days=1)
    drug_sheet = create_drug_sheet(index, create_drug(), review_due=yesterday)
    assert "Fiche à réviser" in client.get(drug_sheet.url).text
    assert "À réviser" in client.get(index.url).text
    DrugSheetPage.objects.update(review_due=timezone.localdate())
    assert "Fiche à réviser" not in client.get(drug_sheet.url).text


def test_file_in_restricted_collection_is_hidden(client, index):
    drug_sheet = create_drug_sheet(
        index, create_drug(), sections=[], pdf=create_document("Interne", "interne.pdf", reserved=True)
    )
    assert "interne.pdf" not in client.get(drug_sheet.url).text
    assert "interne.pdf" not in client.get(index.url).text


def test_drug_list_refuses_unknown_filters_and_tolerates_the_rest(client, index):
    create_drug_sheet(index, create_drug())
    for query in ["voie=nulle", "lettre=%00", "public=x"]:
        assert client.get(f"{index.url}?{query}").status_code == 404, query
    for query in ["q=%00", "q=" + "é" * 5000, "page=999", "lettre=W"]:
        assert client.get(f"{index.url}?{query}").status_code == 200, query


def test_only_one_drug_sheet_is_live_per_drug_and_audience(index):
    sheet_drug = create_drug()
    create_drug_sheet(index, sheet_drug)
    second = index.add_child(
        instance=DrugSheetPage(title="Bis", slug="bis", drug=sheet_drug, variant="patients", live=False)
    )
    with pytest.raises(ValidationError):
        second.save_revision().publish()
    second.variant = "professionals"
    second.save_revision().publish()
    assert DrugSheetPage.objects.live().count() == 2


def get_form_data(drug_record, variant="patients", **changes):
    return nested_form_data(
        {
            "title": "Une fiche", "slug": "une-fiche", "drug": str(drug_record.pk), "variant": variant,
            "summary": "", "pdf": "", "version": "", "validated_on": "", "validator": "", "issued_on": "",
            "sections": streamfield([]), "contacts": streamfield([]),
            "guidelines": streamfield([]),
            "audience": "patients", "owner": "", "review_due": "", "seo_title": "", "search_description": "",
            "share_image": "", "comments": inline_formset([]), "action-publish": "1",
        }
        | changes
    )  # fmt: skip


def scheduled(index, drug_record, slug, minutes, **fields):
    """Create a draft drug sheet whose scheduled publication was due `minutes` minutes ago."""
    due = timezone.now() - timedelta(minutes=minutes)
    page = index.add_child(
        instance=DrugSheetPage(
            title=slug,
            slug=slug,
            drug=drug_record,
            variant="patients",
            live=False,
            **get_required_values(),
            **fields,
        )
    )
    page.go_live_at = due
    Revision.objects.filter(pk=page.save_revision().pk).update(approved_go_live_at=due)
    return page


def test_conflicting_scheduled_drug_sheet_is_skipped_and_owner_notified(index, create_staff_user):
    sheet_drug = create_drug()
    owner = create_staff_user(Role.EDITOR_IN_CHIEF)
    first = scheduled(index, sheet_drug, "premiere", 3, owner=owner)
    second = scheduled(index, sheet_drug, "seconde", 2, owner=owner)
    other = scheduled(index, create_drug("Autrinib"), "autre", 1)
    call_command("publish_scheduled", verbosity=0)
    live = DrugSheetPage.objects.filter(live=True)
    assert {page.slug for page in live} == {first.slug, other.slug}
    message = Message.objects.get(kind="pages.schedule_cancelled")
    assert message.address == owner.email
    assert second.title in message.subject
    call_command("publish_scheduled", verbosity=0)
    assert Message.objects.count() == 1, "told once"


def complete(today, phone="0561000000"):
    """Return the form data for a drug sheet's contact and validation fields."""
    contact_fields = {
        "label": "Pharmacie",
        "place": "",
        "phone": phone,
        "email": "a@exemple.invalid",
        "hours": "",
    }
    return {
        "sections": streamfield([("purpose", rich_text("<p>Il soigne.</p>"))]),
        "contacts": streamfield([("contact", contact_fields)]),
        "validator": "Groupe des pharmaciens",
        "validated_on": str(today),
        "review_due": str(today + timedelta(days=700)),
    }


def test_publishing_requires_contact_validator_and_validation_date(index, editor_client):
    sheet_drug = create_drug()
    today = timezone.localdate()
    url = reverse("wagtailadmin_pages:add", args=["knowledge", "drugsheetpage", index.pk])
    response = editor_client.post(url, get_form_data(sheet_drug))
    assert response.context["form"].errors.keys() == {
        "sections", "contacts", "validator", "validated_on", "review_due"
    }  # fmt: skip
    assert "Indiquez le groupe ou l’instance qui a validé la fiche" in response.text
    already_due = complete(today) | {"review_due": str(today)}
    for invalid_fields in (complete(today, phone=""), already_due, complete(today + timedelta(days=1))):
        assert editor_client.post(url, get_form_data(sheet_drug, **invalid_fields)).context[
            "form"
        ].errors.keys() & {"contacts", "review_due", "validated_on"}
    # An incomplete draft is saved, lists what is missing, and cannot be published any other way.
    draft = {key: value for key, value in get_form_data(sheet_drug).items() if key != "action-publish"}
    editor_client.post(url, draft)
    page = DrugSheetPage.objects.get()
    edit = editor_client.get(reverse("wagtailadmin_pages:edit", args=[page.pk])).text
    assert "À corriger avant publication" in edit and "Indiquez qui appeler" in edit
    bulk_publish_url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    editor_client.post(f"{bulk_publish_url}?id={page.pk}&next=/admin/", {"include_descendants": ""})
    assert not DrugSheetPage.objects.live().exists()


def test_form_publishes_first_drug_sheet_and_rejects_duplicate(index, editor_client):
    sheet_drug = create_drug()
    url = reverse("wagtailadmin_pages:add", args=["knowledge", "drugsheetpage", index.pk])
    editor_client.post(url, get_form_data(sheet_drug, **complete(timezone.localdate())))
    assert DrugSheetPage.objects.live().get().drug == sheet_drug
    response = editor_client.post(url, get_form_data(sheet_drug, slug="encore"))
    assert "déjà publiée pour ce public" in response.text
    assert DrugSheetPage.objects.count() == 1


def test_copied_drug_sheet_has_no_drug(client, index):
    original = create_drug_sheet(index, create_drug())
    copy = original.copy(update_attrs={"slug": "copie", "title": "Copie"}, keep_live=True)
    assert copy.drug is None
    assert client.get(copy.url).status_code == 200
    assert "Copie" not in client.get(index.url).text


def test_preview_shows_draft_content(index):
    drug_sheet = create_drug_sheet(index, create_drug(), summary="Résumé en préparation")
    assert "Résumé en préparation" in drug_sheet.make_preview_request().render().text


def test_drug_rejects_invalid_code():
    with pytest.raises(ValidationError) as excinfo:
        Drug(name="Démotinib", cis_codes="6000123").clean()
    assert "huit chiffres" in str(excinfo.value)


@given(st.lists(st.integers(0, 99_999_999).map("{:08}".format)), st.sampled_from([" ", ",", ";", "\n", ", "]))
def test_codes_are_parsed_with_any_separator(codes, mark):
    assert parse_cis_codes(mark.join(codes)) == list(dict.fromkeys(codes))


@given(st.text())
def test_invalid_code_is_named_in_error(text):
    try:
        codes = parse_cis_codes(text)
    except ValueError as error:
        assert str(error) in text
    else:
        assert all(len(code) == 8 and code.isdigit() and code.isascii() for code in codes)


def test_staff_manage_drugs_and_count_drug_sheets_by_year(index, officer_client):
    sheet_drug = create_drug("Démotinib")
    create_drug_sheet(index, sheet_drug, issued_on="2014-05-01")
    create_drug_sheet(index, sheet_drug, "professionals", issued_on="2015-05-01")
    create_drug_sheet(index, create_drug("Autremab"), issued_on="2015-06-01")
    assert "Démotinib" in officer_client.get(reverse("drugs:index"), {"q": "demo"}).text
    assert "Fiche professionnels" in officer_client.get(reverse("drugs:inspect", args=[sheet_drug.pk])).text
    report = officer_client.get(reverse("knowledge_drug_sheets_by_year"))
    assert "3 fiches en ligne" in report.text
    table = b"".join(officer_client.get(reverse("knowledge_drug_sheets_by_year"), {"export": "csv"})).decode(
        "utf-8-sig"
    )
    assert "2015;1;1;2;2;1;3" in table
    assert "2014;1;0;1;1;0;1" in table


def test_drug_pages_are_restricted_to_their_place_in_the_tree():
    assert DrugSheetPage.allowed_parent_page_models() == [DrugIndexPage]
    assert DrugIndexPage.allowed_subpage_models() == [DrugSheetPage]


def test_callout_is_shown_as_text_and_not_as_its_markup(client, index):
    callout = ("callout", {"tone": "warning", "title": "", "text": "<p>Appelez <b>aussitôt</b>.</p>"})
    assert (
        "<b>aussitôt</b>" in client.get(create_drug_sheet(index, create_drug(), sections=[callout]).url).text
    )


def test_search_leaves_out_the_file_of_a_sheet_that_has_its_own_text(index):
    copy = create_document("Copie")
    whole = create_document("Fiche entière")
    create_drug_sheet(index, create_drug(), pdf=copy)
    create_drug_sheet(index, create_drug("Autre"), sections=[], pdf=whole)
    assert [pk for pk, row in get_document_metadata([copy.pk, whole.pk]).items() if row.has_page] == [copy.pk]


def test_editor_shows_what_publication_requires_on_its_first_tab():
    content, promotion = DrugSheetPage.get_edit_handler().children[:2]
    assert set(PUBLICATION_CHECK_FIELDS) <= set(content.get_form_options()["fields"])
    assert "review_due" not in promotion.get_form_options()["fields"]
