"""Tests of what Mon espace shows to a member's representative."""

import pytest
from django.http import Http404

from association.membership import espace_menu
from association.membership.espace.organisation import OrganisationView, get_current_affiliations
from association.membership.models import ConfirmationCampaign
from tests import factories
from tests.association.scoping import (
    account,
    day,
    for_each_period,
    member,
    open_view,
    represent,
    request_by,
    site_of,
)

pytestmark = pytest.mark.django_db


def test_menu_entry_and_organisation_page_are_for_current_representatives():
    anne = account()
    former = account()
    hospital = represent(anne)
    represent(former, hospital, kind="deputy", end_on=day(0))
    site = site_of(hospital)
    site_of(hospital, closed_on=day(0))
    assert [espace_menu.is_representative(request_by(row.user)) for row in (anne, former)] == [True, False]
    assert list(open_view(OrganisationView, anne, pk=hospital.pk).get_context_data()["sites"]) == [site]
    with pytest.raises(Http404, match="No Organisation"):
        open_view(OrganisationView, former, pk=hospital.pk).get_context_data()


def test_listed_professionals_work_at_the_organisation_or_its_sites_today():
    hospital = member()
    current = set()
    for place in (hospital, site_of(hospital)):
        current |= for_each_period(lambda place=place, **dates: factories.affiliation(None, place, **dates))
    factories.affiliation(None, site_of(member()))
    assert set(get_current_affiliations(hospital)) == current


def test_proposal_panel_is_for_its_author_while_it_waits_and_the_term_lasts():
    anne = account()
    hospital = represent(anne)
    hospital.proposals.create(proposed_by=anne.user)
    hospital.proposals.create(proposed_by=anne.user, state="declined")
    represent(anne).proposals.create(proposed_by=factories.UserFactory())
    represent(anne, end_on=day(0)).proposals.create(proposed_by=anne.user)
    (panel,) = espace_menu.pending_proposal_panels(request_by(anne.user))
    assert f"{hospital}." in panel.text


def test_confirmation_panel_is_for_the_representatives_until_the_answer_or_the_deadline():
    anne = account()
    hospital = represent(anne)
    running = ConfirmationCampaign.objects.create(year=2031, deadline=day(0))
    running.confirmations.create(organisation=hospital)
    running.confirmations.create(organisation=represent(anne), answered_at=factories.now())
    running.confirmations.create(organisation=represent(account()))
    ConfirmationCampaign.objects.create(year=2030, deadline=day(-1)).confirmations.create(
        organisation=hospital
    )
    (panel,) = espace_menu.pending_confirmation_panels(request_by(anne.user))
    assert panel.title.endswith(str(hospital))
    assert panel.due == day(0)
