"""Changes to an entry: proposed by a contact, checked by staff, and published at once or after validation."""

import pytest

from care.entries.services import batches, changes
from care.models import CareService, Change, DirectorySettings, TumorBoard
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import LONG_AGO, create_board, create_entry, days_from_today, reload_entry
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import create_person, today

pytestmark = pytest.mark.usefixtures("manager")
SECRETARY = "maryse@3c.invalid"
PHONE = "05 36 49 00 01"


def ask(entry, **values):
    changes.propose(entry=entry, values=values, checked=False)


def decide(entry, **values):
    changes.propose(entry=entry, values=values, checked=True)


def get_states(entry):
    return list(entry.changes.values_list("field", "state"))


def check(entry, **reasons):
    lines = dict(entry.changes.filter(state="proposed").values_list("field", "pk"))
    refusals = {lines[name]: reason for name, reason in reasons.items()}
    changes.check_proposals(entry=entry, read=lines.values(), refusal_reasons_by_change_id=refusals)


class TestCreation:
    @staticmethod
    def create(hospital, title="RCP foie", checked=False, **fields):
        values = care_factories.build_board_values(title, hospital, "5e jeudi, 8 h", **fields)
        return changes.create_entry(model=TumorBoard, values=values, checked=checked)

    @pytest.mark.parametrize(
        ("checked", "state", "shows_number"), [(False, "proposed", True), (True, "checked", False)]
    )
    def test_new_entry_is_a_draft_whose_opening_hides_reserved_details_from_the_authority(
        self, hospital, checked, state, shows_number
    ):
        with record_effects() as effects:
            board = self.create(hospital, checked=checked, professional_phone=PHONE)
        assert read_fields(board, "title", "validated_on") == ("RCP foie", None)
        assert board.slug.startswith("rcp-foie-toulouse-")
        assert board.sessions.exists()
        opening = board.changes.get()
        assert (opening.field, opening.state, opening.label) == ("", state, "Ouverture")
        assert "Hôpital des Essais" in opening.after
        assert "Lieu" not in opening.after
        assert (PHONE in opening.after) is shows_number
        assert (effects.actions, effects.emails) == (["care.open"], [])

    def test_strict_authority_reads_reserved_details_too(self, hospital):
        DirectorySettings.objects.create(requires_authority_approval=True)
        assert PHONE in self.create(hospital, checked=True, professional_phone=PHONE).changes.get().after

    def test_incomplete_or_closed_draft_is_not_submitted(self, hospital):
        assert not self.create(hospital, quorum="oncologie, chirurgie, radiologie").changes.exists()
        assert not self.create(hospital, "RCP fermée", closed_on=str(today())).changes.exists()

    def test_name_is_taken_only_by_an_open_entry_of_the_same_facility(self, hospital):
        with pytest.raises(BusinessRuleError, match="existe déjà"):
            self.create(hospital, "rcp DIGESTIVE")
        create_entry(organisation=hospital, title="RCP foie", closed_on=today())
        create_entry(title="RCP foie")
        assert self.create(hospital).pk

    def test_private_practitioners_may_be_namesakes_and_their_address_never_names_them(self, monkeypatch):
        monkeypatch.setattr(changes, "MAX_DRAFTS_PER_FACILITY", 1)
        suffixes = iter(["2222", "2222", "3333"])
        monkeypatch.setattr(changes, "get_random_string", lambda *_: next(suffixes))
        values = {"title": "Claire Fabre", "kind": "soins-de-support", "organisation": None}
        slugs = [changes.create_entry(model=CareService, values=values, checked=False).slug for _ in range(2)]
        assert slugs == ["professionnel-de-ville-2222", "professionnel-de-ville-3333"]

    def test_contact_cannot_give_a_facility_too_many_drafts_but_staff_can(self, hospital, board, monkeypatch):
        monkeypatch.setattr(changes, "MAX_DRAFTS_PER_FACILITY", 2)
        elsewhere = create_entry(validated_on=None)
        self.create(hospital)
        with pytest.raises(BusinessRuleError, match="non validées"):
            self.create(hospital, "RCP côlon")
        with pytest.raises(BusinessRuleError, match="non validées"):
            ask(elsewhere, organisation=hospital.pk)
        ask(create_entry(), organisation=hospital.pk)
        decide(elsewhere, organisation=hospital.pk)
        assert read_fields(elsewhere, "organisation") == hospital.pk
        assert self.create(hospital, "RCP côlon", checked=True).pk


class TestPublishedEntry:
    def test_request_of_a_contact_changes_nothing_until_staff_check_it(self, board):
        with record_effects() as effects:
            changes.propose(
                entry=board, values={"place": "Salle B", "kind": "recours", "cost": ""}, checked=False
            )
        assert read_fields(board, "place", "kind", "changed_on") == ("Salle A", "standard", LONG_AGO)
        assert list(board.changes.values_list("state", "label", "before", "after")) == [
            ("proposed", "Lieu", "Salle A", "Salle B"),
            ("proposed", "Type", "Standard", "Recours"),
        ]
        assert (effects.actions, effects.emails) == (["care.propose"], [])
        assert effects.entries[0].values == {"place": ["Salle A", "Salle B"], "kind": ["Standard", "Recours"]}

    def test_staff_publish_practical_details_at_once_and_the_rest_waits_for_the_authority(self, board):
        decide(board, title="RCP foie", kind="recours")
        assert read_fields(board, "title", "kind", "changed_on") == ("RCP foie", "standard", today())
        assert read_fields(board, "slug") == board.slug
        assert list(board.changes.values_list("field", "state", "decided_on")) == [
            ("title", "accepted", today()),
            ("kind", "checked", None),
        ]

    def test_strict_mode_holds_a_phone_number_but_never_a_note(self, board):
        DirectorySettings.objects.create(requires_authority_approval=True)
        decide(board, phone=PHONE, notes="Rappeler")
        assert read_fields(board, "phone", "notes", "changed_on") == ("", "Rappeler", LONG_AGO)
        assert get_states(board) == [("phone", "checked")]

    def test_new_3c_remembers_the_former_one(self, board):
        former = care_factories.create_centre()
        TumorBoard.objects.update(centre=former)
        decide(board, centre=care_factories.create_centre().pk)
        assert board.former_values.get().organisation == former

    def test_repeated_request_does_nothing_and_the_published_value_withdraws_it(self, board):
        board.changes.create(field="kind", value="recours", state="refused", reason="Non")
        ask(board, kind="recours", place="Salle B")
        with record_effects() as effects:
            ask(board, kind="recours")
        assert effects.actions == []
        ask(board, kind="standard")
        assert get_states(board) == [("kind", "refused"), ("place", "proposed")]

    def test_change_to_a_field_that_the_authority_holds_waits_for_the_next_batch(self, board):
        settings = DirectorySettings.objects.create(requires_authority_approval=True)
        decide(board, place="Salle B", cost="Gratuit")
        batches.make_batch()
        settings.delete()
        decide(board, place="Salle A")
        ask(board, cost="Payant", access="Par le DCC")
        check(board)
        assert read_fields(board, "cost", "access") == ("", "Par le DCC")
        assert list(board.changes.filter(state="checked").values_list("before", "after")) == [
            ("Salle B", "Salle A"),
            ("Gratuit", "Payant"),
        ]

    def test_contact_cannot_undo_a_closure_decided_by_staff_but_staff_can(self, board, manager):
        closure = {"closed_on": str(days_from_today(90))}
        changes.propose(entry=board, values=closure, checked=True, user=manager)
        with pytest.raises(BusinessRuleError, match="contactez-le"):
            ask(board, closed_on=None)
        with pytest.raises(BusinessRuleError, match="déjà été traitée"):
            changes.cancel_change(entry=board, key=board.changes.get().pk)
        ask(board, place="Salle B")
        decide(board, closed_on=None)
        assert get_states(board) == [("place", "proposed")]

    def test_closed_entry_can_be_edited_unless_it_is_a_practitioner_who_withdrew(self):
        closed = create_entry(CareService, closed_on=today())
        ask(closed, place="Salle B")
        CareService.objects.update(organisation=None)
        with pytest.raises(BusinessRuleError, match="retirée"):
            ask(closed, title="Claire Fabre")


class TestDraft:
    def test_edit_is_saved_at_once_under_a_new_address_and_only_a_signed_one_is_quoted(self, draft, manager):
        with record_effects() as effects:
            changes.propose(entry=draft, values={"title": "RCP foie"}, checked=False)
            changes.propose(entry=draft, values={"place": "Salle B"}, checked=True, user=manager)
        assert read_fields(draft, "title", "place") == ("RCP foie", "Salle B")
        assert read_fields(draft, "slug").startswith("rcp-foie-")
        assert [entry.values for entry in effects.entries] == [None, {"place": ["Salle A", "Salle B"]}]
        assert get_states(draft) == [("", "proposed")]
        assert "Salle B" in draft.changes.get().after

    def test_opening_stays_checked_until_a_contact_edits_the_draft(self, draft):
        decide(draft, notes="Appeler")
        assert get_states(draft) == []
        for place in ("Salle B", "Salle C"):
            decide(draft, place=place)
            assert get_states(draft) == [("", "checked")]
        assert read_fields(draft, "slug") == draft.slug
        ask(draft, place="Salle D")
        assert get_states(draft) == [("", "proposed")]

    def test_refused_opening_can_be_corrected_and_is_checked_again(self, draft):
        draft.changes.create(state="refused", reason="Code inexact")
        draft.changes.create(field="place", state="accepted")
        decide(draft, title="RCP foie")
        assert get_states(draft) == [("", "refused"), ("place", "accepted"), ("", "proposed")]

    def test_edit_waits_while_the_authority_holds_the_opening(self, draft):
        decide(draft, place="Salle B")
        batches.make_batch()
        ask(draft, kind="recours")
        assert read_fields(draft, "kind") == "standard"
        assert get_states(draft) == [("", "sent"), ("kind", "proposed")]


class TestCancelling:
    def test_suspension_is_cancelled_whole_and_other_requests_stay(self, board):
        ask(board, suspended_from="2040-08-01", suspended_until="2040-09-01", place="Salle B", cost="Gratuit")
        with record_effects() as effects:
            for name in ("suspended_until", "place"):
                changes.cancel_change(entry=board, key=board.changes.get(field=name).pk)
        assert get_states(board) == [("cost", "proposed")]
        assert (effects.actions, effects.emails) == (["care.propose"] * 2, [])

    def test_cancelled_request_gives_way_to_the_one_that_the_authority_holds(self, board):
        decide(board, kind="recours")
        batches.make_batch()
        sent = board.changes.get()
        ask(board, kind="rares")
        changes.cancel_change(entry=board, key=board.changes.get(state="proposed").pk)
        assert list(board.changes.all()) == [sent]
        for key in (sent.pk, None):
            with pytest.raises(BusinessRuleError, match="soumise"):
                changes.cancel_change(entry=board, key=key)

    def test_contact_may_cancel_a_request_that_staff_only_checked(self, board):
        changes.propose(entry=board, values={"kind": "recours"}, checked=False, user=factories.UserFactory())
        check(board)
        changes.cancel_change(entry=board, key=board.changes.get().pk)
        assert get_states(board) == []


class TestChecking:
    def test_staff_publish_forward_or_refuse_each_request_and_the_contact_reads_the_refusals(self, board):
        ask(board, place="Salle B", kind="recours", cost="Cher")
        lines = dict(board.changes.values_list("field", "pk"))
        with record_effects() as effects:
            changes.check_proposals(
                entry=board, read=lines.values(), refusal_reasons_by_change_id={lines["cost"]: "Inexact"}
            )
        assert read_fields(board, "place", "kind", "cost") == ("Salle B", "standard", "")
        assert list(board.changes.values_list("field", "state", "reason", "decided_on")) == [
            ("place", "accepted", "", today()),
            ("kind", "checked", "", None),
            ("cost", "refused", "Inexact", today()),
        ]
        assert (effects.actions, effects.emails) == (["care.check"], [("care.refused", SECRETARY)])
        assert "Inexact" in effects.messages[0].text
        assert "Lieu" not in effects.messages[0].text
        with pytest.raises(BusinessRuleError, match="plus à vérifier"):
            check(board)

    def test_approval_emails_nobody_and_leaves_earlier_decisions_alone(self, board):
        decide(board, place="Salle B", kind="recours")
        ask(board, place="Salle C")
        with record_effects() as effects:
            check(board)
        assert reload_entry(board).place == "Salle C"
        assert Change.objects.filter(state="checked").get().field == "kind"
        assert effects.emails == []

    def test_staff_approve_only_the_values_that_they_read(self, board):
        ask(board, place="Salle B")
        read = [board.changes.get().pk]
        ask(board, cost="Tout autre chose")
        with pytest.raises(BusinessRuleError, match="relisez"):
            changes.check_proposals(entry=board, read=read, refusal_reasons_by_change_id={})


def test_draft_takes_only_its_unsent_changes_and_asks_for_its_opening_again(draft):
    draft.changes.create(field="cost", value="Cher", state="refused", reason="Non")
    draft.changes.create(field="place", value="Salle B", state="checked")
    changes.apply_changes_to_draft(draft)
    assert read_fields(draft, "place", "cost") == ("Salle B", "")
    assert get_states(draft) == [("cost", "refused"), ("", "checked")]


def test_refused_request_may_be_made_again(board):
    board.changes.create(field="kind", value="recours", state="refused", reason="Non")
    ask(board, kind="recours")
    assert get_states(board) == [("kind", "refused"), ("kind", "proposed")]


def test_value_in_force_is_requested_again_while_the_authority_holds_another(board):
    decide(board, kind="recours")
    batches.make_batch()
    ask(board, kind="standard")
    assert get_states(board) == [("kind", "sent"), ("kind", "proposed")]


def test_new_opening_replaces_no_other_request(draft):
    draft.changes.create(field="place", state="proposed")
    changes.request_opening(draft, True, None)
    assert get_states(draft) == [("place", "proposed"), ("", "checked")]


@pytest.mark.parametrize("field", ["", "kind"])
def test_provisional_entry_is_taken_down_only_if_its_opening_is_refused(board, field):
    TumorBoard.objects.update(is_provisional=True)
    lines = [Change(field=field, state="refused"), Change(field="cost", state="refused")]
    changes.apply_decisions(reload_entry(board), lines, today())
    assert read_fields(board, "validated_on") == (LONG_AGO if field else None)


def test_coordinator_is_removed_without_a_request(db):
    board = create_board(coordinator=create_person().pk)
    with record_effects() as effects:
        changes.remove_coordinator(board=board)
    assert (reload_entry(board).coordinator, board.changes.count()) == (None, 0)
    assert (effects.actions, effects.emails) == (["care.propose"], [])
