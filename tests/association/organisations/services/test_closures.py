"""The dates on which an organisation closes or suspends its activity."""

from datetime import date

from association.organisations.services.closures import set_closure_dates
from tests.effects import record_effects
from tests.factories import OrganisationFactory


def test_dates_are_set_or_removed_and_only_changes_are_logged():
    hospital = OrganisationFactory(closed_on=date(2026, 1, 1))
    dates = {"closed_on": None, "suspended_from": date(2027, 5, 1), "suspended_until": None}

    with record_effects() as effects:
        for _ in range(2):
            set_closure_dates(organisation=hospital, user=None, **dates)

    hospital.refresh_from_db()
    assert (hospital.closed_on, hospital.suspended_from) == (None, date(2027, 5, 1))
    assert (effects.actions, effects.emails) == (["organisations.set_closure_dates"], [])
    assert effects.entries[0].data["fields"] == ["closed_on", "suspended_from"]
