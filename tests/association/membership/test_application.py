"""Tests of the public membership application form."""

import pytest
from django.core.cache import cache
from hypothesis import given
from hypothesis import strategies as st

from association.membership.joining.services import applications
from association.membership.models import Application
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.membership.application_helpers import (
    build_application_data,
    create_confirmed_application,
    get_acceptance_url,
    post_application,
)
from tests.cms.backoffice.helpers import get_html
from tests.examples import few_examples

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("application_setup")]


def test_organisation_lookup_prefills_form(anonymous_client):
    organisation = factories.OrganisationFactory(
        display_name="Clinique du Lac", finess="310781406", street="1 rue du Lac", notes="à surveiller"
    )
    factories.OrganisationFactory(display_name="Association du Lac")
    for query in ("clinique lac", "310781406", "31 078 14 06"):
        page = get_html(anonymous_client.get("/adherer/", {"q": query}))
        assert "Clinique du Lac" in page, query
        assert "Association du Lac" not in page, "only the public register is searched"
    form = get_html(anonymous_client.get("/adherer/demande/", {"organisation": organisation.pk}))
    assert "1 rue du Lac" in form
    assert "à surveiller" not in form


def test_unknown_organisation_shows_no_result_and_form_still_opens(anonymous_client):
    page = get_html(anonymous_client.get("/adherer/", {"q": "Inconnue au bataillon"}))
    assert "Aucune organisation trouvée" in page
    assert (
        anonymous_client.get("/adherer/demande/", {"organisation": "999999999999999999"}).status_code == 200
    )


def test_application_waits_for_email_confirmation(anonymous_client, backoffice_client):
    application, link = post_application(anonymous_client)
    assert application.state == "unconfirmed"
    assert set(application.texts.values_list("kind", flat=True)) == {"founding_agreement", "network_charter"}
    page = backoffice_client.get(get_acceptance_url(application), follow=True)
    assert "pas encore confirmé" in get_html(page)
    with pytest.raises(BusinessRuleError, match="pas encore confirmé son adresse"):
        applications.refuse(application=application, answer="Non", user=None)
    assert "Confirmez votre adresse" in get_html(anonymous_client.get(link))
    application.refresh_from_db()
    assert application.state == "unconfirmed", "opening the link is a GET: a mail scanner proves nothing"
    confirmed_page = get_html(anonymous_client.post(f"{link}confirmer/", follow=True))
    assert "aria-current" in confirmed_page.split("Étude du dossier")[0].rsplit("<li", 1)[1]
    application.refresh_from_db()
    assert application.state == "received"


def test_confirmation_is_idempotent(anonymous_client):
    application, link = create_confirmed_application(anonymous_client)
    second_response = anonymous_client.post(f"{link}confirmer/", follow=True)
    assert second_response.status_code == 200
    assert AuditEntry.objects.filter(action="membership.confirm_application").count() == 1


def test_bot_filling_honeypot_saves_nothing(anonymous_client):
    response = anonymous_client.post(
        "/adherer/demande/", build_application_data(site_web="https://pub.invalid")
    )
    assert response.status_code == 302
    assert not Application.objects.exists()
    assert not Message.objects.exists()


def test_form_does_not_reveal_existing_candidates(anonymous_client):
    organisation = factories.OrganisationFactory(finess="310781406", display_name="Clinique du Lac")
    before = anonymous_client.get("/adherer/", {"q": "Clinique du Lac"}).content
    first = anonymous_client.post(
        "/adherer/demande/", build_application_data(name="Clinique du Lac", organisation=organisation.pk)
    )
    factories.create_candidate(organisation)
    second = anonymous_client.post(
        "/adherer/demande/",
        build_application_data(
            name="Clinique du Lac", organisation=organisation.pk, contact_email="curieux@ailleurs.invalid"
        ),
    )
    assert (first.status_code, first.url) == (second.status_code, second.url)
    assert anonymous_client.get("/adherer/", {"q": "Clinique du Lac"}).content == before
    bodies = {
        m.text.replace(m.address, "") for m in Message.objects.filter(kind="membership.application_link")
    }
    assert len({len(body.split()) for body in bodies}) == 1


@pytest.mark.parametrize("token", ["jeton", "1", "a:b:c", "%00"])
def test_forged_link_is_rejected(anonymous_client, token):
    post_application(anonymous_client)
    page = anonymous_client.get(f"/adherer/suivi/{token}/")
    assert page.status_code == 404
    assert "n’est plus valable" in get_html(page)


def test_link_pages_are_not_cached(anonymous_client):
    _, link = post_application(anonymous_client)
    page = anonymous_client.get(link)
    assert "no-store" in page["Cache-Control"]
    assert page["X-Robots-Tag"] == "noindex, noarchive"


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"siret": "12345678901234"}, "Ce numéro SIRET n’est pas valide : vérifiez ses 14 chiffres"),
        ({"finess": "310781400"}, "n’est pas valide"),
        ({"postcode": "3100A"}, "Un code postal a 5 chiffres"),
        ({"name": "\u200b\u202e "}, "Champ requis."),
        ({"joining": "network"}, "Indiquez le réseau territorial."),
        ({"deputy_last_name": "Seul"}, "Remplissez les quatre champs du suppléant"),
        ({"commitments": ""}, "Cochez cette case"),
        ({"contact_email": "pas une adresse"}, "Saisissez une adresse"),
    ],
)
def test_errors_are_in_french_and_input_is_preserved(anonymous_client, changes, message):
    page = anonymous_client.post(
        "/adherer/demande/", build_application_data(message="Un mot à garder") | changes
    )
    assert page.status_code == 200
    assert message in get_html(page)
    assert "Un mot à garder" in get_html(page)
    assert not Application.objects.exists()


HOSTILE = st.text(max_size=300) | st.sampled_from(
    [
        "=cmd|' /C calc'!A0",
        "<script>alert(1)</script>",
        "\u202egnp.exe",
        "𝕬" * 250,
        "\u0958" * 150,
        "'; --",
        "\r\nBcc: x",
    ]
)
NAMES = [name for name in applications.SUBMITTED_FIELDS if name not in ("type", "college", "joining")]


@few_examples
@given(values=st.dictionaries(st.sampled_from(NAMES), HOSTILE, max_size=6))
@pytest.mark.slow
def test_any_input_is_sanitised_or_refused(anonymous_client, values):
    cache.clear()
    college = factories.CollegeFactory()
    response = anonymous_client.post("/adherer/demande/", build_application_data(college=college) | values)
    assert response.status_code in (200, 302)
    saved = Application.objects.order_by("pk").last()
    if response.status_code == 302 and saved:
        for name in NAMES:
            value = getattr(saved, name)
            assert "\x00" not in value
            assert "\u202e" not in value
            assert name == "message" or "\n" not in value
    Application.objects.all().delete()
