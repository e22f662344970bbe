"""Tests of review requests: invitation, access by link, single answer and follow-up."""

import re
from datetime import timedelta

from django.urls import resolve, reverse
from wagtail.models import TaskState

from association.involvements.events import EventKind
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.people.models import Person, PersonEmail
from association.people.services.declaration_requests import DeclarationLink
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from cms.requests.kinds import get_kind
from cms.requests.sending import send_due_emails
from cms.requests.services import record_answer, remind, withdraw
from cms.site.pages.backoffice import pages_to_review_panel
from knowledge.guidelines.request_kinds import ReviewLink
from knowledge.guidelines.services import reviews
from knowledge.models import GuidelineReview
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.clock import advance_clock
from tests.knowledge import factories as knowledge_factories
from tests.knowledge.drug_factories import create_document
from tests.public_site import build_file_block, create_image
from tests.shared_fixtures import shared_fixture

REQUESTS = {"kind": "knowledge.review_request"}


def reviewer(email="relectrice@exemple.invalid", **fields):
    return factories.create_person(email=email, **({"first_name": "Rose", "last_name": "Relit"} | fields))


def submitted(site, **fields):
    status = knowledge_factories.create_draft(site, **fields)
    reviews.submit(lifecycle=status)
    return knowledge_factories.get_guideline_status(status.page)


def asked(lifecycle, person=None, stage="internal"):
    return reviews.request_review(
        lifecycle=lifecycle, stage=stage, person=person or reviewer(), is_requested_by_email=True
    )


def link():
    """Return the URL in the last e-mail."""
    email = Message.objects.filter(text__contains="/avis/relecture/").order_by("pk").last()
    return re.search(r"/avis/relecture/[^\s\"<]+", email.text)[0]


def is_valid(url):
    return ReviewLink.load(resolve(url).kwargs["token"]) is not None


def again(review):
    return GuidelineReview.objects.get(pk=review.pk)


def remind_tomorrow(review):
    advance_clock(timedelta(days=1))
    remind(kind=get_kind(GuidelineReview), campaign=review.page.lifecycle)
    send_due_emails()


@shared_fixture
def review(site):
    return asked(submitted(site))


class TestReading:
    def test_reviewer_gets_one_email_with_one_link(self, review):
        email = Message.objects.get(**REQUESTS)
        assert email.address == "relectrice@exemple.invalid"
        assert "Cancer du côlon" in email.subject
        assert len(set(re.findall(r"/avis/relecture/[^\s\"<]+", email.text + email.html))) == 1

    def test_only_the_reviewer_gets_the_files_of_the_draft(self, site, client):
        asked(submitted(site, body=[build_file_block(create_image()), build_file_block(create_document())]))
        urls = re.findall(r'/(?:media|documents)/[^\s"]+', client.get(link()).text)
        assert {url.split("/")[1] for url in urls} == {"media", "documents"}
        for url in urls:
            response = client.get(url)
            assert response.status_code == 200
            assert response.getvalue()
            assert client.get(url.partition("?")[0]).status_code == 404

    def test_reviewer_sees_full_text(self, site, client):
        leaflet = [("document", {"document": create_document("Carnet de suivi"), "note": ""})]
        asked(submitted(site, attachments=leaflet))
        page = client.get(link()).text
        for expected in ("Faire le bilan.", "Si A, alors B.", "Carnet de suivi", "Rose Relit", "Votre avis"):
            assert expected in page, expected
        assert "Texte de travail" in page

    def test_page_is_not_cached_and_url_does_not_leak(self, review, client):
        response = client.get(link())
        assert "no-store" in response["Cache-Control"]
        assert "private" in response["Cache-Control"]
        assert "noindex" in response["X-Robots-Tag"]
        assert response["Referrer-Policy"] == "strict-origin"
        assert 'content="noindex' in response.text
        assert "data-beacon" not in response.text

    def test_opening_link_records_no_answer(self, review, client):
        for method in (client.get, client.head, client.options):
            method(link())
        assert again(review).answered_on is None

    def test_link_contains_no_personal_data(self, review):
        assert "elit" not in link()
        assert "@" not in link()

    def test_public_page_returns_404_during_review(self, review, client):
        assert client.get(review.page.url).status_code == 404


class TestAnswering:
    def test_reviewer_can_answer_only_once(self, review, client):
        data = {"answer": "remarks", "comment": "Revoir le bilan.\r\n\r\n\r\nMerci."}
        page = client.post(link(), data, follow=True).text
        assert "Merci, votre avis est enregistré" in page
        assert "Revoir le bilan." in page
        client.post(link(), {"answer": "favourable", "comment": ""})
        review = again(review)
        assert (review.answer, review.comment) == ("remarks", "Revoir le bilan.\n\nMerci.")
        assert (review.answered_on, review.noted_by) == (today(), None)

    def test_requested_changes_require_a_comment(self, review, client):
        for answer in ["remarks", "unfavourable"]:
            for comment in ["", "   ", "\u200b"]:
                response = client.post(link(), {"answer": answer, "comment": comment})
                assert response.status_code == 200, (answer, comment)
                assert "Indiquez les corrections à apporter." in response.text, (answer, comment)
                assert again(review).answered_on is None, (answer, comment)

    def test_review_answers_are_rate_limited(self, review, client, set_rate_limit):
        set_rate_limit("guideline_review", "1/h/key")
        assert [client.post(link(), {}).status_code for _ in range(2)] == [200, 429]


class TestLinkExpiry:
    def dead(self, client, address):
        """Assert that a review URL shows the expired link page and accepts no answer."""
        response = client.get(address)
        assert response.status_code == 410
        assert "Ce lien n’est plus valide" in response.text
        assert "Faire le bilan" not in response.text
        assert "no-store" in response["Cache-Control"]
        assert client.post(address, {"answer": "favourable"}).status_code == 410

    def test_link_expires_when_request_is_withdrawn(self, review, client):
        url = link()
        withdraw(request=review)
        self.dead(client, url)

    def test_new_request_does_not_revive_old_link(self, review):
        url = link()
        status = knowledge_factories.get_guideline_status(review.page)
        withdraw(request=review)
        asked(status, review.person)
        assert not is_valid(url)
        assert is_valid(link())

    def test_link_expires_when_reviewer_email_changes(self, review):
        PersonEmail.objects.filter(person=review.person).update(address="autre@exemple.invalid")
        assert not is_valid(link())

    def test_link_expires_when_resent_to_another_address(self, review):
        url = link()
        PersonEmail.objects.filter(person=review.person).update(preferred=False)
        PersonEmail.objects.create(person=review.person, address="neuve@exemple.invalid", preferred=True)
        assert is_valid(url)
        remind_tomorrow(review)
        assert not is_valid(url)
        assert is_valid(link())

    def test_each_link_lasts_sixty_days_whatever_is_sent_later(self, review):
        url = link()
        remind_tomorrow(review)
        advance_clock(timedelta(days=59, hours=1))
        assert is_valid(url)
        advance_clock(timedelta(days=1))
        assert (is_valid(url), is_valid(link())) == (False, True)

    def test_link_expires_when_review_closes(self, review):
        record_answer(request=review, values={"answer": "favourable"})
        assert is_valid(link())
        reviews.close_review(lifecycle=knowledge_factories.get_guideline_status(review.page))
        assert not is_valid(link())

    def test_link_expires_when_text_is_sent_back_to_authors(self, review):
        reviews.send_back(
            lifecycle=knowledge_factories.get_guideline_status(review.page), reason="À reprendre"
        )
        assert not is_valid(link())

    def test_link_expires_when_guideline_is_withdrawn(self, site):
        status = knowledge_factories.create_published_guideline(site)
        knowledge_factories.publication.revise(lifecycle=status, trigger="due", sentence="Échéance")
        reviews.submit(lifecycle=knowledge_factories.get_guideline_status(status.page))
        asked(knowledge_factories.get_guideline_status(status.page))
        knowledge_factories.publication.withdraw(lifecycle=status, reason="Abandonné")
        assert not is_valid(link())

    def test_review_that_was_not_requested_by_email_has_no_valid_link(self, review):
        GuidelineReview.objects.filter(pk=review.pk).update(sent_at=None)
        assert ReviewLink.load(ReviewLink(again(review)).token) is None

    def test_link_expires_when_reviewer_leaves(self, review):
        Person.objects.filter(pk=review.person_id).update(departed_on=today())
        assert not is_valid(link())

    def test_tampered_or_foreign_token_is_rejected(self, review, client):
        good = ReviewLink(review).token
        other = DeclarationLink(review.person).token
        for token in (good[:-2], good + "x", other, "x"):
            self.dead(client, reverse("guideline_review", args=[token]))


class TestTheStages:
    def test_review_link_of_revised_guideline_shows_unpublished_draft(self, site, client):
        status = knowledge_factories.create_published_guideline(site)
        knowledge_factories.publication.revise(lifecycle=status, trigger="due", sentence="Échéance")
        page = knowledge_factories.get_guideline_status(status.page).page.get_latest_revision_as_object()
        page.introduction = "La version suivante."
        page.save_revision()
        reviews.submit(lifecycle=knowledge_factories.get_guideline_status(page))
        asked(knowledge_factories.get_guideline_status(page))
        assert "La version suivante." in client.get(link()).text
        assert "La version suivante." not in client.get(status.page.url).text


class TestMerging:
    def test_link_survives_merge_and_unmerge(self, review, client):
        survivor = factories.create_person(last_name="Relie")
        merge_record = merge(
            model=type(survivor), survivor_id=survivor.pk, absorbed_id=review.person_id, user=None
        )
        assert again(review).person == survivor
        assert client.get(link()).status_code == 200
        undo(merge=merge_record, user=None)
        assert again(review).person_id != survivor.pk
        assert client.get(link()).status_code == 200

    def test_link_of_merged_reviewers_expires_when_its_email_is_deleted(self, review, client):
        url = link()
        survivor = reviewer("autre@exemple.invalid")
        asked(review.page.lifecycle, survivor)
        merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=review.person_id, user=None)
        assert client.get(url).status_code == 200
        survivor.emails.filter(address="relectrice@exemple.invalid").delete()
        assert client.get(url).status_code == 410

    def test_merge_keeps_the_active_request(self, review, client):
        survivor = reviewer("autre@exemple.invalid")
        status = review.page.lifecycle
        other = asked(status, survivor)
        withdraw(request=other)
        token = ReviewLink(again(review)).token
        merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=review.person_id, user=None)
        remaining = GuidelineReview.objects.get()
        assert (remaining.pk, remaining.withdrawn_on) == (review.pk, None)
        assert ReviewLink.load(token).target == remaining


def test_guideline_under_review_is_no_page_to_approve(site, create_staff_user):
    editor = create_staff_user(Role.EDITOR_IN_CHIEF)
    submitted(site)
    assert TaskState.objects.reviewable_by(editor).count() == 1
    assert pages_to_review_panel(editor).count == 0


def test_review_of_a_dead_reviewer_is_asked_of_somebody_else_and_comes_back_with_its_link(
    review, create_staff_user
):
    url = link()
    user = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    choose = {"guideline_review": Choice("pass", reviewer("suite@exemple.invalid"))}
    event = enter_event(EventKind.DEATH, review.person, user=user, choose=choose)
    assert again(review).withdrawn_on == today()
    assert (is_valid(url), is_valid(link())) == (False, True)
    assert cancel_event(event=event, user=user) == []
    assert (is_valid(url), is_valid(link())) == (True, False)
