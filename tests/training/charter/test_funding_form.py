"""Tests of the funding form and of the signer's page, from a site that has adopted nothing."""

import pytest
from django.test import Client
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training import factories as training_factories
from tests.training.charter.test_charter_lifecycle import LINK
from training.charter.backoffice.course_part import CharterPart
from training.charter.models import FundingLine
from training.charter.services import interests
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration, require_review
from training.charter.shipped_text import DEFAULT_COMMITMENTS

pytestmark = pytest.mark.django_db
SIGNER = {"signer_name": "Luc Rey", "signer_capacity": "trésorier", "signer_email": "luc@exemple.invalid"}


@pytest.fixture
def manager(client, create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER)
    client.force_login(user)
    return user


def submit(client, course, **changes):
    """Post the funding form as it is shown, with some changes."""
    url = reverse("fundingcharter:financement", args=[latest_charter(course).pk])
    form = client.get(url).context["form"]
    shown = {field.name: field.value() for field in form if field.value() not in (None, False)}
    response = client.post(url, shown | changes)
    assert response.status_code == 302, response.context["form"].errors


def sponsor(row, name, amount):
    values = {
        "name": name,
        "amount": amount,
        "purpose": "Stand",
        "agreement": "C-1",
        "accepted_by": "Claude Petit",
        "accepted_as": "directrice",
    }
    return {f"new{row}_{field}": value for field, value in values.items()}


def test_sponsored_course_is_published_with_one_account_and_a_link(site, client, manager):
    course = training_factories.create_course(price=80)
    session = training_factories.create_two_day_session(course)
    record = client.get(session.get_backoffice_url()).context["primary_action"]
    assert record["label"] == "Publier sans financement industriel"
    assert record["alternative"][0] == "Ajouter un financeur"
    require_review(charter=latest_charter(course), has_company=True, user=manager)
    checklist = CharterPart(course, manager).sections()[0]
    assert sum("À faire" in row[1] for row in checklist.rows) == 8, "all but the title and speakers"
    assert "Les factures porteront la mention" in checklist.rows[-2][2]

    sponsors = sponsor(0, LINK["company"], "3000") | sponsor(1, "Fictiva", "1500")
    for _click in range(2):
        submit(
            client,
            course,
            adoption_decision="CA",
            adopted_on=today(),
            budget="20000",
            commitments=DEFAULT_COMMITMENTS,
            **sponsors,
        )
    assert FundingLine.objects.count() == 2
    assert len(get_emails_to("intervenante@exemple.invalid")) == 1
    interest = latest_charter(course).interests.get()
    interest = interests.answer_by_link(interest=interest, nothing_to_declare=False, links=[LINK])
    examination = {f"interests{interest.declaration_id}_decision": "announced"}
    submit(client, course, send="1", **examination, **SIGNER)

    signer = Client()
    link = extract_link(get_emails_to(SIGNER["signer_email"])[0], "/financement-a-signer/")
    signer.post(link, {"send_back": "1", "note": "Budget à revoir"})
    assert "Budget à revoir" in get_emails_to(manager.email)[-1].text
    assert signer.get(link).status_code == 404
    assert not latest_charter(course).is_changed_since_sent
    submit(client, course, send="1")
    submit(client, course, budget="21000", reason="Salle")
    record = client.get(session.get_backoffice_url())
    assert "le lien du signataire ne fonctionne plus" in record.text
    assert record.context["primary_action"]["label"] == "Renvoyer à la signature"
    assert "a été modifié depuis son envoi" in signer.get(link).text
    submit(client, course, send="1")
    assert "Luc Rey" in client.get(reverse("course:inspect", args=[course.pk]), follow=True).text
    page = signer.get(link)
    assert "qui finance cette formation" in page.text
    assert f"{session.starts_on.day} et {session.starts_on.day + 1} mars" in page.text
    assert course.summary[:12] in page.text
    for _click in range(2):
        assert "Le dossier est signé" in signer.post(link, {"seen": page.context["seen"]}, follow=True).text
    assert get_emails_to(manager.email)[-1].subject.startswith("Page en ligne")
    assert "Luc Rey, trésorier" in signer.get(f"/formations/{course.slug}/").text

    submit(client, course)
    assert latest_charter(course).version == 1, "saving without a change opens no amendment"

    submit(client, course, send="1", **sponsor(2, "Tertia", "500"))
    email = get_emails_to(SIGNER["signer_email"])[-1]
    assert email.subject.startswith("Avenant à signer : «")
    assert "Nouveau financement" in email.text
    link = extract_link(email, "/financement-a-signer/")
    signer.post(link, {"seen": signer.get(link).context["seen"]})
    assert get_emails_to(manager.email)[-1].subject.startswith("Avenant signé : «")


def test_first_sponsor_of_a_live_course_is_announced_while_the_page_stays(site, client, manager):
    course = training_factories.create_course()
    publish_on_declaration(charter=latest_charter(course), user=manager)
    submit(client, course, new0_name="Fictiva", new0_amount="900", new0_purpose="Pause")
    page = Client().get(f"/formations/{course.slug}/").text
    assert "attend sa signature" in page
    assert "Fictiva" in page
    assert "Aucun financement industriel" not in page
    assert "Fictiva" in Client().get("/financements/").text
