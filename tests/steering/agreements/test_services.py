"""Tests of the services that renew or end an agreement, and of its reminders."""

from datetime import timedelta
from decimal import Decimal

import pytest

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from steering.agreements import services
from steering.models import Agreement
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.steering.factories import create_agreement, days_from_today, find_in_reminders, get_reminders

pytestmark = pytest.mark.django_db


def test_renewal_takes_over_a_tacit_agreement_once():
    first = create_agreement(last_on=days_from_today(-340), renews_tacitly=True, amount=100)
    terms = {"start_on": days_from_today(10), "last_on": days_from_today(900), "amount": Decimal("1200.50")}
    with record_effects() as effects:
        services.renew_agreement(agreement=first, **terms)
    second, first = Agreement.objects.all()
    assert (first.last_on, first.renews_tacitly) == (days_from_today(9), False)
    assert (second.renews, second.renews_tacitly, second.amount) == (first, True, Decimal("1200.50"))
    assert (first.status_display, second.status_display) == ("En vigueur", "À venir")
    assert (effects.actions, effects.emails) == (["steering.renew"], [])
    with pytest.raises(BusinessRuleError, match="déjà renouvelée"):
        services.renew_agreement(agreement=first, **terms)


@pytest.mark.parametrize(("last_day", "ends"), [(3, 3), (20, 9), (None, 9)])
def test_renewal_may_shorten_an_agreement_but_never_lengthens_it(last_day, ends):
    first = create_agreement(last_on=last_day and days_from_today(last_day))
    renewal = services.renew_agreement(
        agreement=first, start_on=days_from_today(10), last_on=days_from_today(99)
    )
    first.refresh_from_db()
    assert (first.last_on, renewal.renews_tacitly) == (days_from_today(ends), False)


def test_open_ended_renewal_is_not_tacit():
    first = create_agreement(last_on=days_from_today(3), renews_tacitly=True)
    assert not services.renew_agreement(agreement=first, start_on=days_from_today(10)).renews_tacitly


@pytest.mark.parametrize(
    ("dates", "message"),
    [({"start_on": -800}, "date ultérieure"), ({"start_on": 5, "last_on": 2}, "postérieure")],
)
def test_renewal_with_impossible_dates_changes_nothing(dates, message):
    agreement = create_agreement(last_on=days_from_today(20))
    with pytest.raises(BusinessRuleError, match=message):
        services.renew_agreement(
            agreement=agreement, **{name: days_from_today(days) for name, days in dates.items()}
        )
    assert Agreement.objects.get().last_on == days_from_today(20)


def test_agreement_is_ended_once_and_not_before_its_first_day():
    agreement = create_agreement(last_on=days_from_today(20), renews_tacitly=True)
    with pytest.raises(BusinessRuleError, match="date ultérieure"):
        services.end_agreement(agreement=agreement, last_on=agreement.start_on - timedelta(days=1))
    with record_effects() as effects:
        services.end_agreement(agreement=agreement, last_on=agreement.start_on)
    ended = Agreement.objects.get()
    assert (ended.last_on, ended.not_renewed, ended.status_display) == (agreement.start_on, True, "Terminée")
    assert (effects.actions, effects.emails) == (["steering.end"], [])
    with pytest.raises(BusinessRuleError, match="déjà enregistré"):
        services.end_agreement(agreement=agreement, last_on=days_from_today(0))


def test_expiry_alert_goes_to_the_owner_then_to_management_if_the_owner_left(create_staff_user):
    claire = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    paul = create_staff_user(Role.GOVERNANCE_SECRETARY)
    create_agreement(title="Label", last_on=days_from_today(75), owner=paul)
    create_agreement(title="Loin", last_on=days_from_today(200), owner=paul, notice_months=1)
    create_agreement(title="Échue", last_on=days_from_today(-1), owner=paul)
    for _ in range(2):
        services.send_agreement_renewal_reminders()
    paul.groups.clear()
    advance_clock(timedelta(days=75))
    services.send_agreement_renewal_reminders()
    assert get_reminders() == [(user.email, "À renouveler : Label") for user in (paul, claire)]
    assert find_in_reminders("Dernier rappel") == [False, True]


def test_agreement_whose_end_is_recorded_can_be_cut_short(db):
    agreement = create_agreement(last_on=days_from_today(90), not_renewed=True)
    with record_effects() as effects:
        services.cut_short(agreement=agreement, last_on=days_from_today(-1))
    agreement.refresh_from_db()
    assert (agreement.last_on, agreement.status_display) == (days_from_today(-1), "Terminée")
    assert (effects.actions, effects.emails) == (["steering.end"], [])
