"""Tests of agreements and funding calls: terms, expiry alerts, renewals and decisions."""

from datetime import date, timedelta

import time_machine
from hypothesis import given
from hypothesis import strategies as st

from steering import agreement_terms
from steering.models import Agreement, Call
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.steering import factories as steering_factories
from tests.steering.factories import days_from_today

DAYS = st.dates(date(2000, 1, 1), date(2060, 1, 1))


@given(DAYS, DAYS)
def test_tacit_renewal_term_is_at_most_one_year(last_on, on):
    end = agreement_terms.get_term_end(last_on, True, on)
    assert end >= on
    assert end == last_on if last_on >= on else (end - on).days <= 366 and end.month == last_on.month


def travel_days_ahead(days):
    return time_machine.travel(factories.now() + timedelta(days=days))


def test_renewal_continues_agreement_and_stops_alerts(director_client):
    first = steering_factories.create_agreement(
        last_on=days_from_today(-340), renews_tacitly=True, amount=100
    )
    assert (first.status_display, Agreement.objects.to_renew()) == ("À renouveler", [first])
    for _ in range(2):
        director_client.post(
            f"/admin/agreement/renouveler/{first.pk}/",
            {"start_on": days_from_today(10), "last_on": days_from_today(900), "amount": "1200,50"},
        )
    second, first = Agreement.objects.all()
    assert (first.ends_on, first.status_display, second.status_display) == (
        days_from_today(9),
        "En vigueur",
        "À venir",
    )
    assert (second.renews, second.renews_tacitly, str(second.amount), Agreement.objects.to_renew()) == (
        first,
        True,
        "1200.50",
        [],
    )


def test_expired_agreement_stays_on_dashboard_until_decided(director_client):
    agreement = steering_factories.create_agreement(title="Locaux", last_on=days_from_today(-40))
    assert "Locaux" in director_client.get("/admin/").text
    director_client.post(f"/admin/agreement/finir/{agreement.pk}/", {"last_on": days_from_today(-40)})
    assert Agreement.objects.to_renew() == []
    assert Agreement.objects.get().status_display == "Terminée"


def test_appointment_requires_person_and_decision(director_client):
    url = "/admin/agreement/new/?nature=nomination"
    form_data = {"title": "Coordination", "start_on": days_from_today(0), "notice_months": 4}
    assert set(director_client.post(url, form_data).context["form"].errors) == {"person", "decision"}
    director_client.post(
        url,
        form_data | {"person": factories.create_person().pk, "decided_by": "Le président", "public": "on"},
    )
    assert not Agreement.objects.get(kind="nomination").public


def test_call_outcome_requires_prior_application_and_amount(director_client):
    form_data = {
        "title": "Innover",
        "funder": "Fondation",
        "closes_on": days_from_today(-9),
        "decided_on": days_from_today(0),
    }
    assert "0 pour un refus." in get_html(
        director_client.post("/admin/call/new/", form_data | {"submitted_on": days_from_today(-10)})
    )
    assert "doit précéder celle de la réponse" in get_html(
        director_client.post("/admin/call/new/", form_data | {"granted_amount": 0})
    )
    director_client.post(
        "/admin/call/new/", form_data | {"granted_amount": 0, "submitted_on": days_from_today(-10)}
    )
    assert Call.objects.get().status_display == "Refusé"


def test_funders_page_shows_the_amount_of_public_funding_only(client, site):
    public, private = (
        steering_factories.create_agreement(kind="subvention", public=flag, amount=amount)
        for flag, amount in ((True, 85_000), (False, 1234))
    )
    text = client.get(steering_factories.create_funders_page(site.home).url).text
    assert public.amount_display in text
    assert private.amount_display not in text
