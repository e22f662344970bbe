"""Tests of printing a guideline and of sending it to non-members."""

from wagtail.models import Collection, CollectionViewRestriction

from association.organisations.models import Partnership
from association.people.models import Specialty
from association.people.services.consents import record_consent
from cms.documents.html_parts import html_to_parts
from cms.mail.models import Message
from knowledge.guidelines.services import publication
from newsletter.audiences.services.preferences import record_preference
from tests import factories
from tests.body_blocks import build_all_blocks
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.knowledge import factories as knowledge_factories

CALLOUT = ("callout", {"tone": "warning", "title": "Fièvre", "text": "<p>Appelez <b>aussitôt</b>.</p>"})
TABLE = (
    "table",
    {"caption": "Doses", "cells": "Poids\tDose\n50 kg\t#import 12 mg", "row_titles": True, "source": ""},
)


def test_both_pdfs_contain_published_text_not_draft(site, client):
    body = [("paragraph", "<h3>Bilan</h3><ol><li>Scanner<ul><li>injecté</li></ul></li></ol>"), CALLOUT, TABLE]
    status = knowledge_factories.create_published_guideline(site, body=[*body, knowledge_factories.TREE])
    publication.revise(lifecycle=status, trigger="due", sentence="Échéance")
    status.page.introduction = "Brouillon secret"
    status.page.save_revision()
    full_pdf, summary_pdf = (
        parse_pdf(client.get(f"{status.page.url}{suffix}/").content)
        for suffix in ("a-imprimer", "en-une-page")
    )
    for expected in (
        "Scanner",
        "injecté",
        "aussitôt",
        "#import 12 mg",
        "Si A, alors B.",
        "Récidive",
        "INCa",
    ):
        assert expected in full_pdf.words
    assert (full_pdf.tagged, summary_pdf.pages) == (True, 1)
    assert [expected in summary_pdf.words for expected in ("aussitôt", "Récidive", "Scanner")] == [
        True,
        True,
        False,
    ]
    assert "secret" not in full_pdf.words + summary_pdf.words


def test_every_kind_of_block_prints(site, client, media):
    status = knowledge_factories.create_published_guideline(site, body=build_all_blocks(pages=[site.news]))
    full_pdf = parse_pdf(client.get(f"{status.page.url}a-imprimer/").content)
    assert full_pdf.tagged and "Image : voir sur le site" not in full_pdf.words
    CollectionViewRestriction.objects.create(
        collection=Collection.get_first_root_node(), restriction_type="login"
    )
    restricted_pdf = client.get(f"{status.page.url}a-imprimer/").content
    assert "Image : voir sur le site" in parse_pdf(restricted_pdf).words
    assert b"/Figure" not in restricted_pdf


def test_pdf_flags_withdrawal_and_empty_summary_is_not_offered(site, client):
    status = knowledge_factories.create_published_guideline(site, situations=[], patient_summary="")
    publication.withdraw(lifecycle=status, reason="Remplacé")
    assert "ne doit plus être suivi" in parse_pdf(client.get(f"{status.page.url}a-imprimer/").content).words
    assert "en-une-page" not in client.get(status.page.url).text
    assert client.get(f"{status.page.url}en-une-page/").status_code == 404


def test_pdf_headings_skip_no_level():
    assert [part["level"] for part in html_to_parts("<h4>a</h4><h2>b</h2><h5>c</h5><h5>d</h5>")] == [
        2,
        2,
        3,
        3,
    ]


def test_dispatch_reaches_general_practitioners_and_partners_once(site, editor_client):
    status = knowledge_factories.create_published_guideline(site)
    general_practice = Specialty.objects.get(code="SM54")
    doctors = [
        factories.create_person(email=f"{name}@ville.invalid")
        for name in ("membre", "autre", "refus", "stop")
    ]
    for doctor in doctors:
        doctor.specialties.add(general_practice)
    factories.create_representative(doctors[0])
    record_consent(person=doctors[2], purpose="newsletters", given=False, source="spoken")
    record_preference(subscriber=doctors[3], newsletter=None, is_subscribed=False, source="link")
    partner = factories.OrganisationFactory(email="ligue@partenaire.invalid")
    Partnership.objects.create(organisation=partner, kind="association", start_on=factories.today())
    for audiences in (["membres"], ["ville", "partenaires"], ["ville"]):
        editor_client.post(f"/admin/referentiels/diffuser/{status.pk}/", {"audiences": audiences})
    messages = Message.objects.filter(kind="knowledge.dispatch").order_by("pk")
    assert [(message.address.split("@")[0], "en-une-page" in message.text) for message in messages] == [
        ("membre", False), ("autre", True), ("ligue", False),
    ]  # fmt: skip
    assert "autre@ville.invalid" in get_html(
        editor_client.get(f"/admin/referentiels/destinataires/{status.pk}/")
    )


def test_pdf_preserves_doses_warnings_and_urls(site, client):
    text = '<h3>Palier 1<br/>5 mg</h3><h3>\u200b</h3><p>Dose \uf0b3 5. <a href="https://exemple.invalid/a">Ici</a></p>'
    page = knowledge_factories.create_published_guideline(site, body=[("paragraph", text), CALLOUT]).page
    pdf_text = parse_pdf(client.get(f"{page.url}a-imprimer/").content).words
    assert [fragment for fragment in ("Palier 15", "Dose 5") if fragment in pdf_text] == []
    assert all(fragment in pdf_text for fragment in ("Attention", "exemple.invalid/a"))
