"""Tests of the public guideline pages and their query counts."""

from django.urls import reverse
from wagtail.models import PageViewRestriction

from association.groups.models import GroupsPage, WorkingGroup
from knowledge.models import GuidelineAuthor, GuidelineFeedback
from tests import factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import publish
from tests.queries import count_page_queries


def test_private_guideline_is_hidden_on_every_route(site, client):
    status = knowledge_factories.create_published_guideline(site, title="Réservé")
    PageViewRestriction.objects.create(
        page=status.page, restriction_type=PageViewRestriction.PASSWORD, password="essai"
    )
    assert "Réservé" not in client.get(knowledge_factories.get_or_create_index(site).url).text
    assert "Recommandations" not in client.get(status.page.url).text
    assert client.get(reverse("guideline_feedback", args=[status.page_id])).status_code == 404
    assert "Prise en charge" not in client.get(f"{status.page.url}versions/1/", follow=True).text


def test_page_shows_guideline_metadata(site, client):
    authors = [knowledge_factories.create_author(first_name="Anne", last_name="Martin")]
    status = knowledge_factories.create_draft(site, authors=authors)
    page = status.page.get_latest_revision_as_object()
    page.authors.add(
        GuidelineAuthor(
            person=knowledge_factories.create_author(last_name="Patient"), role="patient", practice="none"
        )
    )
    page.save_revision()
    knowledge_factories.publication.publish(lifecycle=knowledge_factories.validate_draft(status))
    page = client.get(status.page.url).text
    for expected in (
        "Recommandation adaptée à la région", 'href="https://exemple.invalid/texte"', "Anne Martin",
        "Recours régional", "Récidive", "Si A, alors B.", "Si A, alors B.", "30 jours",
        "Cancers du côlon", "Groupe de travail, puis relectures.", "Tous les deux ans.",
        "Ce que ce texte veut dire pour vous.", "1 représentant des patients", "Donner votre avis",
    ):  # fmt: skip
        assert expected in page, expected


def test_working_group_is_linked_while_it_has_a_page(site, client):
    status = knowledge_factories.create_published_guideline(
        site, group=factories.create_working_group(name="Digestif", slug="digestif")
    )
    assert "<dd>Digestif</dd>" in client.get(status.page.url).text
    publish(site.home, GroupsPage(title="Groupes", slug="groupes"))
    page = client.get(status.page.url).text
    assert '<dd><a href="/groupes/digestif/">Digestif</a></dd>' in page
    assert client.get("/groupes/digestif/").status_code == 200
    WorkingGroup.objects.update(is_published=False)
    assert "<dd>Digestif</dd>" in client.get(status.page.url).text


def test_list_query_count_is_constant(site, client):
    knowledge_factories.create_published_guideline(site)
    baseline = count_page_queries(client, knowledge_factories.get_or_create_index(site).url)
    knowledge_factories.create_published_guideline(site)
    assert count_page_queries(client, knowledge_factories.get_or_create_index(site).url) == baseline


def test_earlier_version_renders_after_related_objects_are_deleted(site, client):
    authors = [knowledge_factories.create_author(last_name="Autrice")]
    status = knowledge_factories.publish_next_version(
        knowledge_factories.create_published_guideline(
            site, authors=authors, group=factories.create_working_group()
        )
    )
    earlier = status.page.versions.get(number=1)
    deleted_author = earlier.content["authors"][0] | {"person": 999_999, "pk": None}
    earlier.content |= {"localisation": 999_999, "group": 999_999}
    earlier.content["authors"].append(deleted_author)
    earlier.save()
    assert "Autrice" in client.get(f"{status.page.url}versions/1/").text


def test_spam_and_invalid_feedback_is_not_stored(site, client):
    status = knowledge_factories.create_published_guideline(site)
    url = reverse("guideline_feedback", args=[status.page_id])
    data = {
        "reader_type": "other",
        "usefulness": "no",
        "message": "Achetez",
        "site_web": "http://spam.invalid",
    }
    assert client.post(url, data).status_code == 302
    for invalid in (
        {"message": " \u200b "},
        {"message": "x" * 4000},
        {"reader_type": "zzz"},
        {"email": "non"},
    ):
        response = client.post(url, data | {"site_web": "", "message": "Bien"} | invalid)
        assert response.status_code == 200, invalid
    assert not GuidelineFeedback.objects.exists()


def test_feedback_is_rate_limited(site, client, set_rate_limit):
    set_rate_limit("public_form", "1/d/key")
    status = knowledge_factories.create_published_guideline(site)
    url = reverse("guideline_feedback", args=[status.page_id])
    data = {"reader_type": "other", "usefulness": "no", "message": "Bien"}
    status_codes = [client.post(url, data).status_code for _ in range(2)]
    assert status_codes == [302, 429]
