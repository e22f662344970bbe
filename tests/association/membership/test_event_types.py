"""Tests of a change of college, of a departure and of an absorption, planned or taken back."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.involvements.events import EventKind
from association.life_events.labels import describe_event
from association.life_events.plans import plan_event
from association.life_events.services import apply_due_events
from association.life_events.undoing import cancel_event
from association.membership.backoffice.event_forms import AbsorptionForm, LeavingForm
from association.membership.leaving.models import Resignation
from association.membership.services import memberships
from association.membership.services.directors import get_holder
from association.merging.services.merging import merge
from association.organisations.models import Partnership
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.life_events.helpers import build_event, create_user, enter_event
from tests.association.membership.rows import (
    SINCE,
    create_contact,
    create_due,
    create_membership,
    create_term,
    reload,
)
from tests.association.row_factories import create_site
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_affiliation
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
DAY = date(2025, 7, 1)
ANNE = "anne@ch.invalid"
EXCLUSION = {"cause": "exclusion", "decision": "CA du 3 mai", "reason": "Manquement"}


@shared_fixture
def member():
    membership = create_membership()
    create_term(membership.organisation, ANNE)
    return membership


@shared_fixture
def hospital(member):
    return member.organisation


def resign(hospital, on):
    details = {"cause": "resignation", "received_on": ago(0).isoformat()}
    return enter_event(EventKind.LEAVING, hospital, on=on, details=details)


def change_college(hospital, on):
    return enter_event(EventKind.COLLEGE, hospital, on=on, details={"college": factories.CollegeFactory().pk})


def get_periods(member):
    return list(member.college_periods.values_list("start_on", "end_on"))


def pass_days(count):
    advance_clock(timedelta(days=count))
    apply_due_events()


def test_departure_ends_the_terms_and_writes_once_to_those_whom_its_plan_names(member, hospital):
    create_term(hospital, "luc@ch.invalid", kind="deputy")
    create_contact(hospital, role="correspondent", email="secretariat@ch.invalid")
    [action, *_] = plan_event(build_event(EventKind.LEAVING, hospital), None)
    assert action.usual.get_told(hospital, action.change) == [get_holder(hospital), "secretariat@ch.invalid"]
    with record_effects() as effects:
        event = resign(hospital, DAY)
    assert (reload(member).status, hospital.representatives.open().count()) == ("resigned", 0)
    assert effects.emails == [
        ("membership.copy", "secretariat@ch.invalid"),
        ("membership.representatives_changed", ANNE),
    ]

    with record_effects() as effects:
        assert cancel_event(event=event, user=None) == []
    assert (reload(member).status, reload(member).ended_on) == ("active", None)
    assert (hospital.representatives.open().count(), get_periods(member)) == (2, [(SINCE, None)])
    assert "membership.withdraw_end" in effects.actions and not Resignation.objects.exists()


@pytest.fixture
def planned_end(member, hospital):
    """A resignation for next month, and all that can happen to a member meanwhile."""
    event = resign(hospital, ago(-30))
    details = {"function": "Directeur", "becomes_holder": True}
    enter_event(
        EventKind.DIRECTOR,
        hospital,
        person=get_holder(hospital),
        successor=factories.create_person(),
        details=details,
    )
    change_college(hospital, ago(0))
    create_term(hospital, kind="deputy")
    memberships.sign_text(membership=member, text=factories.FoundingTextFactory(), signed_on=ago(0))
    memberships.suspend(membership=member, on=ago(0), reason="Impayés")
    return event


def test_what_starts_before_a_planned_end_ends_with_the_membership(member, hospital, planned_end):
    pass_days(30)
    assert not hospital.representatives.active().exists()
    assert get_periods(member) == [(SINCE, ago(30)), (ago(30), ago(0))]


@pytest.mark.parametrize("days", [0, 30])
def test_end_is_withdrawn_after_other_things_happened(member, hospital, planned_end, days):
    pass_days(days)
    assert cancel_event(event=planned_end, user=None) == []
    assert (reload(member).status, reload(member).ended_on) == ("suspended", None)
    assert hospital.representatives.open().count() == 2
    assert get_periods(member) == [(SINCE, ago(days)), (ago(days), None)]


def test_second_end_is_refused_with_the_way_out(hospital):
    resign(hospital, ago(-30))
    with pytest.raises(BusinessRuleError, match="corrigez ou annulez"):
        enter_event(EventKind.LEAVING, hospital, details=EXCLUSION)


def test_end_is_not_withdrawn_once_the_organisation_has_joined_again(hospital):
    event = resign(hospital, DAY)
    create_membership(organisation=hospital, since=DAY)
    with pytest.raises(BusinessRuleError, match="Supprimer l’adhésion"):
        cancel_event(event=event, user=None)


def test_exclusion_is_entered_and_undone_only_by_those_who_decide(member, hospital):
    reader = factories.UserFactory()
    with pytest.raises(BusinessRuleError, match="réservée"):
        enter_event(EventKind.LEAVING, hospital, user=reader, details=EXCLUSION)
    assert "exclusion" not in dict(LeavingForm(record=hospital, user=reader).fields["cause"].choices)
    with record_effects() as effects:
        event = enter_event(
            EventKind.LEAVING, hospital, user=factories.UserFactory(is_superuser=True), details=EXCLUSION
        )
    assert reload(member).status == "excluded" and "Manquement" not in effects.messages[0].text
    with pytest.raises(BusinessRuleError, match="réservée"):
        cancel_event(event=event, user=reader)


def test_candidate_cannot_be_excluded():
    with pytest.raises(BusinessRuleError, match="Radiation impossible"):
        enter_event(EventKind.LEAVING, create_membership("candidate").organisation, details=EXCLUSION)


def test_form_asks_the_last_day_and_only_what_the_cause_needs(hospital):
    user = factories.UserFactory(is_superuser=True)
    data = {"cause": "exclusion", "on": "30/06/2025", "letter_date": "hier"}
    assert set(LeavingForm(data, record=hospital, user=user).errors) == {"decision", "reason"}
    form = LeavingForm(data | EXCLUSION, record=hospital, user=user)
    assert form.is_valid()
    assert (form.build_event().on, form.build_event().details) == (DAY, EXCLUSION)


def test_planned_change_of_college_blocks_neither_another_nor_a_departure(member, hospital):
    planned = change_college(hospital, ago(-60))
    change_college(hospital, DAY)
    departure = resign(hospital, ago(-30))
    assert get_periods(member) == [(SINCE, DAY), (DAY, ago(-30))]
    assert cancel_event(event=departure, user=None) == []
    assert get_periods(member) == [(SINCE, DAY), (DAY, ago(-60)), (ago(-60), None)]
    cancel_event(event=planned, user=None)
    assert get_periods(member) == [(SINCE, DAY), (DAY, None)]


def test_change_of_college_stays_once_a_due_is_called_at_its_rate(member, hospital):
    event = change_college(hospital, DAY)
    due = create_due(member, call={})
    due.college_id = event.details["college"]
    due.save()
    with pytest.raises(BusinessRuleError, match="Réduire le montant"):
        cancel_event(event=event, user=None)


def absorb(organisation, into, on=DAY, **options):
    return enter_event(
        EventKind.ABSORPTION, organisation, new_organisation=into, on=on, details={"close": True}, **options
    )


def test_absorber_is_named_to_any_reader_of_the_event_or_of_the_record(client):
    clinic, into = factories.OrganisationFactory.create_batch(2)
    event = absorb(clinic, into)
    reader = create_user("organisations.view_organisation")
    assert str(into) in describe_event(event, reader)
    client.force_login(reader)
    url = reverse("organisation:inspect", args=[clinic.pk])
    assert "Absorbée par" in client.get(url).text
    cancel_event(event=event, user=None)
    assert "Absorbée par" not in client.get(url).text


def test_absorption_moves_the_posts_and_the_sites_closes_the_organisation_and_is_undone(member, hospital):
    into = factories.OrganisationFactory(closed_on=date(2100, 1, 1))
    site = create_site(hospital)
    nurse = create_affiliation(organisation=hospital, function="IDE").person
    head = create_affiliation(organisation=hospital, function="Directrice").person
    create_affiliation(organisation=site)
    with record_effects() as effects:
        event = absorb(hospital, into)
    moved = into.affiliations.values_list("person", "function")
    assert set(moved) == {(nurse.pk, "IDE"), (head.pk, f"Ancienne direction – {hospital}")}
    assert (reload(site).parent, reload(hospital).closed_on, reload(member).merged_into) == (into, DAY, into)
    assert effects.emails == [("membership.representatives_changed", ANNE)]

    assert cancel_event(event=event, user=None) == []
    assert (reload(site).parent, reload(hospital).closed_on) == (hospital, None)
    assert (reload(member).status, reload(member).merged_into) == ("active", None)
    assert (hospital.affiliations.open().count(), into.affiliations.count()) == (2, 0)


def test_sites_of_a_planned_absorption_move_on_its_day(hospital):
    into = factories.OrganisationFactory()
    site = create_site(hospital)
    absorb(hospital, into, ago(-1))
    assert (reload(site).parent, reload(hospital).closed_on) == (hospital, None)
    pass_days(1)
    assert (reload(site).parent, reload(hospital).closed_on) == (into, ago(0))


@pytest.mark.parametrize(("outcome", "passes"), [("end", False), ("transfer", True)])
def test_partner_that_is_no_member_is_absorbed(outcome, passes):
    partner, into = factories.OrganisationFactory.create_batch(2)
    Partnership.objects.create(organisation=partner, kind="network", start_on=SINCE)
    user = factories.UserFactory(is_superuser=True)
    event = absorb(partner, into, user=user, choose={"partnership": outcome})
    assert (partner.partnerships.get().end_on, into.partnerships.exists()) == (DAY, passes)
    cancel_event(event=event, user=user)
    assert Partnership.objects.get().end_on is None


@pytest.mark.parametrize(("days_ago", "verb"), [(0, "est déjà"), (-1, "doit déjà être")])
@pytest.mark.parametrize("is_member", [False, True])
def test_organisation_is_absorbed_once_unless_that_is_taken_back(is_member, days_ago, verb):
    centre, first, second = factories.OrganisationFactory.create_batch(3)
    if is_member:
        create_membership(organisation=centre)
    event = absorb(centre, first, ago(days_ago))
    with pytest.raises(BusinessRuleError, match=f"{verb} absorbée par ..{first}"):
        absorb(centre, second, ago(-2))
    cancel_event(event=event, user=None)
    absorb(centre, second, ago(-2))


def test_absorption_is_refused_by_itself_by_a_closed_organisation_or_by_a_site(hospital):
    site = create_site(hospital)
    closed = factories.OrganisationFactory(closed_on=DAY)
    for into, message in ((hospital, "elle-même"), (closed, "fermée"), (site, "entité juridique")):
        with pytest.raises(BusinessRuleError, match=message):
            absorb(hospital, into)
    form = AbsorptionForm({"into": site.pk, "on": "01/07/2025"}, record=closed, user=None)
    assert list(form.errors) == ["into"]


def test_absorbed_organisation_is_no_duplicate_of_its_absorber():
    centre, absorber = factories.OrganisationFactory.create_batch(2)
    absorb(centre, absorber, ago(0))
    with pytest.raises(BusinessRuleError, match="absorbée par l’autre"):
        merge(model=type(centre), survivor_id=absorber.pk, absorbed_id=centre.pk, user=None)
