"""Tests of the sending domain page: DNS checks and records to publish."""

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result
from newsletter.sending.backoffice.domain import check_mail_settings
from newsletter.sending.services import dns
from tests.newsletter.dns_server import local_resolver

GOOD = {
    ("reseau.fr", "TXT"): ['"v=spf1 include:relais.fr -all"'],
    ("k1._domainkey.lettres.reseau.fr", "TXT"): ['"v=DKIM1; k=rsa; " "p=MIIB"'],
    ("_dmarc.reseau.fr", "TXT"): ['"v=DMARC1; p=quarantine"'],
    ("reseau.fr", "MX"): ["20 deux.reseau.fr.", "10 un.reseau.fr."],
}


def states(records):
    with local_resolver(records) as dns_resolver:
        checks = dns.check_sending_domain("lettres.reseau.fr", "k1", "retours@reseau.fr", dns_resolver)
    return [check.state for check in checks], checks


def test_correctly_configured_domain_passes():
    results, checks = states(GOOD)
    assert results == ["good"] * 4
    assert "un.reseau.fr" in checks[3].message


def test_each_missing_record_is_reported():
    for missing, position in zip(GOOD, range(4), strict=True):
        results, _ = states({key: texts for key, texts in GOOD.items() if key != missing})
        assert [index for index, state in enumerate(results) if state == "bad"] == [position]


def test_domain_authorizing_no_sender_fails():
    check_states, _ = states(GOOD | {("reseau.fr", "TXT"): ['"v=spf1 -all"']})
    assert check_states[0] == "bad"


@pytest.mark.slow
def test_unresponsive_dns_gives_only_warnings(monkeypatch):
    monkeypatch.setattr(dns, "DNS_TIMEOUT_SECONDS", 0.2)
    with local_resolver(GOOD) as dns_resolver:
        dns_resolver.port = 9  # Nothing listens on this port.
        checks = dns.check_sending_domain("lettres.reseau.fr", "k1", "retours@reseau.fr", dns_resolver)
    assert {check.state for check in checks} == {"warning"}


@pytest.mark.django_db
def test_page_reports_missing_settings(client, create_staff_user, settings):
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.SMTP_HOST = "relais.invalid"
    settings.SMTP_USE_TLS = True
    client.force_login(create_staff_user(Role.NEWSLETTER_MANAGER))
    page = client.get(reverse("newsletter_domain")).text
    assert "connexion chiffrée" in page
    assert "Les rebonds ne sont pas traités" in page
    assert "Interroger le DNS" in page


@pytest.mark.django_db
def test_server_and_bounces_are_ticked_only_once_they_have_worked(settings):
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.SMTP_USE_TLS = True
    settings.NEWSLETTER_BOUNCE_MAILBOX = "imaps://retours:secret@mail.invalid"

    def get_states():
        server, _, bounces = check_mail_settings()
        return server.state, bounces.state

    assert get_states() == ("warning", "warning")
    record_result(Operation.MAIL)
    record_result(Operation.BOUNCES, "Authentication failed")
    assert get_states() == ("good", "bad")
