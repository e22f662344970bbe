"""Tests of the guideline admin views: status list, detail page, actions and reader feedback."""

import re

from django.urls import reverse

from association.people.models import Specialty
from tests import factories
from tests.knowledge import factories as knowledge_factories
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture


def detail_page(lifecycle):
    return reverse("guideline:inspect", args=[lifecycle.pk])


def action_url(lifecycle, slug):
    return reverse(f"guideline:{slug}", args=[lifecycle.pk])


def test_list_shows_what_blocks_each_guideline(site, officer_client):
    knowledge_factories.create_published_guideline(site, title="Publié")
    knowledge_factories.create_draft(
        site,
        title="Incomplet",
        authors=[knowledge_factories.create_author(declared=False, last_name="Oubli")],
        method="",
    )
    page = officer_client.get(reverse("guideline:index")).text
    assert "La méthode n’est pas décrite." in page
    assert "En vigueur" in page
    filtered = officer_client.get(reverse("guideline:index") + "?state=drafting").text
    assert "Incomplet" in filtered
    assert "Publié</a>" not in filtered
    exported = officer_client.get(reverse("guideline:index") + "?export=csv")
    assert "Oubli" in exported.getvalue().decode()


def test_list_query_count_is_constant(site, officer_client):
    knowledge_factories.create_draft(site)
    baseline = count_page_queries(officer_client, reverse("guideline:index"))
    knowledge_factories.create_draft(site)
    assert count_page_queries(officer_client, reverse("guideline:index")) == baseline


def test_detail_page_warns_of_missing_specialty(site, editor_client):
    status = knowledge_factories.create_draft(site)
    page = status.page.get_latest_revision_as_object()
    page.required_specialties.add(Specialty.objects.get(code="SM37"))
    page.save_revision()
    html = editor_client.get(detail_page(status)).text
    assert "Aucun auteur de ces spécialités attendues" in html


def test_editor_takes_draft_to_publication_through_admin_views(site, editor_client):
    author = knowledge_factories.create_author(declared=False, last_name="Oubli")
    status = knowledge_factories.create_draft(site, authors=[author])
    editor_client.post(action_url(status, "soumettre"))
    today = factories.today().isoformat()
    for stage in ("internal", "external"):
        data = {"stage": stage, "person": factories.create_person().pk, "on": today, "due_on": today}
        editor_client.post(action_url(status, "demander-relecture"), data)
        review = status.page.reviews.get(stage=stage)
        editor_client.post(
            reverse("requests:note", args=["relecture", review.pk]),
            {"answer": "favourable", "noted_on": today},
        )
        editor_client.post(action_url(status, "clore-relecture"))
    refused = editor_client.post(action_url(status, "valider"), {"body": "Conseil scientifique", "on": today})
    assert "Oubli n’a pas de déclaration d’intérêts à jour" in refused.text
    knowledge_factories.declare_interests(person=author, nothing_to_declare=True, source="paper")
    editor_client.post(action_url(status, "valider"), {"body": "Conseil scientifique", "on": today})
    editor_client.post(action_url(status, "publier"))
    assert knowledge_factories.get_guideline_status(status.page).state == "published"
    assert editor_client.get(detail_page(status)).status_code == 200


def test_guideline_editor_can_choose_authors_by_name(site, officer_client):
    factories.create_person(first_name="Anne", last_name="Choisie")
    url = reverse(
        "wagtailadmin_pages:add",
        args=["knowledge", "guidelinepage", knowledge_factories.get_or_create_index(site).pk],
    )
    choosers = {
        link: officer_client.get(link)
        for link in re.findall('data-chooser-url="([^"]+)"', officer_client.get(url).text)
    }
    assert [link for link, response in choosers.items() if response.status_code != 200] == []
    assert "Choisie" in choosers[reverse("guideline_author_chooser:choose")].text


def test_reviewer_is_created_on_the_spot_by_those_who_may_add_people(admin_client, officer_client):
    url = reverse("guideline_author_chooser:create")
    assert officer_client.post(url, {"new-last_name": "Relectrice"}).status_code == 302
    assert "Relectrice" in admin_client.post(url, {"new-last_name": "Relectrice"}).json()["result"]["title"]


@shared_fixture
def status(site):
    return knowledge_factories.create_published_guideline(site)
