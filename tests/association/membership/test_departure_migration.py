"""Tests of the conversion of the departures that an earlier version recorded."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from association.life_events.models import LifeEvent
from association.life_events.services import apply_due_events
from association.life_events.undoing import cancel_event
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.organisations.services.absorptions import attach_site
from association.people.services.affiliations import transfer_affiliation
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_due, create_membership, create_term, reload
from tests.association.row_factories import create_site
from tests.clock import advance_clock

pytestmark = pytest.mark.django_db
migration = import_module("association.membership.migrations.0013_departures_as_life_events")


def resign_as_before(on):
    """Return a membership and its term, both ended as the former form did."""
    member = create_membership()
    memberships.resign(membership=member, on=on)
    return member, create_term(member.organisation, end_on=on)


@pytest.mark.parametrize("days_ago", [-30, 300])
def test_recent_or_future_resignation_is_withdrawn(days_ago):
    member, term = resign_as_before(ago(days_ago))
    later = create_due(
        member, year=ago(days_ago).year + 1, reduction=100, reduction_reason="Fin de l’adhésion le…"
    )
    resign_as_before(ago(400))
    migration.convert_departures(apps, None)
    assert cancel_event(event=LifeEvent.objects.get(), user=None) == []
    assert (reload(member).status, reload(member).ended_on) == ("active", None)
    assert (reload(term).end_on, member.college_periods.get().end_on, reload(later).reduction) == (
        None,
        None,
        0,
    )


def test_future_resignation_still_ends_the_terms_on_its_day():
    _, term = resign_as_before(ago(-1))
    migration.convert_departures(apps, None)
    advance_clock(timedelta(days=1))
    apply_due_events()
    assert reload(term).end_on == ago(0)


def test_merger_gives_back_its_posts_and_sites_and_names_the_due_that_was_transferred():
    member = create_membership()
    clinic = member.organisation
    into = factories.OrganisationFactory()
    site = create_site(clinic)
    post = factories.create_affiliation(organisation=clinic, main=True)
    create_due(member, call={"organisation": into})
    memberships.merge(membership=member, into=into, on=ago(10))
    transfer_affiliation(affiliation=post, into=into, on=ago(10))
    attach_site(site=site, into=into, user=None)
    Organisation.objects.filter(pk=clinic.pk).update(closed_on=ago(10))
    migration.convert_departures(apps, None)
    [step] = cancel_event(event=LifeEvent.objects.get(), user=None)
    assert "a été facturée" in step.refusal
    assert (reload(site).parent, reload(clinic).closed_on) == (clinic, None)
    assert (post.person.affiliations.get().end_on, reload(member).status) == (None, "active")
