"""Tests of the sending domain page: DNS checks and records to publish."""

from unittest.mock import patch

import pytest
from django.urls import reverse
from dns.exception import Timeout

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


def check_domain(records, domain="lettres.reseau.fr"):
    """Return the four checks. The local server takes the place of the machine's name server."""
    with local_resolver(records) as resolver, patch("dns.resolver.Resolver", return_value=resolver):
        return dns.check_sending_domain(domain, "k1", "retours@reseau.fr")


def get_states(records, **options):
    return [check.state for check in check_domain(records, **options)]


def test_correctly_configured_domain_passes():
    checks = check_domain(GOOD)
    assert [check.state for check in checks] == ["good"] * 4
    assert "un.reseau.fr" in checks[3].message


def test_each_missing_record_is_reported():
    for position, missing in enumerate(GOOD):
        states = get_states({key: texts for key, texts in GOOD.items() if key != missing})
        assert [index for index, state in enumerate(states) if state == "bad"] == [position]


def test_dmarc_policy_comes_from_the_parent_only_for_a_subdomain_that_has_none():
    own_policy = {("_dmarc.lettres.reseau.fr", "TXT"): ['"v=DMARC1; p=none"']}
    assert get_states(GOOD | own_policy)[2] == "warning"
    registry_policy = {("_dmarc.fr", "TXT"): ['"v=DMARC1; p=reject"']}
    assert get_states(registry_policy, domain="reseau.fr")[2] == "bad"


def test_unresponsive_dns_gives_only_warnings():
    with patch("dns.resolver.Resolver") as resolver_class:
        resolver_class.return_value.resolve.side_effect = Timeout
        checks = dns.check_sending_domain("lettres.reseau.fr", "k1", "retours@reseau.fr")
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

    def get_mail_states():
        server, _, bounces = check_mail_settings()
        return server.state, bounces.state

    assert get_mail_states() == ("warning", "warning")
    record_result(Operation.MAIL)
    record_result(Operation.BOUNCES, "Authentication failed")
    assert get_mail_states() == ("good", "bad")
