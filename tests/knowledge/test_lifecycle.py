"""Tests of the guideline transitions, from first draft to withdrawal."""

from datetime import timedelta

import pytest
from wagtail.models import WorkflowState

from association.people.models import InterestDeclaration
from cms.core.errors import BusinessRuleError
from cms.requests.services import record_answer
from cms.site.editorial.pages_to_review import filter_drafts
from knowledge.guidelines.services import publication, reviews
from knowledge.models import GuidelinePage
from tests import factories
from tests.knowledge import factories as knowledge_factories
from tests.shared_fixtures import shared_fixture


def live(lifecycle):
    return GuidelinePage.objects.get(pk=lifecycle.page_id).live


@shared_fixture
def status(site):
    return knowledge_factories.create_draft(site)


def test_closing_review_requires_an_answer(status):
    reviews.submit(lifecycle=status)
    reviews.request_review(lifecycle=status, stage="internal", person=factories.create_person())
    with pytest.raises(BusinessRuleError, match="Aucun relecteur n’a répondu"):
        reviews.close_review(lifecycle=status)


def test_revision_saved_after_review_cannot_be_validated(status):
    stale_page = status.page.get_latest_revision_as_object()
    status = knowledge_factories.complete_reviews(status)
    stale_page.introduction = "Texte que personne n’a relu"
    stale_page.save_revision()
    with pytest.raises(BusinessRuleError, match="a changé depuis qu’il a été soumis"):
        publication.validate(lifecycle=status, body="Conseil scientifique")
    reviews.send_back(lifecycle=status, reason="Texte changé")
    publication.publish(
        lifecycle=knowledge_factories.validate_draft(knowledge_factories.get_guideline_status(status.page))
    )


def test_review_cannot_close_on_revision_not_sent_to_reviewers(status):
    stale_page = status.page.get_latest_revision_as_object()
    reviews.submit(lifecycle=status)
    review = reviews.request_review(lifecycle=status, stage="internal", person=factories.create_person())
    record_answer(request=review, values={"answer": "favourable"})
    stale_page.save_revision()
    with pytest.raises(BusinessRuleError, match="a changé depuis qu’il a été soumis"):
        reviews.close_review(lifecycle=status)


def test_author_cannot_be_external_reviewer(site):
    person = knowledge_factories.create_author()
    status = knowledge_factories.create_draft(site, authors=[person])
    with pytest.raises(BusinessRuleError, match="est auteur"):
        reviews.request_review(lifecycle=status, stage="external", person=person)


@pytest.mark.parametrize("ago", [None, 366])
def test_validation_is_refused_while_an_author_has_no_current_declaration(site, ago):
    person = knowledge_factories.create_author(
        declared=ago is not None, ago=ago or 0, first_name="Lise", last_name="Oubli"
    )
    status = knowledge_factories.complete_reviews(
        knowledge_factories.create_draft(site, authors=[knowledge_factories.create_author(), person])
    )
    with pytest.raises(BusinessRuleError, match="Lise Oubli n’a pas de déclaration d’intérêts à jour"):
        publication.validate(lifecycle=status, body="Conseil scientifique")
    knowledge_factories.declare_interests(person=person, nothing_to_declare=True, source="paper")
    publication.validate(lifecycle=status, body="Conseil scientifique")


def test_publication_is_refused_when_a_declaration_expired_since_the_validation(site):
    status = knowledge_factories.validate_draft(knowledge_factories.create_draft(site))
    yesterday = factories.today() - timedelta(days=1)
    InterestDeclaration.objects.update(declared_on=yesterday - timedelta(days=1), valid_until=yesterday)
    with pytest.raises(BusinessRuleError, match="déclaration d’intérêts"):
        publication.publish(lifecycle=status)
    assert not live(status)


def test_review_due_date_must_be_within_twenty_four_months(site):
    status = knowledge_factories.complete_reviews(knowledge_factories.create_draft(site))
    today = factories.today()
    for due in (today, today + timedelta(days=735)):
        with pytest.raises(BusinessRuleError, match="au plus tard"):
            publication.validate(lifecycle=status, body="CS", review_due=due)
    with pytest.raises(BusinessRuleError, match="et aujourd’hui"):
        publication.validate(lifecycle=status, body="CS", on=today + timedelta(days=1))
    publication.validate(lifecycle=status, body="CS", review_due=today + timedelta(days=100))
    publication.publish(lifecycle=status)
    assert GuidelinePage.objects.get(pk=status.page_id).review_due == today + timedelta(days=100)


def test_sending_back_to_authors_requires_reason_and_clears_validation(site):
    status = knowledge_factories.validate_draft(knowledge_factories.create_draft(site))
    with pytest.raises(BusinessRuleError, match="corrections à apporter"):
        reviews.send_back(lifecycle=status, reason=" ")
    reviews.send_back(lifecycle=status, reason="Une source est fausse")
    status = knowledge_factories.get_guideline_status(status.page)
    assert (status.state, status.validated_on, status.reviews_closed_on) == ("drafting", None, None)
    assert not WorkflowState.objects.active().exists()
    reviews.submit(lifecycle=status)


def test_published_version_stays_live_during_revision(site, client):
    status = knowledge_factories.create_published_guideline(site)
    publication.revise(
        lifecycle=status, trigger="context", sentence="Nouvel appareil", transmitted_to="INCa",
        transmitted_on=factories.today(),
    )  # fmt: skip
    draft = GuidelinePage.objects.get(pk=status.page_id).get_latest_revision_as_object()
    draft.introduction = "Brouillon de la suite."
    draft.save_revision()
    page = client.get(status.page.url).text
    assert "Une révision est en cours" in page
    assert "Brouillon de la suite." not in page
    status = knowledge_factories.validate_draft(knowledge_factories.get_guideline_status(status.page))
    assert "Brouillon de la suite." not in client.get(status.page.url).text
    version = publication.publish(lifecycle=status)
    assert version.number == 2
    page = client.get(status.page.url).text
    assert "Brouillon de la suite." in page
    assert "Une révision est en cours" not in page


def test_earlier_version_is_served_at_its_url_with_a_notice(site, client):
    status = knowledge_factories.publish_next_version(knowledge_factories.create_published_guideline(site))
    page = client.get(status.page.url).text
    assert "La version suivante." in page
    assert f'href="{status.page.url}versions/1/"' in page
    old = client.get(f"{status.page.url}versions/1/")
    assert "Prise en charge du cancer du côlon." in old.text
    assert "Vous lisez la version 1, qui a été remplacée" in old.text
    assert "noindex" in old.text
    assert client.get(f"{status.page.url}versions/2/").url == status.page.url
    assert client.get(f"{status.page.url}versions/3/").status_code == 404


def test_withdrawn_guideline_is_flagged_and_unlisted(site, client):
    status = knowledge_factories.create_published_guideline(site)
    publication.withdraw(lifecycle=status, reason="Contredit par une étude.")
    page = client.get(status.page.url).text
    assert "ne l’utilisez plus" in page
    assert "Contredit par une étude." in page
    index = knowledge_factories.get_or_create_index(site).url
    assert status.page.title not in client.get(index).text
    assert status.page.title in client.get(f"{index}?etat=retire").text
    assert not filter_drafts(type(status.page).objects.all())
    publication.revise(lifecycle=status, trigger="other", sentence="Le reprendre")
    assert "ne l’utilisez plus" in client.get(status.page.url).text
    publication.publish(
        lifecycle=knowledge_factories.validate_draft(knowledge_factories.get_guideline_status(status.page))
    )
    assert "ne l’utilisez plus" not in client.get(status.page.url).text


def test_repeated_transition_is_rejected(site):
    status = knowledge_factories.create_published_guideline(site)
    with pytest.raises(BusinessRuleError, match="statut « publié »"):
        publication.publish(lifecycle=status)
    publication.withdraw(lifecycle=status, reason="Faux")
    with pytest.raises(BusinessRuleError, match="statut « retiré »"):
        publication.withdraw(lifecycle=status, reason="Faux")


def test_cross_cutting_text_needs_no_localisation(site):
    assert knowledge_factories.create_published_guideline(site, localisation=None).page.live
