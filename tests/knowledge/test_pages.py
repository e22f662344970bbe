"""Tests of the public guideline pages and their query counts."""

from datetime import timedelta

from dateutil.relativedelta import relativedelta
from django.core.files.base import ContentFile
from django.core.files.images import ImageFile
from django.urls import reverse
from wagtail.images.models import Image
from wagtail.models import PageViewRestriction

from association.groups.models import GroupsPage, WorkingGroup
from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.site.pages.models import NetworkSettings, Theme
from knowledge.models import GuidelineAuthor, GuidelineFeedback, GuidelinePage
from tests import factories
from tests.images import make_png
from tests.knowledge import factories as knowledge_factories
from tests.public_site import publish, restrict_to_signed_in
from tests.queries import count_page_queries


def test_empty_list_shows_message(site, client):
    assert "Pas encore de référentiel" in client.get(knowledge_factories.get_or_create_index(site).url).text


def test_list_filters_by_each_facet_with_counts(site, client):
    knowledge_factories.create_published_guideline(site, title="Côlon", audience="professionals")
    knowledge_factories.create_published_guideline(
        site, title="Sein", localisation=Theme.objects.get(slug="senologie")
    )
    knowledge_factories.create_draft(site, title="Pas encore")
    index = knowledge_factories.get_or_create_index(site).url
    page = client.get(index).text
    assert "2 référentiels" in page
    assert "Pas encore" not in page
    assert "Digestif (1)" in page
    filtered = client.get(f"{index}?localisation=senologie&etat=en-vigueur").text
    assert "Sein" in filtered
    assert "Côlon" not in filtered
    assert "Côlon" in client.get(f"{index}?public=professionals").text


def test_invalid_query_string_is_tolerated(site, client):
    knowledge_factories.create_published_guideline(site)
    for query in ["localisation=zzz", "etat=%00", "page=9999", "page=x", "theme=" + "é" * 5000, "public=[]"]:
        assert (
            client.get(f"{knowledge_factories.get_or_create_index(site).url}?{query}").status_code == 200
        ), query


def test_private_guideline_is_hidden_on_every_route(site, client):
    status = knowledge_factories.create_published_guideline(site, title="Réservé")
    PageViewRestriction.objects.create(
        page=status.page, restriction_type=PageViewRestriction.PASSWORD, password="essai"
    )
    assert "Réservé" not in client.get(knowledge_factories.get_or_create_index(site).url).text
    assert "Recommandations" not in client.get(status.page.url).text
    assert client.get(reverse("guideline_feedback", args=[status.page_id])).status_code == 404
    assert "Prise en charge" not in client.get(f"{status.page.url}versions/1/", follow=True).text


def test_overdue_guideline_is_flagged_publicly(site, client):
    validated = factories.today() - relativedelta(months=24) - timedelta(days=1)
    status = knowledge_factories.create_published_guideline(
        site, on=validated, authors=[knowledge_factories.create_author(ago=200)]
    )
    page = client.get(status.page.url).text
    assert "Révision dépassée depuis le" in page
    assert (
        "Révision dépassée"
        in client.get(f"{knowledge_factories.get_or_create_index(site).url}?etat=a-reviser").text
    )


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


def test_closed_or_private_groups_are_named_without_link(site, client):
    groups = publish(site.home, GroupsPage(title="Groupes", slug="groupes"))
    closed = factories.WorkingGroupFactory(name="Clos", slug="clos")
    assert (
        "<dd>Clos</dd>"
        in client.get(knowledge_factories.create_published_guideline(site, group=closed).page.url).text
    )
    status = knowledge_factories.create_published_guideline(
        site, group=factories.create_working_group(name="Ouvert", slug="ouvert")
    )
    restrict_to_signed_in(groups)
    assert "<dd>Ouvert</dd>" in client.get(status.page.url).text


def test_decision_tree_opens_at_full_size(site, client):
    image = Image.objects.create(
        title="Arbre", file=ImageFile(ContentFile(make_png(1400, 700)), name="arbre.png")
    )
    status = knowledge_factories.create_published_guideline(
        site, body=[("tree", knowledge_factories.TREE[1] | {"image": image})]
    )
    page = client.get(status.page.url).text
    sizes = {row.filter_spec: row for row in image.renditions.all()}
    inline = sizes["width-960|format-webp"]
    full = sizes["max-2400x2400|format-webp"]
    assert (inline.width, full.width) == (960, 1400)
    assert f'<a class="decision-tree__full" href="{full.url}"><img' in page
    assert full.url.startswith("/")
    assert "Voir l’image en grand" in page
    assert "Lire la description de l’arbre" in page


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


def test_reader_feedback_notifies_owner(site, client, create_staff_user):
    status = knowledge_factories.create_published_guideline(site)
    owner = create_staff_user(Role.EDITOR_IN_CHIEF, email="responsable@exemple.invalid")
    GuidelinePage.objects.filter(pk=status.page_id).update(owner=owner)
    url = reverse("guideline_feedback", args=[status.page_id])
    assert "Votre avis sur ce référentiel" in client.get(url).text
    data = {
        "reader_type": "professional",
        "usefulness": "partly",
        "message": "Le schéma manque.",
        "name": "",
        "email": "",
    }
    assert "Merci de votre avis" in client.post(url, data, follow=True).text
    feedback = GuidelineFeedback.objects.get()
    assert (feedback.version, feedback.message) == (1, "Le schéma manque.")
    message = Message.objects.get(address="responsable@exemple.invalid")
    assert "Le schéma manque." not in message.text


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
    set_rate_limit("public_form", "10/d/key")
    status = knowledge_factories.create_published_guideline(site)
    url = reverse("guideline_feedback", args=[status.page_id])
    data = {"reader_type": "other", "usefulness": "no", "message": "Bien"}
    status_codes = [client.post(url, data).status_code for _ in range(11)]
    assert status_codes == [302] * 10 + [429]


def test_feedback_on_guideline_without_owner_is_emailed_to_network(site, client):
    NetworkSettings.objects.update(email="contact@exemple.invalid")
    status = knowledge_factories.create_published_guideline(site)
    data = {"reader_type": "other", "usefulness": "no", "message": "Bien"}
    client.post(reverse("guideline_feedback", args=[status.page_id]), data)
    assert Message.objects.filter(kind="knowledge.feedback", address="contact@exemple.invalid").exists()
