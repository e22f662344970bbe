"""Checks of the rendered account and people e-mails, and of the layout of every e-mail template."""

import re
from datetime import date, timedelta
from html.parser import HTMLParser
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.conf import settings
from django.utils import timezone

from cms.mail.rendering import render_email

FOLDER = Path(settings.BASE_DIR) / "templates"
BASE = "cms/mail/emails/base.html"
PARTS = {
    "cms/mail/emails/button.html",
    "cms/mail/emails/personal_button.html",
    "association/finance/emails/how_to_pay.html",
    "association/people/accounts/emails/not_you.html",
    "association/people/accounts/emails/not_your_factor.html",
    "association/people/accounts/emails/other_sign_in_methods.html",
    "association/people/personal_calendar/emails/offer.html",
    "association/finance/emails/merger_notice.html",
    "association/groups/emails/meeting_details.html",
    "association/meetings/emails/changes.html",
    "care/emails/includes/otherwise.html",
    "association/groups/emails/answers.html",
    "association/governance/meetings/emails/meeting_details.html",
    "knowledge/following/emails/changes.html",
    "training/charter/emails/industry_funding.html",
    "training/registration/emails/connections.html",
    "training/registration/emails/facts.html",
    "training/registration/emails/other_dates.html",
    "training/registration/emails/price.html",
    "cms/mail/emails/terms_noted.html",
}
#: The layouts that several e-mails share. Each of those has its own subject.
LAYOUTS = {
    BASE,
    "training/registration/emails/invitation_base.html",
    "training/registration/emails/speaker_base.html",
}
ALL = sorted(str(path.relative_to(FOLDER)) for path in FOLDER.glob("**/emails/**/*.html"))
MESSAGES = [name for name in ALL if name not in PARTS | LAYOUTS]
LINK = "http://testserver/compte/lien/cle-4f/"
#: The template context of the account and people e-mails.
CONTEXT = {
    "email": "eva@chu.invalid",
    "added": "autre@chu.invalid",
    "closed": "autre@chu.invalid",
    "invited": "autre@chu.invalid",
    "deleted_email": "eva@chu.invalid",
    "from_email": "ancienne@chu.invalid",
    "to_email": "nouvelle@chu.invalid",
    "token": "jeton-4f",
    "new_password": True,
    "declared_on": date(2026, 3, 2),
    "activate_url": LINK,
    "password_reset_url": LINK,
    "signup_url": LINK,
    "link": LINK,
    "ip": "192.0.2.7",
    "timestamp": timezone.now(),
    "today": date.today(),  # noqa: DTZ011
    "invitation": SimpleNamespace(first_name="Éva", last_name="Durand", invited_by="Hugo Petit"),
    "roles": ["Communication", "Formations"],
    "role": "Communication",
    "last_day": date(2027, 3, 2),
    "on": date(2027, 3, 3),
    "offices": ["Siège au conseil d’administration"],
    "by": "Hugo Petit",
    "provider": SimpleNamespace(name="Compte professionnel"),
    "purpose": "Droit à l’image",
    "account": "autre@chu.invalid",
    "name": "Éva Durand",
    "other_sign_in_methods": "une clé d’accès",
    "code": "4F7-K2M",
    "device": "Firefox sur Windows",
    "person": SimpleNamespace(formal_name="Dr Éva Durand"),
    "declaration": SimpleNamespace(
        declared_on=date(2025, 12, 1),
        valid_until=date.today() + timedelta(days=20),  # noqa: DTZ011
        last_day=date.today() + timedelta(days=19),  # noqa: DTZ011
    ),
}


class Reader(HTMLParser):
    """A parser that collects the content of the HTML part."""

    def __init__(self, html):
        super().__init__()
        self.tags = []
        self.words = ""
        self.skipped = 0
        self.feed(html)

    def handle_starttag(self, tag, attributes):
        self.tags.append((tag, dict(attributes)))
        self.skipped += tag in ("style", "title")

    def handle_endtag(self, tag):
        self.skipped -= tag in ("style", "title")

    def handle_data(self, data):
        self.words += "" if self.skipped else data

    def all(self, name):
        return [attributes for tag, attributes in self.tags if tag == name]


@pytest.fixture(params=[name for name in MESSAGES if name.startswith("association/people/")])
def rendered(request, db):
    return render_email(request.param, CONTEXT)


@pytest.fixture
def html(rendered):
    return Reader(rendered.html)


def test_single_heading_matches_subject(rendered, html):
    assert len(html.all("h1")) == 1
    assert 10 < len(rendered.subject) < 70
    assert rendered.html.startswith("<!DOCTYPE html>")
    assert rendered.text.count(rendered.subject) >= 1


def test_email_declares_french_and_both_color_schemes(html):
    assert html.all("html")[0]["lang"] == "fr"
    assert {"name": "color-scheme", "content": "light dark"} in html.all("meta")


def test_email_loads_no_remote_resources(rendered, html):
    assert html.all("img") == html.all("link") == html.all("script") == []
    assert "url(" not in rendered.html
    assert "@import" not in rendered.html


def test_layout_tables_have_presentation_role(html):
    assert all(table.get("role") == "presentation" for table in html.all("table"))


def test_html_and_text_parts_have_same_links(rendered, html):
    targets = {link["href"].removeprefix("mailto:") for link in html.all("a")}
    assert targets
    for target in targets:
        assert target in rendered.text
        assert target.startswith("http://testserver") or "@" in target


def test_html_and_text_parts_have_same_content(rendered, html):
    html_text = re.sub(r"Ou copiez cette adresse\s*:\s*\S+", "", html.words)
    for word in re.findall(r"[^\W\d]{4,}", html_text):
        assert word in rendered.text


def test_email_states_why_it_was_sent(rendered):
    assert re.search(r"Vous recevez (cet\s+e-mail|ce\s+message)", rendered.text)


def test_the_typography_is_french(rendered):
    for part in (rendered.subject, rendered.text):
        prose = re.sub(r"\S*(?://|@)\S*", "", part)
        assert "'" not in prose
        assert not re.search(r"(?<![\u00a0\u202f])[;!?»:](?=\s|$)", prose)


@pytest.mark.django_db
def test_demo_notice_appears_in_both_parts(settings):
    settings.DEMO = True
    rendered = render_email("association/people/emails/invitation.html", CONTEXT)
    assert "Démonstration" in rendered.html
    assert "Démonstration" in rendered.text


@pytest.mark.parametrize("name", MESSAGES)
def test_every_email_uses_base_layout(name):
    source = (FOLDER / name).read_text()
    extended = re.match(r'{% extends "(.+)" %}', source)[1]
    assert extended in (*LAYOUTS, *MESSAGES)
    assert extended not in LAYOUTS or "{% block subject %}" in source
    assert "<h1" not in source


@pytest.mark.parametrize("name", sorted(LAYOUTS - {BASE}))
def test_shared_layout_extends_the_base(name):
    source = (FOLDER / name).read_text()
    assert source.startswith(f'{{% extends "{BASE}" %}}')
    assert "<h1" not in source
