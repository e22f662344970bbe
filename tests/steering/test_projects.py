"""Tests of projects, their child records, their public pages and data shared with third parties."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from cms.backoffice.roles import Role
from steering.models import Attachment, Call, Project, Step
from steering.services import save_child_row
from steering.tasks import remind
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.concurrency import run_race, without_locks
from tests.steering import factories as steering_factories
from tests.steering.factories import days_from_today


def line(project, what, of=None):
    return f"/admin/project/ligne/{what}/{project.pk}/" + (f"?ligne={of.pk}" if of else "")


def test_project_requires_governing_body_group_and_lead(director_client):
    form_data = {"title": "Visio", "summary": "Équiper."}
    errors = director_client.post("/admin/project/new/?nature=projet", form_data).context["form"].errors
    assert set(errors) == {"body", "group", "lead"}
    assert "Choisissez un type" in director_client.post("/admin/project/new/?nature=autre", form_data).text
    assert not Project.objects.exists()


def test_public_evaluation_shows_its_evaluator_and_recommendations(director_client, site):
    steering_factories.create_projects_page(site.home)
    form_data = {
        "title": "Évaluation 2026",
        "summary": "Le réseau.",
        "evaluator": "Un cabinet",
        "public": "on",
    }
    director_client.post("/admin/project/new/?nature=evaluation", form_data)
    evaluation = Project.objects.get()
    assert "Ajouter une recommandation" in director_client.get(evaluation.get_backoffice_url()).text
    director_client.post(line(evaluation, "steps"), {"title": "Publier les délais"})
    director_client.logout()
    page = get_html(director_client.get(f"/projets/{evaluation.pk}/"))
    assert all(text in page for text in ("Un cabinet", "Publier les délais", "à faire"))


def test_step_assignee_is_notified_once_then_when_late_unless_project_ended(director_client):
    review = steering_factories.create_project(kind="relecture", title="Côlon")
    anne = factories.create_person(email="anne@chu.invalid")
    for _ in range(2):
        director_client.post(
            line(review, "steps"),
            {"title": "Chapitre 1", "responsible": anne.pk, "due_on": days_from_today(-1)},
        )
    abandoned_phase = review.phases.create(name="abandonne", on=days_from_today(0))
    remind()
    assert steering_factories.get_reminders() == [("anne@chu.invalid", "À faire : Côlon")]
    director_client.post(
        line(review, "phases", abandoned_phase),
        {"name": "abandonne", "on": days_from_today(0), "removed": "on"},
    )
    remind(), remind()
    assert [subject for _, subject in steering_factories.get_reminders()[1:]] == ["Échéance dépassée : Côlon"]
    assert "Ligne retirée" in director_client.get(f"/admin/project/history/{review.pk}/").text


def test_review_needs_a_correspondent(director_client):
    review = steering_factories.create_project(kind="relecture", title="Côlon")
    anne = factories.create_person()
    form = director_client.get(line(review, "steps")).context["form"]
    assert form["title"].value() == "Côlon"
    assert set(director_client.post(line(review, "steps"), {"title": "Côlon"}).context["form"].errors) == {
        "responsible"
    }
    director_client.post(line(review, "steps"), {"title": "Côlon", "responsible": anne.pk})
    assert review.steps.get().responsible == anne


def test_child_record_is_reachable_only_through_its_parent(director_client):
    plan = steering_factories.create_project()
    other = steering_factories.create_project()
    step = other.steps.create(title="Ailleurs")
    for url in (line(plan, "steps", step), line(plan, "agreements")):
        assert director_client.post(url, {"title": "Volé"}).status_code == 404


def test_public_project_page_hides_people_and_private_attachments(director_client, site, media):
    steering_factories.create_projects_page(site.home)
    doctor = factories.create_person(last_name="Discret")
    project = steering_factories.create_project(kind="suivi", public=True, lead=doctor)
    project.steps.create(title="Former", responsible=doctor)
    for title, public in (("Fiche vierge", "on"), ("Budget", "")):
        file = SimpleUploadedFile("a.pdf", steering_factories.PDF)
        director_client.post(line(project, "attachments"), {"title": title, "file": file, "public": public})
    grant = steering_factories.create_agreement(kind="subvention", amount=900, project=project)
    Call.objects.create(
        title="Appel",
        funder="Fonds",
        closes_on=days_from_today(0),
        granted_amount=900,
        project=project,
        agreement=grant,
    )
    director_client.logout()
    page = get_html(director_client.get(f"/projets/{project.pk}/"))
    (summary_document, budget) = Attachment.objects.all()
    assert (
        "Fiche vierge" in page,
        page.count("900 €") + page.count("900,00 €"),
    ) == (True, 1)
    assert "Discret" not in page
    assert "Budget" not in page
    assert director_client.get(f"/projets/pieces/{summary_document.pk}/").getvalue() == steering_factories.PDF
    assert director_client.get(f"/projets/pieces/{budget.pk}/").status_code == 404


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_duplicate_submission_creates_one_row():
    def race(project):
        actions = [lambda: save_child_row(record=project, line=Step(project=project, title="Guide"))] * 2
        run_race(*actions, before=[(Step, "save")])
        return project.steps.count()

    assert race(steering_factories.create_project()) == 1
    with without_locks():
        assert race(steering_factories.create_project()) == 2


def test_awarded_grant_counts_once_and_blocks_project_deletion(director_client):
    project = steering_factories.create_project()
    grant = steering_factories.create_agreement(kind="subvention", amount=900)
    Call.objects.create(
        title="Appel",
        funder="Fonds",
        closes_on=days_from_today(0),
        granted_amount=900,
        project=project,
        agreement=grant,
    )
    assert [grant.amount for grant in project.funding()] == [900]
    assert "en dépend" in director_client.post(f"/admin/project/delete/{project.pk}/", follow=True).text
    assert Project.objects.exists()


def test_project_detail_hides_agreements_without_permission(director_client, staff_client):
    project = steering_factories.create_project()
    steering_factories.create_agreement(kind="subvention", amount=917, project=project)
    assert "917,00" in director_client.get(project.get_backoffice_url()).text
    detail_page = staff_client(Role.OBSERVATORY_MANAGER).get(project.get_backoffice_url())
    assert detail_page.status_code == 200 and "917,00" not in detail_page.text


def test_attachment_form_does_not_expose_file_url(director_client, media):
    project = steering_factories.create_project()
    file = SimpleUploadedFile("a.pdf", steering_factories.PDF)
    director_client.post(line(project, "attachments"), {"title": "Budget", "file": file})
    attachment = project.attachments.get()
    form = director_client.get(line(project, "attachments", attachment)).text
    assert "Un fichier est déjà enregistré" in form and attachment.file.name not in form
