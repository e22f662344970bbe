"""A body decides in writing: the consultation is sent, reminded, extended and counted."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile

from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.services import quorum
from association.governance.models import Meeting
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, consultations, counting
from cms.core import audit
from tests import factories
from tests.association.governance.factories import create_bodies
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import TEXT, get_body, read_refusal, reload
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

NAMES = ("Adam", "Blanc", "Castan")


def to(kind, names=NAMES):
    return [(f"governance.{kind}", scenes.get_address(name)) for name in names]


@shared_fixture
def bureau():
    """An executive board of three, of whom Blanc presides. Its notice is eight days."""
    body = create_bodies()["executive"]
    for name, seat in zip(NAMES, scenes.create_offices("secretary", "president", "treasurer"), strict=True):
        scenes.hold(seat, scenes.create_named_person(name))
    return body


def start(body, days=8, **options):
    arguments = {"body": body, "title": "Bail", "texts": [TEXT], "last_day": days_from_today(days)}
    return consultations.start_consultation(**arguments | options).meeting


@shared_fixture
def consultation(bureau):
    return start(bureau, user=factories.UserFactory(first_name="Inès", last_name="Roux"))


def get_text(consultation):
    return consultation.items.get().resolutions.get()


def vote(consultation, *choices):
    text = get_text(consultation)
    for participant, choice in zip(consultation.participants.all(), choices, strict=False):
        scenes.vote_ahead(text, participant, *choice)


def process():
    with record_effects() as effects:
        consultations.process_open_consultations()
    return effects


def test_consultation_sends_its_texts_under_the_rules_and_the_president_of_the_day(bureau):
    bureau.rule_sets.create(version=2, effective_on=days_from_today(1))
    documents = [("Projet", ContentFile(b"%PDF-1.4", "bail.pdf"))]
    with record_effects() as effects:
        meeting = reload(start(bureau, texts=["Signer", "Payer"], documents=documents, note=" Merci "))
    assert (meeting.state, meeting.day, meeting.rule_set.version) == ("convened", days_from_today(8), 1)
    assert (meeting.president.last_name, meeting.convocation_note) == ("Blanc", "Merci")
    item = meeting.items.get()
    assert [text.text for text in item.resolutions.all()] == ["Signer", "Payer"]
    assert item.documents.get().title == "Projet"
    assert (effects.actions[-1], effects.emails) == ("governance.start_consultation", to("consultation"))


def test_consultation_needs_time_a_rule_and_somebody_to_vote(bureau):
    assert "déjà passée" in read_refusal(start, bureau, -1)
    assert "motif de l’urgence" in read_refusal(start, bureau, 0)
    assert "ce type de décision" in read_refusal(start, bureau, regime="dissolution")
    assert "par correspondance" in read_refusal(start, get_body("assembly"), 15)
    scenes.set_rules(advance_voting=True)
    assert "Personne n’a voix" in read_refusal(start, get_body("assembly"), 15)
    assert not Meeting.objects.exists()


def test_consultation_is_not_doubled_while_it_runs(bureau, consultation):
    assert "déjà en cours" in read_refusal(start, bureau)
    assert "motif de l’urgence" in read_refusal(start, bureau, 0, title="Achat")
    assert "Personne n’a voix" in read_refusal(start, get_body("board"))
    scenes.create_meeting(bureau, "convened")
    scenes.create_meeting(bureau, "cancelled", is_consultation=True)
    assert list(consultations.get_open_consultations()) == [consultation]


def test_silent_members_are_reminded_once_before_the_last_day_whatever_was_sent_earlier(consultation):
    vote(consultation, [FOR])
    audit.record(consultation, "governance.remind")
    advance_clock(consultation.ends_at - timedelta(hours=40))
    assert process().emails == []
    advance_clock(timedelta(hours=2))
    audit.record(consultation, "governance.vote_in_writing")
    effects = process()
    assert (effects.actions, effects.emails) == (["governance.remind"], to("consultation", NAMES[1:]))
    advance_clock(timedelta(days=1))
    assert process().emails == []


def test_short_consultation_is_reminded_halfway_and_not_on_the_day_of_a_reminder_or_if_all_voted(
    consultation,
):
    scenes.update(consultation, convened_at=consultation.ends_at - timedelta(hours=20))
    advance_clock(consultation.ends_at - timedelta(hours=11))
    assert process().actions == []
    advance_clock(timedelta(hours=2))
    vote(consultation, [FOR], [FOR], [FOR])
    assert process().actions == []
    get_text(consultation).written_votes.all().delete()
    audit.record(consultation, "governance.extend_consultation")
    assert process().actions == []


def test_extension_keeps_the_votes_tells_everybody_and_is_minuted(consultation):
    def extend(days):
        arguments = {"meeting": consultation, "last_day": days_from_today(days), "reason": " Congés. "}
        return read_refusal(consultations.extend_consultation, **arguments)

    vote(consultation, [FOR])
    assert "postérieur au" in extend(8)
    advance_clock(timedelta(days=10))
    assert "postérieur au" in extend(-1)
    with record_effects() as effects:
        assert extend(0) == ""
    consultation = reload(consultation)
    assert (consultation.day, get_text(consultation).written_votes.count()) == (days_from_today(0), 1)
    assert consultation.later_changes.endswith("Congés.")
    assert (effects.actions, effects.emails) == (["governance.extend_consultation"], to("consultation"))
    scenes.update(consultation, is_consultation=False)
    assert "pas une consultation" in extend(5)


def test_consultation_closes_early_once_all_have_voted_and_the_president_breaks_a_tie(consultation):
    assert "pas encore voté" in read_refusal(consultations.close_consultation, meeting=consultation)
    vote(consultation, [AGAINST], [FOR], [])
    with record_effects() as effects:
        consultations.close_consultation(meeting=consultation)
    consultation = reload(consultation)
    assert (consultation.state, consultation.day) == ("drafted", days_from_today(0))
    assert (consultation.chair, consultation.secretary) == ("Alix Blanc", "Inès Roux")
    assert "clos avant son terme" in consultation.later_changes
    assert (get_text(consultation).state, consultation.without_quorum) == ("adopted", False)
    assert effects.actions == [
        "governance.open_ballot",
        "governance.close_ballot",
        "governance.casting_vote",
        "governance.close_consultation",
        "governance.draft_minutes",
    ]
    assert effects.emails == to("consultation_result")


@pytest.mark.parametrize(("choices", "state"), [([[FOR]], "prepared"), ([[FOR], [AGAINST]], "rejected")])
def test_consultation_is_counted_after_its_last_day_if_it_has_its_quorum(consultation, choices, state):
    vote(consultation, *choices)
    scenes.update(consultation, created_by=None, short_notice_reason="Offre à saisir")
    advance_clock(consultation.ends_at + timedelta(hours=2))
    assert process().emails == to("consultation_result")
    consultation = reload(consultation)
    assert (get_text(consultation).state, consultation.without_quorum) == (state, state == "prepared")
    assert (consultation.later_changes, consultation.secretary) == ("", "")
    assert "Offre à saisir" in repr(build_minutes(consultation))


@pytest.mark.parametrize(("president_rank", "outcome"), [(0, "adopted"), (1, "rejected"), (None, "rejected")])
def test_ballot_is_made_of_the_written_votes_and_its_tie_follows_the_president(
    consultation, president_rank, outcome
):
    vote(consultation, [FOR], [AGAINST])
    voters = list(consultation.participants.all())[:2]
    attendance = quorum.get_attendance_snapshot(consultation)
    with record_effects() as effects:
        ballot = ballots.create_ballot_locked(
            consultation, get_text(consultation), attendance, "Atteint", by_phone=True
        )
        counting.count_written_ballot(
            ballot, None if president_rank is None else voters[president_rank], None
        )
    assert [(row.participant, row.choice) for row in ballot.electors.order_by("participant")] == [
        (voters[0], [FOR]),
        (voters[1], [AGAINST]),
    ]
    assert (reload(ballot).written_vote_count, reload(ballot).outcome) == (2, outcome)
    assert (get_text(consultation).state, effects.emails) == (outcome, [])
