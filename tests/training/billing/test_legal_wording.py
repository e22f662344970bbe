"""Tests of the wording that the Code du travail requires. Each test names its article."""

from importlib import import_module

import pytest
from django.apps import apps

from association.finance.models import FinanceSettings
from association.finance.services.files import get_invoice_pdf
from association.organisations.models import Region, TerritorySettings
from cms.core.errors import BusinessRuleError
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import mark_attended
from tests.training.registration.helpers import create_professional
from training.billing.content import describe_activity_declaration
from training.billing.documents import render_billing_pdf
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession, TrainingProvider
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db

MIGRATION = import_module("training.billing.migrations.0011_move_document_files")


@shared_fixture
def trainee(session):
    TrainingProvider.objects.update(nda_number="76 81 00000 81")
    fee = {"payer": "person", "billed_to": "1 rue X\nAlbi"}
    return register(session=session, person=create_professional(), fee=fee)[0]


def issue_document(kind):
    session = CourseSession.objects.get()
    return issue(session=session, payer=get_session_payers(session)[0].key, kind=kind, send=False)


def says(pdf, sentence):
    return "".join(sentence.split()) in "".join(parse_pdf(pdf).words.split())


def test_contract_states_each_item_of_article_l6353_4(trainee):
    CourseSession.objects.update(modality="remote")
    pdf = render_billing_pdf(issue_document("agreement"))
    sentences = (
        *("action de formation", "7 heures", "Mises en situation", "Choisir ses mots", "20 stagiaires"),  # 1°
        "Prérequis : aucun",  # 2°
        *("100 % de la durée", "Jeux de rôle filmés", "Quiz final", "certificat de réalisation"),  # 3°
        "Oncologue, CH d’essai",  # 4°
        *("se règle sous 30 jours", "cessation anticipée de la formation ou d’abandon"),  # 5°
    )
    assert [sentence for sentence in sentences if not says(pdf, sentence)] == []


def test_contract_that_would_be_void_under_article_l6353_4_is_refused(trainee):
    Course.objects.update(programme="<p> </p>", teaching_methods="", evaluation="", objectives="")
    trainee.session.course.team.all().delete()
    missing = "les objectifs, le programme, les méthodes pédagogiques, l’évaluation et les intervenants"
    with pytest.raises(BusinessRuleError, match=missing):
        issue_document("agreement")
    assert issue_document("quote")


def test_quote_contract_and_invoice_state_the_number_as_article_r6351_6_requires(trainee):
    pdfs = [render_billing_pdf(issue_document(kind)) for kind in ("quote", "agreement")]
    mark_attended(trainee)
    sentence = (
        "Déclaration d’activité enregistrée sous le numéro 76 81 00000 81 auprès du préfet de région "
        "d’Occitanie"
    )
    assert all(says(pdf, sentence) for pdf in [*pdfs, get_invoice_pdf(issue_document("invoice"))])


def test_number_from_a_former_region_names_the_region_of_the_network():
    course = Course(provider=TrainingProvider(nda_number="83 63 00000 63"))
    TerritorySettings.objects.all().delete()
    with pytest.raises(BusinessRuleError, match="région du réseau"):
        describe_activity_declaration(course)
    TerritorySettings.objects.create(region=Region.objects.get(code="84"))
    assert describe_activity_declaration(course).endswith("région d’Auvergne-Rhône-Alpes.")


def test_course_page_advertises_the_number_as_article_l6352_12_requires(trainee, site, client):
    page = client.get(f"{site.catalogue.url}{trainee.session.course.slug}/").text
    sentence = "Enregistrée sous le numéro 76 81 00000 81. Cet enregistrement ne vaut pas agrément de l’État."
    assert sentence in page and page.count("76 81 00000 81") == 1
    assert "Jeux de rôle filmés" in page


def test_agreement_of_version_1_2_keeps_its_clauses(trainee):
    document = issue_document("agreement")
    session = document.session
    content = dict(document.content)
    del document.content["course_clauses"], document.content["payment_clauses"]
    document.content["conditions"] = {
        "capacity": session.capacity or 0,
        "registered": session.taken,
        "remote_percent": 0,
        "methods": session.course.teaching_methods,
        "payment_days": FinanceSettings.current().training_payment_days,
        "has_options": False,
    }
    document.save()
    MIGRATION.convert_content(apps, None)
    document.refresh_from_db()
    assert document.content == content


def test_agreement_of_version_1_0_does_not_gain_the_new_wording(trainee):
    document = issue_document("agreement")
    content = document.content
    del (
        content["course_clauses"],
        content["payment_clauses"],
        content["replaces"],
        content["is_flat"],
        content["seller"]["declaration"],
    )
    content["seller"]["activity_number"] = "76 81 00000 81"
    document.save()
    MIGRATION.convert_content(apps, None)
    document.refresh_from_db()
    pdf = render_billing_pdf(document)
    assert says(pdf, "Déclaration d’activité n° 76 81 00000 81")
    assert not any(says(pdf, words) for words in ("préfet", "Effectif", "abandon"))
