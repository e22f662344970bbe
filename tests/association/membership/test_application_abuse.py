"""Tests that the public application form cannot be used to relay spam or flood mailboxes."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.joining.services import applications
from association.membership.models import Application
from association.membership.representatives.services import get_organisation_recipient
from association.membership.services import memberships
from cms.core.cleaners import contains_url_or_email, strip_plus_tag
from cms.mail.models import Message
from cms.security.ip_networks import get_ip_network
from tests import factories
from tests.association.membership.application_helpers import (
    build_application_data,
    create_confirmed_application,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("application_setup")]

FORM = "/adherer/demande/"


@pytest.mark.parametrize(
    ("name", "link"),
    [
        ("name", "https://pub.invalid"),
        ("contact_first_name", "WWW.pub.invalid"),
        ("contact_last_name", "ｗｗｗ．pub.invalid"),
        ("holder_last_name", "a@pub.invalid"),
    ],
)
def test_url_in_name_is_refused(anonymous_client, name, link):
    page = anonymous_client.post(FORM, build_application_data(**{name: f"Gagnez {link}"}))
    assert "Ce champ ne doit contenir ni adresse web ni adresse e-mail." in get_html(page)
    assert not Application.objects.exists()
    assert not Message.objects.exists()


def test_url_in_corrected_name_is_refused(anonymous_client):
    application, link = create_confirmed_application(anonymous_client)
    applications.ask_correction(application=application, answer="Votre nom ?", user=None)
    page = anonymous_client.post(f"{link}corriger/", build_application_data(name="Voir www.pub.invalid"))
    assert "Ce champ ne doit contenir ni adresse web ni adresse e-mail." in get_html(page)


def test_message_to_network_may_contain_url(anonymous_client):
    assert (
        anonymous_client.post(FORM, build_application_data(message="Voir https://essais.invalid")).status_code
        == 302
    )


def test_email_to_unconfirmed_address_contains_no_user_input(anonymous_client):
    data = build_application_data(
        name="Gagnez au loto", contact_first_name="Cliquez", contact_last_name="Vite", message="Pub",
        network="Réseau pub", joining="network",
    )  # fmt: skip
    assert anonymous_client.post(FORM, data).status_code == 302
    message = Message.objects.get()
    for part in (message.subject, message.text, message.html):
        for user_input in ("loto", "Cliquez", "Vite", "Pub", "pub", "Titulaire"):
            assert user_input not in part, user_input


def test_plus_addressed_email_counts_as_same_mailbox(anonymous_client, set_rate_limit):
    set_rate_limit("mailbox", "2/d/key")
    responses = [
        anonymous_client.post(FORM, build_application_data(contact_email=f"anne{tag}@essais.invalid"))
        for tag in ("+0", "+1", "+2", "+3")
    ]
    assert [response.status_code for response in responses] == [302, 302, 302, 200]
    assert "l’envoi est suspendu" in get_html(responses[-1]), "whoever waits for a link is told"
    assert Message.objects.count() == 3
    anonymous_client.post(FORM, build_application_data(contact_email="anne@ailleurs.invalid"))
    anonymous_client.post(FORM, build_application_data(contact_email="annette+1@essais.invalid"))
    assert Message.objects.count() == 5, "others have their own count"


def test_ipv6_subscriber_prefix_counts_as_one_client(anonymous_client, set_rate_limit):
    set_rate_limit("public_form", "2/d/key")
    status_codes = [
        anonymous_client.post(
            FORM, build_application_data(contact_email=f"a{rank}@essais.invalid"), REMOTE_ADDR=ip_address
        ).status_code
        for rank, ip_address in enumerate(
            ["2001:db8:1:1::1", "2001:db8:1:1::2", "2001:db8:1:ff::3", "2001:db8:2::1", "192.0.2.7"]
        )
    ]
    assert status_codes == [302, 302, 429, 302, 302]


def test_global_hourly_limit_blocks_repeat_senders(anonymous_client, settings):
    settings.MAX_APPLICATIONS_PER_HOUR = 2
    for rank in range(2):
        data = build_application_data(contact_email=f"a{rank}@essais.invalid")
        assert anonymous_client.post(FORM, data, REMOTE_ADDR="192.0.2.1").status_code == 302
    data = build_application_data(contact_email="a3@essais.invalid", message="Un mot à garder")
    page = get_html(anonymous_client.post(FORM, data, REMOTE_ADDR="192.0.2.1"))
    assert "Le réseau reçoit trop de demandes en ce moment" in page
    assert "Un mot à garder" in page
    assert Application.objects.count() == Message.objects.count() == 2
    assert anonymous_client.post(FORM, data, REMOTE_ADDR="192.0.2.9").status_code == 302, (
        "nobody closes it to others"
    )
    Application.objects.update(created_at=factories.now() - timedelta(hours=1, minutes=1))
    assert anonymous_client.post(FORM, build_application_data(), REMOTE_ADDR="192.0.2.1").status_code == 302


@pytest.mark.parametrize(
    ("address", "place"),
    [
        ("192.0.2.7", "192.0.2.7"),
        ("::ffff:192.0.2.7", "192.0.2.7"),
        ("2001:db8:1:1::9", "2001:db8:1:1::/64"),
        ("::1", "::/64"),
        ("fe80::1%eth0", "fe80::/64"),
        ("", ""),
    ],
)
def test_get_ip_network_keeps_ipv4_and_truncates_ipv6_to_prefix(address, place):
    assert get_ip_network(address) == place


@given(st.ip_addresses(v=6))
def test_every_ipv6_address_maps_to_a_network(address):
    assert get_ip_network(str(address))


@given(local=st.text("ab.+", min_size=1, max_size=9), tag=st.text("ab+", max_size=5))
def test_mailbox_normalisation_strips_plus_tag(local, tag):
    plain = strip_plus_tag(f"{local}@d.invalid")
    assert strip_plus_tag(plain) == plain
    if not local.startswith("+"):
        assert strip_plus_tag(f"{local}+{tag}@d.invalid") == plain


@pytest.mark.parametrize(
    "name", ["Centre hospitalier d’Albi", "Ligue : comité du Tarn", "S.A.R.L. des Essais", "Réseau 3C / Onco"]
)
def test_real_organisation_names_are_accepted(name):
    assert not contains_url_or_email(name)


def test_representative_becomes_recipient_only_after_admission():
    hospital = factories.create_candidate().organisation
    factories.create_representative(factories.create_person(email="anne@ailleurs.invalid"), hospital)
    assert get_organisation_recipient(hospital) is None
    candidacy = factories.sign_founding_texts(hospital.memberships.get())
    memberships.admit(membership=candidacy, on=date(2024, 3, 15), decision="CA du 15 mars 2024")
    assert get_organisation_recipient(hospital).address == "anne@ailleurs.invalid"
