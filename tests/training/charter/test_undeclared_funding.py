"""Tests of what can change around a signed charter: the text, the payers of seats, the dates."""

from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.correspondence.models import Correspondence
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests.factories import UserFactory
from tests.training import factories as training_factories
from tests.training.billing.helpers import SIRET, configure_invoicing
from tests.training.registration.helpers import create_professional
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.charter import register as funding_register
from training.charter.backoffice.charters import charters_to_publish_panel, undeclared_companies_panel
from training.charter.backoffice.missing_items import describe_missing_items
from training.charter.models import Funder, IndependenceThresholds
from training.charter.points_to_check import get_points_to_check, get_warnings_since_signature
from training.charter.services import approval, funding
from training.charter.services.content import get_unmet_requirements, latest_charter
from training.charter.services.self_declaration import get_review_reason
from training.charter.services.versions import update_charter
from training.registration.services.registering import register

COMPANY = "Laboratoires Fictiva"


def test_company_named_after_signature_is_shown_until_reviewed(site, client):
    training_factories.create_funder(COMPANY)
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    course.programme = "<p>Accueil</p><p>Buffet <b>Ficti</b>va</p>"
    course.save()
    for url in (f"/formations/{course.slug}/", "/financements/"):
        page = client.get(url).text
        assert "à vérifier" in page and COMPANY in page and "Aucun financement industriel" not in page
    assert undeclared_companies_panel(UserFactory()).count == 1

    [point] = get_points_to_check(update_charter(course=course))
    assert f"cite {COMPANY}" in point
    training_factories.publish_next_charter(course)
    assert not funding_register.RegisterSearch({}).under_review
    assert update_charter(course=course) is None


@pytest.mark.django_db
@pytest.mark.parametrize(("payer", "field"), [("fund", "fund"), ("employer", "billed_to")])
def test_company_that_pays_a_seat_is_reported_and_gets_no_document(payer, field):
    configure_invoicing()
    company = training_factories.create_funder(COMPANY)
    course = training_factories.create_course(price=390)
    session = training_factories.create_session(course)
    charter = training_factories.publish_with_charter(course)
    fee = {"payer": payer, "billed_to": "CH d’essai\nAlbi"} | {field: "fictiva\n1 rue Haute, Paris"}
    register(session=session, person=create_professional(1), fee=fee)
    with pytest.raises(BusinessRuleError, match="entreprise de produits de santé"):
        issue(session=session, payer=get_session_payers(session)[0].key, kind="agreement")
    assert f"{COMPANY} paie 1" in get_warnings_since_signature(charter)[0]
    assert undeclared_companies_panel(UserFactory()).count == 1

    training_factories.add_funding_line(course, company, 390, category="registration")
    assert not get_warnings_since_signature(training_factories.publish_next_charter(course))
    assert undeclared_companies_panel(UserFactory()).count == 0
    assert get_session_payers(session)[0].can_be_issued("agreement") == (payer == "employer")


@pytest.mark.django_db
@pytest.mark.parametrize(("siren", "warnings"), [(None, 1), (SIRET[:9], 1), ("130008048", 0)])
def test_public_body_without_public_siren_is_put_before_reviewer(siren, warnings):
    institute = Funder.objects.create(name="Institut pour la santé", kind="public", siren=siren)
    points = get_points_to_check(
        training_factories.complete_charter(training_factories.create_course(), payers=[institute])
    )
    assert len([point for point in points if "SIREN" in point]) == warnings


@pytest.mark.django_db
@pytest.mark.parametrize(("seats", "warnings"), [(20, 1), (350, 0)])
def test_budget_is_compared_with_hours_and_seats(seats, warnings):
    course = training_factories.create_course()
    training_factories.create_session(course, capacity=seats)
    assert (
        len(get_points_to_check(training_factories.complete_charter(course, budget=Decimal(90_000))))
        == warnings
    )


def add_session_next_year(course):
    return training_factories.create_session(course, days=(date(today().year + 1, 3, 12) - today()).days)


@pytest.mark.django_db
def test_course_prepared_for_next_year_is_published_now_and_counts_then():
    course = training_factories.create_course()
    add_session_next_year(course)
    charter = training_factories.complete_and_sign_charter(
        course, payers=[training_factories.create_funder()]
    )
    assert charters_to_publish_panel(UserFactory()).count == 1
    approval.publish(charter=charter)
    assert [dossier.year for dossier in funding_register.get_dossiers()] == [today().year + 1]


@pytest.mark.django_db
def test_session_outside_signed_year_asks_for_another_charter():
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    add_session_next_year(course)
    [warning] = get_warnings_since_signature(latest_charter(course))
    assert "Préparer une autre année" in warning


@pytest.mark.django_db
def test_speaker_title_and_sign_up_link_are_read():
    training_factories.create_funder(COMPANY)
    course = training_factories.create_course()
    training_factories.create_session(course, registration_url="https://evenements.pfizer.invalid/soiree")
    trainer = course.team.first().trainer
    trainer.qualifications = f"Directeur médical, {COMPANY}"
    trainer.save()
    assert f"cite {COMPANY} et Pfizer" in get_review_reason(latest_charter(course))


@pytest.mark.django_db
def test_funder_is_recognised_under_its_usual_name():
    course = training_factories.create_course(price_note="Avec le soutien de MSD")
    charter = training_factories.publish_with_charter(
        course, payers=[training_factories.create_funder("MSD France SAS")]
    )
    assert not [point for point in get_points_to_check(charter) if "cite" in point]
    assert not get_warnings_since_signature(charter)


@pytest.mark.django_db
def test_agency_cannot_have_documents_sent_to_a_company():
    configure_invoicing()
    course = training_factories.create_course(price=390)
    session = training_factories.create_session(course)
    training_factories.publish_with_charter(course)
    fee = {"payer": "employer", "billed_to": "Agence Congrès\nParis", "billing_email": "a@novartis.invalid"}
    register(session=session, person=create_professional(1), fee=fee)
    with pytest.raises(BusinessRuleError, match=r"Novartis est une entreprise.*ne doit pas recevoir le nom"):
        issue(session=session, payer=get_session_payers(session)[0].key, kind="agreement")


@pytest.mark.django_db
def test_excess_share_stops_the_submission_and_a_raised_budget_is_shown_to_the_signer():
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", year_blocking=20)
    course = training_factories.create_course()
    charter = training_factories.complete_charter(course, budget=Decimal(12_000))
    arguments = {"nothing_received": False, "commitments": list(charter.commitments)}
    funding.declare_budget(charter=charter, budget=Decimal(12_000), **arguments)
    training_factories.add_funding_line(course, training_factories.create_funder(), 3000)
    assert (
        "des formations de l’année"
        in describe_missing_items(get_unmet_requirements(latest_charter(course)))[0]
    )
    with pytest.raises(BusinessRuleError, match="Il manque encore"):
        training_factories.send_for_signature(charter)

    funding.declare_budget(charter=charter, budget=Decimal(40_000), reason="Salle", **arguments)
    assert "en financeraient 25" in " ".join(
        get_points_to_check(training_factories.send_for_signature(charter))
    )


@pytest.mark.django_db
def test_email_that_names_an_undeclared_company_must_be_confirmed(staff_client):
    course = training_factories.create_course()
    session = training_factories.create_session(course)
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder("Roche SAS")])
    register(session=session, person=create_professional(1))
    client = staff_client(Role.TRAINING_MANAGER)
    url = reverse("registration:write")
    checkbox = 'type="checkbox" name="confirms_companies"'
    assert checkbox not in client.get(url).text
    client.post(url, {"subject": "Dîner", "body": "Merci à Roche"})
    message = {"subject": "Dîner", "body": f"<p>Rupture de stock aux <b>{COMPANY}</b></p>"}
    page = client.post(url, message).text
    assert "cite Fictiva" in page
    assert checkbox in page
    assert Correspondence.objects.count() == 1
    for _ in range(2):
        client.post(url, message | {"confirms_companies": "on"})
    assert AuditEntry.objects.get(action="registration.write").user
    assert Correspondence.objects.count() == 2
