"""Tests of the guideline admin views: status list, detail page, actions and reader feedback."""

import re

from django.urls import reverse

from association.people.models import Specialty
from knowledge.guidelines.services import reviews
from knowledge.models import GuidelineFeedback
from tests import factories
from tests.knowledge import making
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture


def detail_page(lifecycle):
    return reverse("guideline:inspect", args=[lifecycle.pk])


def action_url(lifecycle, slug):
    return reverse(f"guideline:{slug}", args=[lifecycle.pk])


def test_list_shows_what_blocks_each_guideline(site, officer):
    making.published(site, title="Publié")
    making.draft(
        site, title="Incomplet", authors=[making.author(declared=False, last_name="Oubli")], method=""
    )
    page = officer.get(reverse("guideline:index")).text
    assert "La méthode n’est pas décrite." in page
    assert "En vigueur" in page
    filtered = officer.get(reverse("guideline:index") + "?state=drafting").text
    assert "Incomplet" in filtered
    assert "Publié</a>" not in filtered
    exported = officer.get(reverse("guideline:index") + "?export=csv")
    assert "Oubli" in exported.getvalue().decode()


def test_list_query_count_is_constant(site, officer):
    making.draft(site)
    baseline = count_page_queries(officer, reverse("guideline:index"))
    making.draft(site)
    assert count_page_queries(officer, reverse("guideline:index")) == baseline


def test_detail_page_explains_why_publication_is_blocked(site, editor):
    status = making.draft(site, sources=[])
    page = editor.get(detail_page(status)).text
    assert "Points bloquants" in page
    assert "Aucune source nationale ou internationale" in page
    assert "Relecture externe : aucun relecteur n’a répondu." in page
    assert "Soumettre à la relecture" in page
    assert "Publier</" not in page


def test_detail_page_warns_of_missing_specialty(site, editor):
    status = making.draft(site)
    page = status.page.get_latest_revision_as_object()
    page.required_specialties.add(Specialty.objects.get(code="SM37"))
    page.save_revision()
    html = editor.get(detail_page(status)).text
    assert "Aucun auteur de ces spécialités attendues" in html


def test_editor_takes_draft_to_publication_through_admin_views(site, editor):
    author = making.author(declared=False, last_name="Oubli")
    status = making.draft(site, authors=[author])
    editor.post(action_url(status, "soumettre"))
    today = factories.today().isoformat()
    for stage in ("internal", "external"):
        data = {"stage": stage, "person": factories.person().pk, "on": today}
        editor.post(action_url(status, "demander-relecture"), data)
        review = status.page.reviews.get(stage=stage)
        editor.post(
            action_url(status, "noter-avis"), {"review": review.pk, "answer": "favourable", "on": today}
        )
        editor.post(action_url(status, "clore-relecture"))
    refused = editor.post(action_url(status, "valider"), {"body": "Conseil scientifique", "on": today})
    assert "Oubli n’a pas de déclaration d’intérêts à jour" in refused.text
    making.declare_interests(person=author, nothing_to_declare=True, source="paper")
    editor.post(action_url(status, "valider"), {"body": "Conseil scientifique", "on": today})
    editor.post(action_url(status, "publier"))
    assert making.get_guideline_status(status.page).state == "published"
    assert editor.get(detail_page(status)).status_code == 200


def test_page_editor_links_to_detail_page_and_actions(site, editor):
    status = making.validated(making.draft(site))
    page = editor.get(reverse("wagtailadmin_pages:edit", args=[status.page_id])).text
    assert detail_page(status) in page
    assert action_url(status, "publier") in page
    assert "son texte est verrouillé" in page
    listing = editor.get(reverse("wagtailadmin_explore", args=[making.index(site).pk])).text
    assert "Suivi du référentiel" in listing


def test_guideline_editor_can_choose_authors_by_name(site, officer):
    factories.person(first_name="Anne", last_name="Choisie")
    url = reverse("wagtailadmin_pages:add", args=["knowledge", "guidelinepage", making.index(site).pk])
    choosers = {
        link: officer.get(link) for link in re.findall('data-chooser-url="([^"]+)"', officer.get(url).text)
    }
    assert [link for link, response in choosers.items() if response.status_code != 200] == []
    assert "Choisie" in choosers[reverse("guideline_author_chooser:choose")].text


def test_reviewer_is_created_on_the_spot_by_those_who_may_add_people(admin_client, officer):
    url = reverse("guideline_author_chooser:create")
    assert officer.post(url, {"new-last_name": "Relectrice"}).status_code == 302
    assert "Relectrice" in admin_client.post(url, {"new-last_name": "Relectrice"}).json()["result"]["title"]


@shared_fixture
def status(site):
    return making.published(site)


def test_dispatch_page_reports_when_there_is_no_recipient(status, editor):
    page = editor.get(action_url(status, "diffuser")).text
    assert "Il ne reste aucun destinataire" in page


def test_withdrawal_requires_reason_and_revision_shows_its_reason(status, editor):
    editor.post(action_url(status, "retirer"), {"reason": ""})
    assert making.get_guideline_status(status.page).state == "published"
    editor.post(action_url(status, "reviser"), {"trigger": "due", "reason": "Échéance"})
    assert making.get_guideline_status(status.page).state == "under_revision"
    assert "Échéance" in editor.get(detail_page(status)).text


def test_feedback_is_read_and_handled_once(status, officer):
    feedback = GuidelineFeedback.objects.create(
        page=status.page, version=1, reader_type="patient", usefulness="no", message="Trop long"
    )
    assert "Trop long" in officer.get(reverse("guidelinefeedback:inspect", args=[feedback.pk])).text
    url = reverse("guidelinefeedback:traiter", args=[feedback.pk])
    officer.post(url, {"outcome": "Résumé ajouté"})
    officer.post(url, {"outcome": "Encore"})
    feedback.refresh_from_db()
    assert feedback.outcome == "Résumé ajouté"


def test_dashboard_shows_pending_tasks(site, editor):
    status = making.draft(site)
    reviews.submit(lifecycle=status)
    page = editor.get(reverse("wagtailadmin_home")).text
    assert "Référentiels en relecture ou à publier" in page
