"""The erasure of each table that has its own functions: the subject's data goes, and a bystander's stays."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.utils import timezone

from association.people.models import Person
from association.people.personal_data import get_unreferenced_erased_people
from cms.privacy.subjects import Subject
from tests.association.privacy.services.erasing import (
    EMAIL,
    MENTION,
    NAME,
    OTHER_EMAIL,
    POLICIES,
    REDACTED,
    erase,
    find,
    get_type,
)
from tests.association.privacy.services.making import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    make,
    read,
    unchanged,
)
from tests.steering.making import agreement


class TestDefaultErasure:
    def test_linked_rows_are_deleted(self, subject, user):
        own = [make("people.Invitation", email=EMAIL), make("people.Invitation", accepted_by=user)]
        with unchanged(make("people.Invitation", invited_by=user)):
            erase("people.Invitation", subject)
        assert_deleted(*own)

    def test_linked_row_is_anonymised_and_another_only_loses_the_name(self, subject, person):
        other = make("people.Person")
        own, mentioning = (
            make("quality.Complaint", person=author, details=MENTION) for author in (person, other)
        )
        with unchanged(make("quality.Complaint", person=other, details="Voir Zoé Merle")):
            erase("quality.Complaint", subject)
        assert_stored(own, person=None, details=REDACTED)
        assert_stored(mentioning, person=other.pk, details=REDACTED)

    def test_accounting_record_is_found_but_kept(self, subject, person):
        invoice = make("finance.Invoice", person=person, customer_name=NAME)
        assert find("finance.Invoice", subject) == {invoice}
        with unchanged(invoice):
            erase("finance.Invoice", subject)

    def test_missing_identifier_does_not_match_empty_column(self):
        make("care.ErrorReport", email="", answered_by=None)
        assert find("care.ErrorReport", Subject(emails=("",))) == set()

    @pytest.mark.parametrize(
        ("label", "for_member", "for_staff"),
        [("charter.Funder", False, True), ("people.RoleAssignment", False, False),
         ("people.PersonEmail", False, False), ("knowledge.GuidelineFeedback", True, True)],
    )  # fmt: skip
    def test_staff_only_handled_the_rows_that_are_not_about_their_account(self, label, for_member, for_staff):
        answers = [POLICIES[label].is_handled_by(Subject(was_staff=was_staff)) for was_staff in (False, True)]
        assert answers == [for_member, for_staff]


class TestPeople:
    def test_unreferenced_record_is_deleted(self, subject, person):
        with unchanged(make("people.InterestDeclaration").person):
            erase("people.Person", subject)
        assert_deleted(person)

    def test_referenced_record_is_emptied(self, subject, person):
        Person.objects.update(phone="05 36 49 00 01", notes="Cadre", rpps=subject.rpps, title="dr")
        make("people.InterestDeclaration", person=person)
        erase("people.Person", subject)
        assert_stored(person, last_name=f"Personne effacée n° {person.pk}", first_name="", title="")
        assert_stored(person, phone="", notes="", rpps=None, user=None)

    def test_record_that_only_an_agreement_names_is_emptied_and_not_purged(self, subject, person):
        agreement(person=person)
        erase("people.Person", subject)
        assert_stored(person, first_name="")
        assert not get_unreferenced_erased_people(timezone.now() + timedelta(days=1))

    def test_declaration_is_kept_without_the_hash_of_the_address(self, subject, person):
        own = make("people.InterestDeclaration", person=person, declarant_email_hash="a")
        with unchanged(make("people.InterestDeclaration", declarant_email_hash="b")):
            erase("people.InterestDeclaration", subject)
        assert_stored(own, declarant_email_hash="")

    def test_person_reads_only_the_links_that_they_declared(self, subject, signed_in, person, user):
        own, on_paper = (
            make(
                "people.InterestLink", declaration=make("people.InterestDeclaration", person=person, **values)
            )
            for values in ({"source": "space", "recorded_by": user}, {"source": "paper"})
        )
        make("people.InterestLink")
        assert find("people.InterestLink", subject) == {own, on_paper}
        assert find("people.InterestLink", signed_in) == {own}

    def test_reason_for_reading_a_declaration_loses_the_name(self, subject, person):
        declaration = make("people.InterestDeclaration", person=person)
        access = make("people.DeclarationAccess", declaration=declaration, reason=MENTION)
        erase("people.DeclarationAccess", subject)
        assert_stored(access, reason=REDACTED)

    def test_sessions_of_the_account_or_holding_the_address_are_deleted(self, subject, user):
        def make_session(email, user=None):
            session = SessionStore()
            session["email"] = email
            session.save()
            if user:
                make("usersessions.UserSession", user=user, session_key=session.session_key)
            return session.session_key

        make_session("", user)
        make_session(EMAIL)
        kept = {make_session("", make("people.User")), make_session(f"a{EMAIL}"), make_session(f"{EMAIL}.fr")}
        for erased in (Subject(), subject):
            erase("sessions.Session", erased)
        assert {session.pk for session in Session.objects.all()} == kept

    def test_organisation_loses_the_name_and_address_only(self, subject):
        values = {"custom_1": NAME, "custom_2": "Nord"}
        own = make("organisations.Organisation", email=EMAIL, custom_values=values)
        mentioning = make("organisations.Organisation", email=OTHER_EMAIL, notes=MENTION)
        erase("organisations.Organisation", subject)
        assert_stored(own, email="", custom_values={"custom_2": "Nord"})
        assert_stored(mentioning, email=OTHER_EMAIL, notes=REDACTED)

    def test_application_loses_only_the_role_that_the_person_held(self, subject):
        contact = make("membership.Application", contact_email=EMAIL, contact_phone="05", message=MENTION)
        deputy = make("membership.Application", deputy_email=EMAIL, deputy_first_name="Z.")
        erase("membership.Application", subject)
        assert_stored(contact, contact_email="efface@effacement.invalid", contact_phone="", message=REDACTED)
        assert_stored(contact, contact_last_name="[effacé]", holder_email=contact.holder_email)
        assert_stored(deputy, deputy_email="", deputy_first_name="", contact_email=deputy.contact_email)


@pytest.mark.parametrize("label", ["governance.Mandate", "groups.GroupRole", "membership.Representative"])
def test_current_term_ends_today_and_future_one_is_deleted(label, subject, person, today):
    yesterday = today - DAY
    current = make(label, person=person, start_on=yesterday, decision=MENTION)
    starting = make(label, person=person, start_on=today)
    past = make(label, person=person, start_on=yesterday - DAY, end_on=yesterday)
    with unchanged(past, make(label, start_on=yesterday), make(label, start_on=today)):
        erase(label, subject)
    assert_stored(current, end_on=today)
    assert_deleted(starting)
    if label != "membership.Representative":  # The register of members is kept as it is.
        assert NAME not in read(current)["decision"]


class TestMerges:
    def make_merge(self, survivor_id, absorbed_id, *entries, of="people.Person", **values):
        values = {"content_type": get_type(of), "journal": {"entries": list(entries)}} | values
        return make("merging.Merge", survivor_id=survivor_id, absorbed_id=absorbed_id, **values)

    def test_journals_of_all_absorbed_records_are_deleted(self, subject, person, now):
        own = [
            self.make_merge(person.pk, 9_000_001),
            self.make_merge(9_000_001, 9_000_002),
            self.make_merge(9_000_002, 9_000_003),
            self.make_merge(person.pk, 9_000_004, undone_at=now),
            self.make_merge(9_000_005, person.pk, undone_at=now),
        ]
        with unchanged(
            self.make_merge(9_000_004, 9_000_006),
            self.make_merge(9_000_007, 9_000_008),
            self.make_merge(person.pk, 9_000_007, of="organisations.Organisation"),
        ):
            erase("merging.Merge", subject)
        for merge in own:
            assert_stored(merge, journal=None)

    def test_merge_of_other_people_only_loses_the_name(self, subject):
        merge = self.make_merge(9_000_001, 9_000_002, {"before": {"notes": MENTION}})
        erase("merging.Merge", subject)
        assert_stored(merge, journal={"entries": [{"before": {"notes": REDACTED}}]})

    def test_merge_of_organisations_keeps_only_which_row_replaced_which(self, subject, person):
        entries = {"before": {"person_id": person.pk}, "into": 4}, {"before": {"notes": "…"}}
        merge = self.make_merge(1, 2, *entries, of="organisations.Organisation")
        with unchanged(
            self.make_merge(3, 4, {"before": {"person_id": 9_000_001}}, of="organisations.Organisation"),
            self.make_merge(5, 6, of="organisations.Organisation", journal=None),
        ):
            for erased in (Subject(), subject):
                erase("merging.Merge", erased)
        assert_stored(merge, journal={"entries": [{"before": {}, "into": 4}], "erased": True})

    def test_suspected_duplicates_are_those_of_the_person(self):
        *own, _, _ = (
            make(
                "merging.PossibleDuplicate",
                content_type=get_type(of),
                first_id=first,
                second_id=second,
                score=80,
            )
            for of, first, second in (
                ("people.Person", 1, 2),
                ("people.Person", 2, 3),
                ("people.Person", 1, 3),
                ("organisations.Organisation", 1, 2),
            )
        )
        assert find("merging.PossibleDuplicate", Subject(person_id=2)) == set(own)


class TestGovernance:
    def test_person_leaves_upcoming_meetings_but_stays_in_past_ones(self, subject, person):
        draft, convened, closed = (
            make("governance.Meeting", state=state) for state in ("draft", "convened", "closed")
        )
        guest = {"is_guest": True, "vote_weight": 0}
        invited = make("governance.Participant", meeting=draft, person=person, **guest)
        member = make("governance.Participant", meeting=convened, person=person)
        with unchanged(
            make("governance.Participant", meeting=closed, person=person, **guest),
            make("governance.Participant", meeting=draft, person=make("people.Person"), **guest),
        ):
            erase("governance.Participant", subject)
        assert_deleted(invited)
        assert_stored(member, person=None)

    def test_meetings_are_those_created_by_the_person_or_that_name_them(self, subject, person, user):
        convened, attended, without_minutes, unrelated = (
            make("governance.Meeting", minutes=name) for name in ("a.pdf", "b.pdf", "", "c.pdf")
        )
        for meeting in (convened, without_minutes):
            make("governance.Participant", meeting=meeting, person=person)
        for meeting, attendee in ((attended, person), (unrelated, None)):
            make(
                "governance.Presence",
                participant=make("governance.Participant", meeting=meeting),
                person=attendee,
            )
        created = make("governance.Meeting", created_by=user)
        named = make("governance.Meeting", title=MENTION)
        assert find("governance.Meeting", subject) == {convened, attended, created, named}
        assert find("governance.Meeting", Subject()) == set()
        entry, _ = (make("governance.RegisterEntry", meeting=meeting) for meeting in (convened, unrelated))
        assert find("governance.RegisterEntry", subject) == {entry}

    def test_answer_for_a_member_is_shown_to_its_holder_only_after_the_meeting(
        self, subject, signed_in, person, user, now
    ):
        upcoming, closed = (
            make(
                "governance.Answer",
                participant=make("governance.Participant", meeting=meeting, person=person),
            )
            for meeting in (make("governance.Meeting"), make("governance.Meeting", closed_at=now))
        )
        other = {"participant": make("governance.Participant", meeting=closed.participant.meeting)}
        as_deputy = make("governance.Answer", deputy=person, **other)
        sent = make("governance.Answer", answered_by=user, via="space", **other)
        make("governance.Answer", answered_by=user, via="staff", **other)
        make("governance.Answer", via="space", **other)
        assert find("governance.Answer", subject) == {upcoming, closed, as_deputy, sent}
        assert find("governance.Answer", signed_in) == {closed, as_deputy, sent}
        assert find("governance.Answer", Subject()) == set()

    def test_candidate_loses_name_but_list_keeps_it_during_the_meeting(self, subject, person):
        item = make("governance.AgendaItem", meeting=make("governance.Meeting", state="open"))
        names = {"entered_name": "Z. Canari", "list_name": MENTION}
        own = make("governance.Candidate", person=person, **names)
        as_deputy = make("governance.Candidate", deputy=person, entered_name="Paul Merle")
        running = make("governance.Candidate", resolution=make("governance.Resolution", item=item), **names)
        with unchanged(as_deputy, running):
            erase("governance.Candidate", subject)
        assert_stored(own, entered_name="", list_name=REDACTED)

    def test_interest_loses_its_reason_unless_person_only_recorded_it(self, subject, person, user, now):
        as_holder = make("governance.Interest", participant=make("governance.Participant", person=person))
        presence = make("governance.Presence", person=person, arrived_at=now - MINUTE)
        as_deputy = make("governance.Interest", participant=presence.participant)
        with unchanged(make("governance.Interest", declared_by=user), make("governance.Interest")):
            erase("governance.Interest", subject)
        for interest in (as_holder, as_deputy):
            assert_stored(interest, reason="")

    def test_person_reads_only_interests_declared_by_them_or_in_their_presence(
        self, signed_in, person, user, now
    ):
        holder = make("governance.Participant", person=person)
        make("governance.Presence", participant=holder, person=person, arrived_at=now - DAY, left_at=now)
        make("governance.Presence", participant=holder, arrived_at=now)

        def make_interest(declared_at=now - MINUTE, **values):
            return make("governance.Interest", declared_at=declared_at, **{"participant": holder} | values)

        own = {
            make_interest(),
            make_interest(declared_by=make("people.User", was_staff=True)),
            make_interest(now + MINUTE, declared_by=user),
        }
        make_interest(now - DAY - MINUTE)
        make_interest(now + MINUTE)
        make_interest(declared_by=make("people.User"))
        make_interest(participant=make("governance.Participant"))
        assert find("governance.Interest", signed_in) == own
        assert find("governance.Interest", Subject()) == set()


class TestGroups:
    def test_invitation_is_deleted_unless_meeting_was_held(self, subject, person):
        held, planned = (make("groups.GroupMeeting", state=state) for state in ("held", "convened"))
        invitation = make("groups.Invitee", meeting=planned, person=person)
        with unchanged(
            make("groups.Invitee", meeting=held, person=person), make("groups.Invitee", meeting=planned)
        ):
            erase("groups.Invitee", subject)
        assert_deleted(invitation)

    def test_meetings_are_those_created_by_the_person_or_that_name_them(self, subject, person, user):
        invited, in_charge, without_minutes, unrelated = (
            make("groups.GroupMeeting", minutes=name) for name in ("a.pdf", "b.pdf", "", "c.pdf")
        )
        for meeting in (invited, without_minutes):
            make("groups.Invitee", meeting=meeting, person=person)
        make("groups.Invitee", meeting=unrelated)
        for meeting, owner in ((in_charge, person), (unrelated, make("people.Person"))):
            make("groups.Action", meeting=meeting, owner=owner)
        created = make("groups.GroupMeeting", created_by=user)
        named = make("groups.GroupMeeting", title=MENTION)
        assert find("groups.GroupMeeting", subject) == {invited, in_charge, created, named}
        assert find("groups.GroupMeeting", replace(subject, include_mentions=False)) == {created}
        assert find("groups.GroupMeeting", Subject()) == set()
