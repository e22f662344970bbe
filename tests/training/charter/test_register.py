"""Tests of the public register of training funding."""

import csv
import io
import re

import pytest
from django.urls import reverse

from association.finance.models import Invoice
from cms.backoffice.roles import Role
from cms.core.modules import Module
from cms.site.search import index_rebuild
from tests.association.finance.factories import make_invoice, set_finance_settings
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.charter import register
from training.charter.models import FundingLine
from training.charter.services import funding

pytestmark = pytest.mark.django_db


@shared_fixture
def funded(site):
    course = training_factories.create_course()
    training_factories.publish_with_charter(
        course,
        payers=[
            training_factories.create_funder(),
            training_factories.create_funder("Agence", "public", signed=False),
        ],
        budget=10_000,
    )
    training_factories.publish_with_charter(training_factories.create_course("Sans industrie"))
    return course


def test_register_lists_funders_and_courses_without_funding(funded, client):
    text = client.get("/financements/").text
    for expected_text in ("Laboratoire Exemple", "Agence", "1 000,00", "Sans industrie", "5 %"):
        assert expected_text.replace(" 000", "\u202f000").replace(" %", " %") in text
    assert "1\u202f000,00 € sur 20\u202f000,00 €" in text
    assert "<td>Laboratoire Exemple<br>" in text
    assert "<td>Laboratoire Exemple<br>" not in client.get("/financements/?financeur=Agence").text
    assert client.get("/financements/fi99999/").status_code == 404


@pytest.mark.search_index
def test_register_is_linked_from_catalogue_courses_and_search(funded, client):
    index_rebuild.rebuild()
    assert 'href="/financements/"' in client.get("/formations/").text
    course_html = client.get(f"/formations/{funded.slug}/").text
    assert 'href="/financements/"' in course_html and ">Entreprise</span>" in course_html
    [charter_url] = re.findall(r'href="(/financements/charte-\d+\.pdf)"', course_html)
    response = client.get(charter_url)
    assert b"".join(response.streaming_content).startswith(b"%PDF")
    assert response["X-Robots-Tag"] == "noindex"
    assert (
        "/financements/?financeur=Laboratoire+Exemple" in client.get("/recherche/?q=laboratoire+exemple").text
    )


def test_never_published_charter_is_hidden(site, client):
    charter = training_factories.complete_and_sign_charter(training_factories.create_course())
    assert client.get(f"/financements/charte-{charter.pk}.pdf").status_code == 404


def test_entry_keeps_its_url_and_shows_corrections(funded, client):
    line = FundingLine.objects.get(funder__name="Laboratoire Exemple")
    url = f"/financements/{line.reference.lower()}/"
    funding.change_line(line=line, amount=1500)
    assert "1\u202f500" not in client.get(url).text, "nobody signed it yet"
    training_factories.publish_next_charter(funded)
    text = client.get(url).text
    assert "1\u202f500" in text
    assert "Corrections" in text and "1\u202f000" in text


def test_withdrawn_entry_is_marked_as_withdrawn(funded, client):
    line = FundingLine.objects.get(funder__name="Agence")
    funding.remove_line(line=line)
    training_factories.publish_next_charter(funded)
    assert "a été retiré" in client.get(f"/financements/{line.reference.lower()}/").text
    assert "Financement retiré" in client.get("/financements/?financeur=Agence").text


def test_export_uses_open_schema_columns(funded, client):
    response = client.get("/financements/financements.csv?financeur=Agence")
    [row] = csv.DictReader(io.StringIO(response.text))
    columns = ("nomAttribuant", "montant", "pourcentageSubvention")
    assert [row[name] for name in columns] == ["Agence", "1000.00", "0.1000"]
    lines = client.get("/financements/financements.json").json()["subventions"]
    assert {line["nomAttribuant"] for line in lines} == {"Agence", "Laboratoire Exemple"}


def test_the_charter_is_public_once_adopted(site, client):
    assert client.get("/financements/charte/").status_code == 404
    training_factories.get_or_adopt_text()
    assert "Le réseau choisit seul les thèmes" in client.get("/financements/charte/").text


def test_yearly_share_is_computed_from_budgets(funded):
    meter = register.measure_dossiers(register.latest_versions(register.get_dossiers()))
    assert (meter.budget, meter.industry, meter.share) == (20_000, 1000, 5)


def test_line_is_invoiced_from_its_page_and_the_register_shows_its_invoices(
    funded, client, staff_client, disable_modules
):
    set_finance_settings()
    line = FundingLine.objects.get(funder__kind="industry")
    page_url = reverse("fundingcharter:inspect", args=[line.charter_id])
    url = reverse("fundingcharter:invoice", args=[line.pk])
    manager = staff_client(Role.TRAINING_MANAGER)
    assert url in manager.get(page_url).text
    values = {field.name: field.value() or "" for field in manager.get(url).context["form"]}
    invoice_page = manager.post(url, values | {"customer_address": "Lyon"}, follow=True)
    assert "Voir le financement" in invoice_page.text
    assert "déjà facturé" in manager.get(url, follow=True).text
    assert "status" not in manager.get(reverse("fundingcharter:line", args=[line.pk])).context["form"].fields

    tie_url = reverse("fundingcharter:tie", args=[make_invoice(200, source="other").pk])
    tied = staff_client(Role.ACCOUNTANT).post(tie_url, {"line": line.reference}, follow=True)
    assert "Créez un avoir" in tied.text

    disable_modules(Module.BILLING)
    manager = staff_client(Role.TRAINING_MANAGER)
    assert manager.get(url).status_code == 404
    page = manager.get(page_url).text
    assert all(row.number in page and row.get_backoffice_url() not in page for row in Invoice.objects.all())
    for public_url in ("/financements/", f"/formations/{funded.slug}/"):
        assert "Facturé&nbsp;: 1\u202f200,00" in client.get(public_url).text
    assert ",1200.00," in client.get("/financements/financements.csv").text
