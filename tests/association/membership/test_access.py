"""Tests of what Mon espace shows to a member's representative."""

import pytest
from django.http import Http404

from association.correspondence.requests.espace_menu import owed_answers
from association.membership import espace_menu
from association.membership.espace.organisation import OrganisationView, get_current_affiliations
from association.membership.models import Confirmation, ConfirmationCampaign
from tests import factories
from tests.association.row_factories import (
    create_member,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    for_each_period,
    make_request_as,
    set_up_view,
)

pytestmark = pytest.mark.django_db


def test_menu_entry_and_organisation_page_are_for_current_representatives():
    anne = create_person_with_account()
    former = create_person_with_account()
    hospital = create_representative(anne)
    create_representative(former, hospital, kind="deputy", end_on=days_from_today(0))
    site = create_site(hospital)
    create_site(hospital, closed_on=days_from_today(0))
    assert [espace_menu.is_representative(make_request_as(row.user)) for row in (anne, former)] == [
        True,
        False,
    ]
    assert list(set_up_view(OrganisationView, anne, pk=hospital.pk).get_context_data()["sites"]) == [site]
    with pytest.raises(Http404, match="Organisation"):
        set_up_view(OrganisationView, former, pk=hospital.pk).get_context_data()


def test_listed_professionals_work_at_the_organisation_or_its_sites_today():
    hospital = create_member()
    current = set()
    for place in (hospital, create_site(hospital)):
        current |= for_each_period(
            lambda place=place, **dates: factories.create_affiliation(None, place, **dates)
        )
    factories.create_affiliation(None, create_site(create_member()))
    assert set(get_current_affiliations(hospital)) == current


def test_proposal_panel_is_for_its_author_while_it_waits_and_the_term_lasts():
    anne = create_person_with_account()
    hospital = create_representative(anne)
    hospital.proposals.create(proposed_by=anne.user)
    hospital.proposals.create(proposed_by=anne.user, state="declined")
    create_representative(anne).proposals.create(proposed_by=factories.UserFactory())
    create_representative(anne, end_on=days_from_today(0)).proposals.create(proposed_by=anne.user)
    (panel,) = espace_menu.pending_proposal_panels(make_request_as(anne.user))
    assert f"{hospital}." in panel.text


def test_confirmation_panel_is_for_the_representatives_until_the_answer_or_the_deadline():
    anne = create_person_with_account()
    hospital = create_representative(anne)
    running = ConfirmationCampaign.objects.create(year=2031, due_on=days_from_today(0))
    running.confirmations.create(organisation=hospital)
    running.confirmations.create(organisation=create_representative(anne), answered_at=factories.now())
    running.confirmations.create(organisation=create_representative(create_person_with_account()))
    ConfirmationCampaign.objects.create(year=2030, due_on=days_from_today(-1)).confirmations.create(
        organisation=hospital
    )
    Confirmation.objects.update(sent_at=factories.now())
    (panel,) = owed_answers(make_request_as(anne.user))
    assert panel.title.endswith(str(hospital))
    assert panel.due == days_from_today(0)
