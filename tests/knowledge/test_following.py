"""Tests of « Suivre ce référentiel » and « Suivre cette fiche », from the request to each e-mail."""

import re
from email import message_from_bytes, policy

import pytest
from django.conf import settings
from django.test import Client
from django.urls import reverse
from wagtail.models import PageViewRestriction

from association.people.models.reference import GENERAL_PRACTICE_CODES, Specialty
from cms.mail.message_queue import compose_message
from cms.mail.models import Message
from knowledge.following import services
from knowledge.following.emails import MAX_PASSAGES
from knowledge.following.recipients import describe_mailing
from knowledge.guidelines.services import publication
from knowledge.guidelines.services.dispatch import dispatch
from knowledge.guidelines.services.pdf_publication import publish_pdf
from knowledge.models import DrugSheetPage, Follower
from newsletter.audiences.services.suppression_list import suppress
from tests import factories
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories

READER = "eva@chu.invalid"
TEXT = "<h2>4.4 Chimiothérapie</h2><p>Oxaliplatine {} mg/m² si PNN &lt;b&gt; seuil.</p>"


@pytest.fixture
def guideline(site):
    return knowledge_factories.create_published_guideline(site, body=[("paragraph", TEXT.format(85))])


def follow(page, email=READER):
    return Follower.objects.create(page_id=page.pk, email=email, confirmed_at=factories.now())


def publish_text(guideline, text, number=2):
    draft = guideline.page.get_latest_revision_as_object()
    draft.body = [("paragraph", text)]
    draft.save_revision()
    validation = {"validated_on": factories.today(), "body": "Conseil"}
    publish_pdf(lifecycle=guideline, number=number, sentence="La dose baisse.", **validation)


def publish_sheet(sheet, **changes):
    sheet = DrugSheetPage.objects.get(pk=sheet.pk)
    for name, value in changes.items():
        setattr(sheet, name, value)
    sheet.save_revision().publish()


def get_notices():
    return list(Message.objects.filter(kind="knowledge.follow_notice").order_by("pk"))


def test_new_version_is_sent_to_confirmed_followers_who_are_not_blocked(guideline, site):
    page = guideline.page
    follow(page)
    follow(page, "bloquee@chu.invalid")
    suppress(address="bloquee@chu.invalid", reason="complaint")
    follow(site.home, "ailleurs@chu.invalid")
    services.request_following(page=page, email="sans-suite@chu.invalid")
    assert describe_mailing(page, "ceci")[0].endswith("personne suit cette page et recevra par e-mail ceci.")

    publish_text(guideline, TEXT.format(65))

    (notice,) = get_notices()
    text = " ".join(notice.text.split())
    assert notice.address == READER
    assert "La dose baisse." in text
    assert f"{page.full_url}#s-chimiotherapie" in text
    assert re.search("Avant : Oxaliplatine 85 mg/m² si PNN <b> seuil. Après : Oxaliplatine 65 mg/m²", text)
    assert "<b>" not in notice.html


def test_long_list_of_changes_is_cut_and_says_so(guideline):
    follow(guideline.page)
    publish_text(
        guideline, TEXT.format(85) + "".join(f"<h2>Cas {rank}</h2><p>Ajout.</p>" for rank in range(60))
    )
    (notice,) = get_notices()
    assert notice.text.count("Ajouté") == MAX_PASSAGES
    assert f"{guideline.page.full_url}ce-qui-a-change/" in notice.text


def test_restricted_page_cannot_be_followed_and_sends_nothing(guideline):
    follow(guideline.page)
    assert services.get_followable_pages().get().pk == guideline.page_id
    PageViewRestriction.objects.create(page=guideline.page.get_parent(), restriction_type="login")
    assert not services.get_followable_pages().exists()
    publish_text(guideline, TEXT.format(65))
    publication.withdraw(lifecycle=guideline, reason="Toxicité")
    assert get_notices() == []


def test_withdrawal_is_sent_once_and_the_next_version_alone_follows_it(guideline):
    follow(guideline.page)
    publication.withdraw(lifecycle=guideline, reason="Toxicité")
    assert not services.get_followable_pages().exists()
    publication.revise(lifecycle=guideline, trigger="evidence", sentence="Reprise")
    publication.withdraw(lifecycle=guideline, reason="Toxicité")
    publish_text(guideline, TEXT.format(65))
    withdrawal, version = get_notices()
    assert "Toxicité" in withdrawal.text
    assert "Version 2" in version.subject
    assert Follower.objects.get().withdrawn_at is None


def test_dispatch_gives_the_changes_to_those_who_did_not_get_them(guideline):
    specialty = Specialty.objects.filter(code__in=GENERAL_PRACTICE_CODES).first()
    for email in (READER, "tardif@ville.invalid"):
        factories.create_person(email=email).specialties.add(specialty)
    follow(guideline.page)
    publish_text(guideline, TEXT.format(65))
    follow(guideline.page, "tardif@ville.invalid")
    dispatch(lifecycle=guideline, audiences=["ville"])
    message = Message.objects.get(kind="knowledge.dispatch")
    assert message.address == "tardif@ville.invalid"
    assert "La dose baisse." in message.text
    assert "85 → 65" in message.text


def test_drug_sheet_sends_its_versions_and_its_withdrawal_but_no_minor_correction(site):
    index = drug_factories.create_drug_index(site)
    sheet = drug_factories.create_drug_sheet(
        index, drug_factories.create_drug(), sections=[("purpose", "<p>Prendre 2 comprimés le matain.</p>")]
    )
    follow(sheet)
    publish_sheet(
        sheet, sections=[("purpose", "<p>Prendre 2 comprimés le matin.</p>")], is_minor_correction=True
    )
    assert get_notices() == []
    publish_sheet(
        sheet, sections=[("purpose", "<p>Prendre 1 comprimé le matin.</p>")], change_sentence="Moins."
    )
    sheet.refresh_from_db()
    assert "retrait" in sheet.removal_warnings[0]
    sheet.unpublish()
    publish_sheet(sheet)
    version, withdrawal, back = get_notices()
    assert "Moins." in version.text
    assert "retiré" in withdrawal.subject
    assert "de nouveau en ligne" in back.subject
    assert "Démotinib" in version.text
    assert "Démotinib" not in version.subject + withdrawal.subject + back.subject


def test_blocked_address_is_sent_no_request(guideline):
    suppress(address=READER, reason="complaint")
    services.request_following(page=guideline.page, email=READER)
    assert not Follower.objects.exists()
    assert not Message.objects.filter(address=READER).exists()


@pytest.mark.slow
def test_reader_follows_from_the_page_and_leaves_from_her_mail_client(guideline):
    client = Client(enforce_csrf_checks=True)
    url = reverse("follow_page", args=[guideline.page_id])
    response = client.get(guideline.page.url)
    assert f'href="{url}"' in response.content.decode()
    assert not response.cookies
    client.get(url)
    csrf = {"csrfmiddlewaretoken": client.cookies[settings.CSRF_COOKIE_NAME].value}
    client.post(url, csrf | {"email": "robot@chu.invalid", "site_web": "x"})
    first_answer = client.post(url, csrf | {"email": "Eva@CHU.invalid"})
    link = re.search(r"/suivre/confirmer/\S+", Message.objects.get(address=READER).text)[0]
    client.get(link)
    assert Follower.objects.get().confirmed_at is None
    client.post(link, csrf)
    assert client.post(url, csrf | {"email": READER}).url == first_answer.url

    publish_text(guideline, TEXT.format(65))
    mail = message_from_bytes(compose_message(*get_notices()), policy=policy.default)
    link = mail["List-Unsubscribe"].strip("<>")
    assert client.get(link).status_code == 200
    assert Follower.objects.exists()
    assert Client(enforce_csrf_checks=True).post(link, {"List-Unsubscribe": "One-Click"}).status_code == 200
    assert not Follower.objects.exists()

    PageViewRestriction.objects.create(page=guideline.page, restriction_type="login")
    client.force_login(factories.UserFactory())
    text = client.get(guideline.page.url).content.decode()
    assert "Oxaliplatine" in text
    assert url not in text


def test_section_is_named_once_above_its_changed_passages(guideline):
    follow(guideline.page)
    publish_text(guideline, f"{TEXT.format(65)}<p>Ajout.</p>")
    (notice,) = get_notices()
    assert notice.text.count("Avant") == notice.text.count("Ajouté") == 1
    assert notice.text.count(f"{guideline.page.full_url}#") == 1
