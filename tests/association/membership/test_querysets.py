"""Tests of the selections of members, representatives, confirmations and signatures."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.models import (
    Application,
    ChangeProposal,
    College,
    Confirmation,
    ConfirmationCampaign,
    FoundingText,
    Membership,
    OnlineSignature,
    Representative,
)
from tests import factories
from tests.association.row_factories import (
    build_period,
    create_member,
    create_membership,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    get_annotations,
    get_matching_rows,
    noon_in_days,
)
from tests.factories import require_founding_texts

pytestmark = pytest.mark.django_db


def test_member_is_active_from_its_first_to_its_last_day_except_while_suspended():
    row = create_membership(start=-8, end=-1)
    events = {-10: "application", -9: "admission", -6: "suspension", -4: "reinstated", -1: "resignation"}
    for offset, kind in events.items():
        row.events.create(kind=kind, on=days_from_today(offset))
    row.events.create(kind="application", on=days_from_today(-5))
    other = create_membership(start=None, status="admitted")
    for kind in ("admission", "suspension"):
        other.events.create(kind=kind, on=days_from_today(-7))
    offsets = range(-11, 1)
    assert [offset for offset in offsets if Membership.objects.active(days_from_today(offset))] == [
        -8,
        -7,
        -4,
        -3,
        -2,
    ]
    assert [
        Membership.objects.with_status(days_from_today(offset)).get(pk=row.pk).status_on for offset in offsets
    ] == [
        *(None, "candidate", "admitted", "active", "active", "suspended", "suspended"),
        *("active", "active", "active", "resigned", "resigned"),
    ]
    assert Membership.objects.with_status(days_from_today(0)).get(pk=other.pk).status_on == "admitted"
    assert get_annotations(Membership.objects.with_status(), "status_on") == {
        row: "resigned",
        other: "admitted",
    }
    assert set(Membership.objects.open()) == {other}


def test_college_of_a_member_changes_on_the_day():
    former, current = factories.CollegeFactory.create_batch(2)
    moved = create_membership()
    without_college = create_membership()
    moved.college_periods.create(college=former, **build_period(end=0))
    moved.college_periods.create(college=current, **build_period(0))
    campaign = ConfirmationCampaign.objects.create(year=2030, due_on=days_from_today(9))
    for row in (moved, without_college):
        campaign.confirmations.create(
            organisation=create_representative(factories.create_person(), row.organisation)
        )
    for on, college in ((days_from_today(-1), former), (None, current)):
        opened_at = timezone.now() - timedelta(days=1 if on else 0)
        ConfirmationCampaign.objects.update(opened_at=opened_at)
        for rows in (Membership.objects.with_college(on), Confirmation.objects.with_college()):
            colleges = dict(rows.values_list("organisation", "college_id"))
            assert colleges == {moved.organisation_id: college.pk, without_college.organisation_id: None}
        counts = get_annotations(College.objects.with_member_count(on), "member_count")
        assert {row: count for row, count in counts.items() if count} == {college: 1}


def test_college_does_not_count_its_candidates():
    college = factories.CollegeFactory()
    create_membership(college=college)
    create_membership(college=college, status="candidate", start=None)
    assert College.objects.with_member_count().get(pk=college.pk).member_count == 1


def test_representative_is_affiliated_if_working_at_the_organisation_or_a_site_today():
    hospital = create_member()
    employee, nurse, former, outsider = (
        factories.create_person(email="a@chu.invalid"),
        *factories.PersonFactory.create_batch(3),
    )
    factories.create_affiliation(employee, hospital)
    factories.create_affiliation(nurse, create_site(hospital))
    factories.create_affiliation(former, hospital, end_on=days_from_today(0))
    factories.create_affiliation(outsider)
    for person in (employee, nurse, former, outsider):
        create_representative(person, hospital, kind="deputy")
    create_representative(employee)
    terms = Representative.objects.of(hospital).with_contact()
    assert {term.person for term in get_matching_rows(terms, "is_affiliated")} == {employee, nurse}
    assert [term.person for term in get_matching_rows(terms, "has_email")] == [employee]
    assert [term.person for term in Representative.objects.for_person(nurse)] == [nurse]


def test_representative_sees_proposals_of_sites_too_but_signature_proofs_of_the_organisation_only():
    anne = create_person_with_account()
    text = factories.FoundingTextFactory()
    hospital = create_representative(anne)
    site = create_site(hospital)
    create_membership(site)
    proposals = {}
    proofs = {}
    for organisation in (
        hospital,
        site,
        create_representative(anne, end_on=days_from_today(0)),
        create_representative(create_person_with_account()),
    ):
        proposals[organisation] = ChangeProposal.objects.create(organisation=organisation)
        signature = organisation.memberships.get().signatures.create(text=text, signed_on=days_from_today(0))
        proofs[organisation] = OnlineSignature.objects.create(signature=signature, signed_at=noon_in_days(0))
    assert set(ChangeProposal.objects.visible_to(anne.user)) == {proposals[hospital], proposals[site]}
    assert set(OnlineSignature.objects.visible_to(anne.user)) == {proofs[hospital]}


def test_only_received_applications_await_review():
    college = factories.CollegeFactory()
    for state in ("unconfirmed", "received", "correction", "accepted"):
        Application.objects.create(state=state, college=college)
    assert [row.state for row in Application.objects.awaiting_review()] == ["received"]


def test_text_counts_as_signed_once_somebody_signed_it_or_was_asked_to():
    def create_text(version, kind="statutes", adopted=-30):
        return factories.FoundingTextFactory(kind=kind, version=version, adopted_on=days_from_today(adopted))

    def send_link(offset, campaign=None):
        create_membership().signing_links.create(
            sent_at=noon_in_days(offset), expires_on=days_from_today(30), campaign=campaign
        )

    require_founding_texts()
    signed = create_text("1")
    in_campaign = create_text("2")
    in_draft_campaign = create_text("3")
    create_membership().signatures.create(text=signed, signed_on=days_from_today(0))
    campaign = in_campaign.campaigns.create(due_on=days_from_today(30), opened_at=noon_in_days(-1))
    in_draft_campaign.campaigns.create(due_on=days_from_today(30))
    asked = create_text("1", "network_charter", adopted=-5)
    create_text("2", "network_charter", adopted=-4)
    send_link(-5)
    send_link(-1, campaign)
    assert set(FoundingText.objects.signed()) == {signed, in_campaign, asked}


def test_campaign_runs_until_its_deadline_included_unless_it_is_closed():
    last_day = ConfirmationCampaign.objects.create(year=2030, due_on=days_from_today(0))
    ConfirmationCampaign.objects.create(year=2031, due_on=days_from_today(-1))
    ConfirmationCampaign.objects.create(year=2032, due_on=days_from_today(9), closed_on=days_from_today(-1))
    assert set(ConfirmationCampaign.objects.running()) == {last_day}


def test_answer_is_to_review_while_its_proposal_waits_or_its_remarks_are_unsettled():
    def ask(answered=-1, proposal=None, **fields):
        organisation = factories.OrganisationFactory()
        return campaign.confirmations.create(
            organisation=organisation,
            answered_at=answered and noon_in_days(answered),
            proposal=proposal and organisation.proposals.create(state=proposal),
            **fields,
        )

    campaign = ConfirmationCampaign.objects.create(year=2030, due_on=days_from_today(9))
    ask(None, "waiting")
    exact = ask(-2, is_exact=True)
    to_review = {ask(proposal="waiting"), ask(remarks="Départ")}
    reviewed = {ask(proposal="accepted"), ask(remarks="Départ", settled_at=noon_in_days(0))}
    rows = Confirmation.objects
    assert set(rows.to_review()) == to_review
    assert set(rows.confirmed()) == reviewed | {exact}
    assert set(rows.with_progress().filter(progress=ConfirmationProgress.TO_REVIEW)) == to_review
    assert rows.get_last_confirmed_at(exact.organisation) == noon_in_days(-2)
    counts = ConfirmationCampaign.objects.with_review_count()
    assert get_annotations(counts, "review_count") == {campaign: 2}


def test_of_two_memberships_that_a_merge_made_overlap_only_the_last_to_end_counts_in_the_past():
    hospital = factories.OrganisationFactory()
    create_membership(hospital, end=-2)
    last = create_membership(hospital, end=5)
    create_membership(hospital, start=-1)
    other = create_membership()
    assert set(Membership.objects.active(days_from_today(-3))) == {last, other}
    assert Membership.objects.active().count() == 3


def test_representative_of_a_candidate_is_not_authorised():
    authorised = create_representative(factories.create_person())
    create_representative(factories.create_person(), create_membership(status="candidate").organisation)
    assert [term.organisation for term in Representative.objects.authorised()] == [authorised]


def test_only_the_undecided_proposal_is_waiting():
    hospital = factories.OrganisationFactory()
    waiting, _ = (hospital.proposals.create(state=state) for state in ("waiting", "declined"))
    assert list(ChangeProposal.objects.waiting()) == [waiting]
