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
from tests.association.privacy.services.erasure_helpers import (
    EMAIL,
    MENTION,
    NAME,
    OTHER_EMAIL,
    POLICIES,
    REDACTED,
    erase_rows,
    find_rows,
    get_type,
)
from tests.association.privacy.services.factories import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    assert_unchanged,
    create_row,
    read_row,
)
from tests.steering.factories import create_agreement


class TestDefaultErasure:
    def test_linked_rows_are_deleted(self, subject, user):
        own = [
            create_row("people.Invitation", email=EMAIL),
            create_row("people.Invitation", accepted_by=user),
        ]
        with assert_unchanged(create_row("people.Invitation", invited_by=user)):
            erase_rows("people.Invitation", subject)
        assert_deleted(*own)

    def test_linked_row_is_anonymised_and_another_only_loses_the_name(self, subject, person):
        other = create_row("people.Person")
        own, mentioning = (
            create_row("quality.Complaint", person=author, details=MENTION) for author in (person, other)
        )
        with assert_unchanged(create_row("quality.Complaint", person=other, details="Voir Zoé Merle")):
            erase_rows("quality.Complaint", subject)
        assert_stored(own, person=None, details=REDACTED)
        assert_stored(mentioning, person=other.pk, details=REDACTED)

    def test_accounting_record_is_found_but_kept(self, subject, person):
        invoice = create_row("finance.Invoice", person=person, customer_name=NAME)
        assert find_rows("finance.Invoice", subject) == {invoice}
        with assert_unchanged(invoice):
            erase_rows("finance.Invoice", subject)

    def test_missing_identifier_does_not_match_empty_column(self):
        create_row("care.ErrorReport", email="", answered_by=None)
        assert find_rows("care.ErrorReport", Subject(emails=("",))) == set()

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
        with assert_unchanged(create_row("people.InterestDeclaration").person):
            erase_rows("people.Person", subject)
        assert_deleted(person)

    def test_referenced_record_is_emptied(self, subject, person):
        Person.objects.update(phone="05 36 49 00 01", notes="Cadre", rpps=subject.rpps, title="dr")
        create_row("people.InterestDeclaration", person=person)
        erase_rows("people.Person", subject)
        assert_stored(person, last_name=f"Personne effacée n° {person.pk}", first_name="", title="")
        assert_stored(person, phone="", notes="", rpps=None, user=None)

    def test_record_that_only_an_agreement_names_is_emptied_and_not_purged(self, subject, person):
        create_agreement(person=person)
        erase_rows("people.Person", subject)
        assert_stored(person, first_name="")
        assert not get_unreferenced_erased_people(timezone.now() + timedelta(days=1))

    def test_declaration_is_kept_without_the_hash_of_the_address(self, subject, person):
        own = create_row("people.InterestDeclaration", person=person, declarant_email_hash="a")
        with assert_unchanged(create_row("people.InterestDeclaration", declarant_email_hash="b")):
            erase_rows("people.InterestDeclaration", subject)
        assert_stored(own, declarant_email_hash="")

    def test_person_reads_only_the_links_that_they_declared(self, subject, signed_in_subject, person, user):
        own, on_paper = (
            create_row(
                "people.InterestLink",
                declaration=create_row("people.InterestDeclaration", person=person, **values),
            )
            for values in ({"source": "space", "recorded_by": user}, {"source": "paper"})
        )
        create_row("people.InterestLink")
        assert find_rows("people.InterestLink", subject) == {own, on_paper}
        assert find_rows("people.InterestLink", signed_in_subject) == {own}

    def test_reason_for_reading_a_declaration_loses_the_name(self, subject, person):
        declaration = create_row("people.InterestDeclaration", person=person)
        access = create_row("people.DeclarationAccess", declaration=declaration, reason=MENTION)
        erase_rows("people.DeclarationAccess", subject)
        assert_stored(access, reason=REDACTED)

    def test_sessions_of_the_account_or_holding_the_address_are_deleted(self, subject, user):
        def make_session(email, user=None):
            session = SessionStore()
            session["email"] = email
            session.save()
            if user:
                create_row("usersessions.UserSession", user=user, session_key=session.session_key)
            return session.session_key

        make_session("", user)
        make_session(EMAIL)
        kept = {
            make_session("", create_row("people.User")),
            make_session(f"a{EMAIL}"),
            make_session(f"{EMAIL}.fr"),
        }
        for erased in (Subject(), subject):
            erase_rows("sessions.Session", erased)
        assert {session.pk for session in Session.objects.all()} == kept

    def test_organisation_loses_the_name_and_address_only(self, subject):
        values = {"custom_1": NAME, "custom_2": "Nord"}
        own = create_row("organisations.Organisation", email=EMAIL, custom_values=values)
        mentioning = create_row("organisations.Organisation", email=OTHER_EMAIL, notes=MENTION)
        erase_rows("organisations.Organisation", subject)
        assert_stored(own, email="", custom_values={"custom_2": "Nord"})
        assert_stored(mentioning, email=OTHER_EMAIL, notes=REDACTED)

    def test_application_loses_only_the_role_that_the_person_held(self, subject):
        contact = create_row(
            "membership.Application", contact_email=EMAIL, contact_phone="05", message=MENTION
        )
        deputy = create_row("membership.Application", deputy_email=EMAIL, deputy_first_name="Z.")
        erase_rows("membership.Application", subject)
        assert_stored(contact, contact_email="efface@effacement.invalid", contact_phone="", message=REDACTED)
        assert_stored(contact, contact_last_name="[effacé]", holder_email=contact.holder_email)
        assert_stored(deputy, deputy_email="", deputy_first_name="", contact_email=deputy.contact_email)


@pytest.mark.parametrize("label", ["governance.Mandate", "groups.GroupRole"])
def test_term_loses_the_name_in_its_decision(label, subject, person):
    term = create_row(label, person=person, decision=MENTION)
    erase_rows(label, subject)
    assert NAME not in read_row(term)["decision"]


class TestMerges:
    def make_merge(self, survivor_id, absorbed_id, *entries, of="people.Person", **values):
        values = {"content_type": get_type(of), "journal": {"entries": list(entries)}} | values
        return create_row("merging.Merge", survivor_id=survivor_id, absorbed_id=absorbed_id, **values)

    def test_journals_of_all_absorbed_records_are_deleted(self, subject, person, now):
        own = [
            self.make_merge(person.pk, 9_000_001),
            self.make_merge(9_000_001, 9_000_002),
            self.make_merge(9_000_002, 9_000_003),
            self.make_merge(person.pk, 9_000_004, undone_at=now),
            self.make_merge(9_000_005, person.pk, undone_at=now),
        ]
        with assert_unchanged(
            self.make_merge(9_000_004, 9_000_006),
            self.make_merge(9_000_007, 9_000_008),
            self.make_merge(person.pk, 9_000_007, of="organisations.Organisation"),
        ):
            erase_rows("merging.Merge", subject)
        for merge in own:
            assert_stored(merge, journal=None)

    def test_merge_of_other_people_only_loses_the_name(self, subject):
        merge = self.make_merge(9_000_001, 9_000_002, {"before": {"notes": MENTION}})
        erase_rows("merging.Merge", subject)
        assert_stored(merge, journal={"entries": [{"before": {"notes": REDACTED}}]})

    def test_merge_of_organisations_keeps_only_which_row_replaced_which(self, subject, person):
        entries = {"before": {"person_id": person.pk}, "into": 4}, {"before": {"notes": "…"}}
        merge = self.make_merge(1, 2, *entries, of="organisations.Organisation")
        with assert_unchanged(
            self.make_merge(3, 4, {"before": {"person_id": 9_000_001}}, of="organisations.Organisation"),
            self.make_merge(5, 6, of="organisations.Organisation", journal=None),
        ):
            for erased in (Subject(), subject):
                erase_rows("merging.Merge", erased)
        assert_stored(merge, journal={"entries": [{"before": {}, "into": 4}], "erased": True})

    def test_suspected_duplicates_are_those_of_the_person(self):
        *own, _, _ = (
            create_row(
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
        assert find_rows("merging.PossibleDuplicate", Subject(person_id=2)) == set(own)


class TestGovernance:
    def test_person_leaves_upcoming_meetings_but_stays_in_past_ones(self, subject, person):
        draft, convened, closed = (
            create_row("governance.Meeting", state=state) for state in ("draft", "convened", "closed")
        )
        guest = {"is_guest": True, "vote_weight": 0}
        invited = create_row("governance.Participant", meeting=draft, person=person, **guest)
        member = create_row("governance.Participant", meeting=convened, person=person)
        with assert_unchanged(
            create_row("governance.Participant", meeting=closed, person=person, **guest),
            create_row("governance.Participant", meeting=draft, person=create_row("people.Person"), **guest),
        ):
            erase_rows("governance.Participant", subject)
        assert_deleted(invited)
        assert_stored(member, person=None)

    def test_meetings_are_those_created_by_the_person_or_that_name_them(self, subject, person, user):
        convened, attended, without_minutes, unrelated = (
            create_row("governance.Meeting", state=state)
            for state in ("drafted", "approved", "closed", "drafted")
        )
        for meeting in (convened, without_minutes):
            create_row("governance.Participant", meeting=meeting, person=person)
        for meeting, attendee in ((attended, person), (unrelated, None)):
            create_row(
                "governance.Presence",
                participant=create_row("governance.Participant", meeting=meeting),
                person=attendee,
            )
        created = create_row("governance.Meeting", created_by=user)
        named = create_row("governance.Meeting", title=MENTION)
        assert find_rows("governance.Meeting", subject) == {convened, attended, created, named}
        assert find_rows("governance.Meeting", Subject()) == set()
        entry, _ = (
            create_row("governance.RegisterEntry", meeting=meeting) for meeting in (convened, unrelated)
        )
        assert find_rows("governance.RegisterEntry", subject) == {entry}

    def test_answer_for_a_member_is_shown_to_its_holder_only_after_the_meeting(
        self, subject, signed_in_subject, person, user, now
    ):
        upcoming, closed = (
            create_row(
                "governance.Answer",
                participant=create_row("governance.Participant", meeting=meeting, person=person),
            )
            for meeting in (create_row("governance.Meeting"), create_row("governance.Meeting", closed_at=now))
        )
        other = {"participant": create_row("governance.Participant", meeting=closed.participant.meeting)}
        as_deputy = create_row("governance.Answer", deputy=person, **other)
        sent = create_row("governance.Answer", answered_by=user, via="space", **other)
        create_row("governance.Answer", answered_by=user, via="staff", **other)
        create_row("governance.Answer", via="space", **other)
        assert find_rows("governance.Answer", subject) == {upcoming, closed, as_deputy, sent}
        assert find_rows("governance.Answer", signed_in_subject) == {closed, as_deputy, sent}
        assert find_rows("governance.Answer", Subject()) == set()

    def test_candidate_loses_name_but_list_keeps_it_during_the_meeting(self, subject, person):
        item = create_row("governance.AgendaItem", meeting=create_row("governance.Meeting", state="open"))
        names = {"entered_name": "Z. Canari", "list_name": MENTION}
        own = create_row("governance.Candidate", person=person, **names)
        as_deputy = create_row("governance.Candidate", deputy=person, entered_name="Paul Merle")
        running = create_row(
            "governance.Candidate", resolution=create_row("governance.Resolution", item=item), **names
        )
        with assert_unchanged(as_deputy, running):
            erase_rows("governance.Candidate", subject)
        assert_stored(own, entered_name="", list_name=REDACTED)

    def test_interest_loses_its_reason_unless_person_only_recorded_it(self, subject, person, user, now):
        as_holder = create_row(
            "governance.Interest", participant=create_row("governance.Participant", person=person)
        )
        presence = create_row("governance.Presence", person=person, arrived_at=now - MINUTE)
        as_deputy = create_row("governance.Interest", participant=presence.participant)
        with assert_unchanged(
            create_row("governance.Interest", declared_by=user), create_row("governance.Interest")
        ):
            erase_rows("governance.Interest", subject)
        for interest in (as_holder, as_deputy):
            assert_stored(interest, reason="")

    def test_person_reads_only_interests_declared_by_them_or_in_their_presence(
        self, signed_in_subject, person, user, now
    ):
        holder = create_row("governance.Participant", person=person)
        create_row(
            "governance.Presence", participant=holder, person=person, arrived_at=now - DAY, left_at=now
        )
        create_row("governance.Presence", participant=holder, arrived_at=now)

        def make_interest(declared_at=now - MINUTE, **values):
            return create_row(
                "governance.Interest", declared_at=declared_at, **{"participant": holder} | values
            )

        own = {
            make_interest(),
            make_interest(declared_by=create_row("people.User", was_staff=True)),
            make_interest(now + MINUTE, declared_by=user),
        }
        make_interest(now - DAY - MINUTE)
        make_interest(now + MINUTE)
        make_interest(declared_by=create_row("people.User"))
        make_interest(participant=create_row("governance.Participant"))
        assert find_rows("governance.Interest", signed_in_subject) == own
        assert find_rows("governance.Interest", Subject()) == set()


class TestGroups:
    def test_invitation_is_deleted_unless_meeting_was_held(self, subject, person):
        held, planned = (create_row("groups.GroupMeeting", state=state) for state in ("held", "convened"))
        invitation = create_row("groups.Invitee", meeting=planned, person=person)
        with assert_unchanged(
            create_row("groups.Invitee", meeting=held, person=person),
            create_row("groups.Invitee", meeting=planned),
        ):
            erase_rows("groups.Invitee", subject)
        assert_deleted(invitation)

    def test_meetings_are_those_created_by_the_person_or_that_name_them(self, subject, person, user):
        invited, in_charge, without_minutes, unrelated = (
            create_row("groups.GroupMeeting", minutes_version=version) for version in (1, 2, 0, 1)
        )
        for meeting in (invited, without_minutes):
            create_row("groups.Invitee", meeting=meeting, person=person)
        create_row("groups.Invitee", meeting=unrelated)
        for meeting, owner in ((in_charge, person), (unrelated, create_row("people.Person"))):
            create_row("groups.Action", meeting=meeting, owner=owner)
        created = create_row("groups.GroupMeeting", created_by=user)
        named = create_row("groups.GroupMeeting", title=MENTION)
        assert find_rows("groups.GroupMeeting", subject) == {invited, in_charge, created, named}
        assert find_rows("groups.GroupMeeting", replace(subject, include_mentions=False)) == {created}
        assert find_rows("groups.GroupMeeting", Subject()) == set()
