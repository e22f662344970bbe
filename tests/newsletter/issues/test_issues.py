"""Tests that an issue's page, HTML and plain text agree, and of the checks run before sending."""

import re
from dataclasses import replace
from datetime import timedelta
from html.parser import HTMLParser

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.site.pages.models import EventIndexPage, EventPage, NetworkSettings
from newsletter.issues import merge_tags, services
from newsletter.issues import services as whats_new
from newsletter.issues.email import personalize_email, personalize_with_sample, render_issue_email
from newsletter.issues.issue_content import build_issue_sections
from newsletter.issues.models import IssuePage
from newsletter.issues.preflight import run_preflight_checks
from tests.factories import UserFactory
from tests.knowledge import factories as knowledge_factories
from tests.newsletter.conftest import add_news, build_page_item
from tests.public_site import create_image, publish
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage

pytestmark = pytest.mark.django_db


def test_page_html_and_plain_text_have_same_content(client, issue, settings):
    email = personalize_with_sample(render_issue_email(issue))
    page = client.get(issue.url).text
    for expected in ("Le service déménage", "Au deuxième étage", "tout change", "Le bureau"):
        assert expected in page.replace("\u00a0", " ")
        assert expected in email.html.replace("\u00a0", " ")
        assert expected in email.text.replace("\u00a0", " ")
    assert "Bonjour Dr Camille Exemple," in email.text
    assert "Bonjour," in page
    assert f"{settings.SITE_URL}{issue.url}" in email.text


@pytest.mark.parametrize("logo_has_name", [True, False])
def test_email_names_the_network_once_in_its_header(issue, logo_has_name):
    NetworkSettings.objects.update(name="OncoVal", logo=create_image(), logo_has_name=logo_has_name)
    html = render_issue_email(issue).html
    assert ('alt="OncoVal"' in html) == logo_has_name
    assert ("<strong>OncoVal</strong>" in html) != logo_has_name


def test_email_keeps_superscript_in_html_and_plain_text(issue):
    issue.body = [("editorial", {"title": "", "text": "<p>10<sup>9</sup>/L</p>", "signature": ""})]
    email = render_issue_email(issue)
    assert "10<sup>9</sup>/L" in email.html
    assert "10⁹/L" in email.text


def test_email_loads_no_third_party_resource(issue, settings):
    html = render_issue_email(issue).html
    for url in re.findall(r'(?:src|href|url)[=(]"?([^")\s>]+)', html):
        assert url.startswith((settings.SITE_URL, "[[")), url
    assert 'lang="fr"' in html
    assert len(html) < 100_000


@pytest.mark.parametrize("unknown", ["flex", "grid", "position:", "url(", "calc(", "var(", ".svg", ".webp"])
def test_email_layout_is_outlook_compatible(issue, unknown):
    """According to caniemail.com, these features break columns, colours or images in Outlook."""
    assert unknown not in render_issue_email(issue).html


class Attributes(HTMLParser):
    def __init__(self, html):
        super().__init__()
        self.scripts = 0
        self.feed(html)

    def handle_starttag(self, tag, attributes):
        self.scripts += tag == "script" or any(name.startswith("on") for name, _ in attributes)


def test_recipient_name_is_treated_as_plain_text(issue):
    hostile = '<script>alert(1)</script>"\r\nBcc: x@y.invalid'
    email = personalize_email(render_issue_email(issue), {"salutation": hostile})
    assert Attributes(email.html).scripts == 0


def test_personal_merge_tag_in_external_link_blocks_sending(issue):
    original = render_issue_email(issue)
    for added, messages in (
        ('<a href="https://ailleurs.invalid/?[[preferences]]">Lire</a>', ["lien personnel"]),
        ("https://ailleurs.invalid/[[ desabonnement ]]", ["lien personnel"]),
        ('<a href="https://ailleurs.invalid/?a b=[[nom]]">Lire</a>', ["l’identité du destinataire"]),
        ('href=" <a href="https://ailleurs.invalid/?q= [[nom]]">Lire</a>', ["l’identité du destinataire"]),
        ("ailleurs.invalid:443/[[nom]]", ["l’identité du destinataire"]),
        ("ailleurs.invalid/?[[ organisation ]]", ["l’identité du destinataire"]),
        ("[[nom]].ailleurs.invalid", ["l’identité du destinataire"]),
        ('<a href="https://ailleurs.invalid/">[[nom]]</a>, à [[organisation]].', []),
    ):
        for part in ("html", "text"):
            email = replace(original, **{part: getattr(original, part) + added})
            blocking = [finding.text for finding in run_preflight_checks(issue, email) if finding.is_blocking]
            assert len(blocking) == len(messages), (part, added)
            assert all(expected in text for expected, text in zip(messages, blocking, strict=True)), (
                part,
                added,
            )


def test_unpublished_page_blocks_sending(issue, news):
    assert [finding for finding in run_preflight_checks(issue) if finding.is_blocking] == []
    news.unpublish()
    assert "n’est pas publique" in run_preflight_checks(issue)[0].text
    assert "Le service déménage" not in render_issue_email(issue).html


@pytest.mark.parametrize(
    "block",
    [
        ("button", {"label": "S’inscrire", "page": None, "url": "http://testserver/nulle-part/"}),
        ("editorial", {"title": "", "text": '<a linktype="page" id="99999">Lire</a>', "signature": ""}),
    ],
)
def test_link_to_deleted_page_blocks_sending(issue, block):
    issue.body = [block]
    assert any(
        "ne fonctionne pas" in finding.text and finding.is_blocking for finding in run_preflight_checks(issue)
    )


def test_missing_preheader_and_unknown_merge_tag_are_reported(issue):
    issue.preheader = ""
    issue.body = [("editorial", {"title": "", "text": "<p>[[prénom]]</p>", "signature": ""})]
    messages = " ".join(finding.text for finding in run_preflight_checks(issue))
    assert "texte d’aperçu" in messages
    assert "[[prénom]]" in messages


def test_issues_are_numbered_per_newsletter(site, newsletter, issue):
    second = publish(site.newsletter_index, IssuePage(title="Avril", slug="avril", newsletter=newsletter))
    second.full_clean()
    assert (issue.number, second.number) in ((None, 1), (1, 2))


def test_new_content_is_added_to_draft_and_suggested_once(site, newsletter, issue):
    fresh = add_news(site, "Un nouveau scanner")
    knowledge_factories.publication.withdraw(
        lifecycle=knowledge_factories.create_published_guideline(site), reason="Publié par erreur"
    )
    issue = services.create_issue(newsletter=newsletter, title="Avril")
    new_content = whats_new.find_new_content(issue)
    assert [page.title for page in new_content.pages] == ["Un nouveau scanner"]
    whats_new.add_content(issue=issue, pages=new_content.pages, courses=[], user=None)
    issue.refresh_from_db()
    draft = issue.get_latest_revision_as_object()
    assert draft.body[-1].value["picks"][0]["page"].pk == fresh.pk
    assert whats_new.find_new_content(issue).pages == []
    draft.preheader = "À lire"
    draft.save_revision().publish()
    assert whats_new.find_new_content(services.create_issue(newsletter=newsletter, title="Mai")).pages == []


def test_new_guideline_version_is_suggested_again(site, newsletter, issue):
    status = knowledge_factories.create_published_guideline(site)
    following = services.create_issue(newsletter=newsletter, title="Avril")

    def get_problems():
        return [page.pk for page in whats_new.find_new_content(following).pages]

    assert get_problems() == [status.page_id]
    whats_new.add_content(issue=issue, pages=[status.page], courses=[], user=None)
    issue.refresh_from_db()
    issue.get_latest_revision_as_object().save_revision().publish()
    assert get_problems() == []
    IssuePage.objects.filter(pk=issue.pk).update(first_published_at=timezone.now())
    knowledge_factories.publish_next_version(status)
    assert get_problems() == [status.page_id]


def test_archived_issue_keeps_its_original_agenda(client, site, newsletter):
    soon = timezone.now() + timedelta(days=5)
    events = publish(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    publish(
        events, EventPage(title="Journée des soignants", starts_at=soon, ends_at=soon + timedelta(hours=2))
    )
    issue = IssuePage(title="Mars", slug="mars", newsletter=newsletter, preheader="x")
    issue.body = [("agenda", {"title": "Agenda", "weeks": 4})]
    publish(site.newsletter_index, issue)
    with time_machine.travel(soon + timedelta(days=60)):
        assert "Journée des soignants" in client.get(issue.url).text


def test_issue_flags_cancelled_item(site, newsletter):
    soon = timezone.now() + timedelta(days=5)
    events = publish(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    event = EventPage(title="Journée", starts_at=soon, ends_at=soon + timedelta(hours=2), cancelled=True)
    issue = IssuePage(title="X", slug="x", newsletter=newsletter, preheader="y")
    issue.body = [("picks", {"title": "À lire", "picks": [build_page_item(publish(events, event))]})]
    assert any(
        "la newsletter indiquera « Annulé »" in finding.text for finding in run_preflight_checks(issue)
    )
    assert "Annulé" in render_issue_email(issue).text


def test_past_issues_appear_in_list_and_feed(client, site, newsletter, issue):
    assert "Tout change en mars" in client.get(site.newsletter_index.url).text
    assert "Tout change en mars" in client.get(f"{site.newsletter_index.url}archives/{newsletter.slug}/").text
    assert "Tout change en mars" in client.get(f"{site.newsletter_index.url}flux.rss").text
    assert (
        reverse("newsletter_subscribe", args=[newsletter.slug]) in client.get(site.newsletter_index.url).text
    )


def test_merge_field_uses_value_or_fallback():
    assert (
        merge_tags.fill_merge_tags("[[ salutation ]] vous", {"salutation": "Bonjour Anne,"})
        == "Bonjour Anne, vous"
    )
    assert merge_tags.fill_merge_tags("[[salutation]] vous", {}) == "Bonjour, vous"
    assert merge_tags.find_unknown_tags("[[nom]] [[rien]]") == ["rien"]


def test_merge_fields_preserve_markup():
    html = '<p data-block-key="a[[">]]" onfocus="x"<a href="[[]]javascript:x">'
    assert merge_tags.fill_merge_tags(html, {}) == html
    assert not merge_tags.fill_merge_tags("[[pourquoi]]javascript:x", {}).startswith("javascript")


def test_search_indexes_public_version_of_issue(issue):
    assert "Bonjour, tout change." in issue.search_text()


def test_picked_item_can_override_text(site, newsletter, news):
    issue = IssuePage(title="X", slug="x", newsletter=newsletter, preheader="y")
    issue.body = [("picks", {"title": "À lire", "picks": [build_page_item(news, title="Autrement dit")]})]
    html = render_issue_email(issue).html
    assert "Autrement dit" in html
    assert "Le service déménage" not in html


def test_picture_without_description_takes_the_title_of_its_item(issue, news):
    image = create_image()
    image.description = ""
    image.save()
    issue.body = [("picks", {"title": "À lire", "picks": [build_page_item(news, image=image)]})]
    assert f'alt="{news.title}"' in render_issue_email(issue).html
    assert not any(problem.is_blocking for problem in run_preflight_checks(issue))


def test_picked_training_accepts_custom_text_and_is_not_suggested_twice(site, newsletter, issue):
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_course("Annoncer une maladie grave")
    training_factories.publish_with_charter(course)
    training_factories.create_session(course, days=20)
    staff_member = UserFactory()
    with pytest.raises(BusinessRuleError, match="Rien n’est coché"):
        whats_new.add_content(issue=issue, pages=[], courses=[], user=staff_member)
    whats_new.add_content(issue=issue, pages=[], courses=[course], user=staff_member)
    issue.refresh_from_db()
    draft = issue.get_latest_revision_as_object()
    [item] = build_issue_sections(draft.body)[-1].items
    assert (item.title, item.error) == ("Annoncer une maladie grave", "")
    assert course not in whats_new.find_new_content(issue).courses
    draft.body = [("trainings", {"title": "Formations", "courses": [
        {"course": course, "title": "Dire la maladie", "summary": "En une journée."}
    ]})]  # fmt: skip
    [item] = build_issue_sections(draft.body)[-1].items
    assert (item.title, item.text) == ("Dire la maladie", "En une journée.")


def test_course_that_has_no_date_to_come_is_not_suggested(issue):
    training_factories.create_session(training_factories.create_published_course(), days=-2)
    assert whats_new.find_new_content(issue).courses == []


def test_no_course_is_suggested_while_training_is_off(issue, disable_modules):
    course = training_factories.create_published_course()
    training_factories.create_session(course, days=20)
    assert whats_new.find_new_content(issue).courses == [course]
    disable_modules(Module.TRAINING)
    assert whats_new.find_new_content(issue).courses == []
