"""Yearly collections, and the way of a 3C's submission from the invitation to the recorded values."""

from datetime import date

import pytest

from association.people.addresses.doors import change_address
from care.models import EntryConfirmation, ErrorReport, TumorBoard, YearlyReview
from cms.core.errors import BusinessRuleError
from cms.requests import services as requests
from cms.requests.sending import get_owed_answers
from observatory.models import Collection, Indicator, IndicatorValue, Submission
from observatory.submissions import services
from observatory.submissions.request_kinds import SubmissionLink
from tests.care.factories import LONG_AGO, create_centre, create_facility, create_secretary
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import now
from tests.observatory.factories import create_board, record_extract, record_year_2026
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("submission", "clock")
TODAY = date(2027, 3, 1)
DUE_ON = date(2027, 3, 31)
TO_SECRETARY = [("observatory.submission", "maryse@3c.invalid")]


@shared_fixture
def submission():
    """The empty submission of a 3C, asked for a typed count, a computed one and a rate."""
    centre = create_centre()
    create_secretary(centre)
    indicators = [
        Indicator.objects.create(code=code, unit=unit, requested_from="3c")
        for code, unit in (
            ("pps.remis", "nombre"),
            ("rcp.dossiers", "nombre"),
            ("annonce.acces", "pourcentage"),
        )
    ]
    collection = Collection.objects.create(title="Données", year=2026, opened_on=TODAY, due_on=DUE_ON)
    return collection.submissions.create(
        organisation=centre, indicator_ids=[item.pk for item in indicators], sent_at=now()
    )


def build_cell(first="", reason="", why=""):
    return {"first": first, "second": "", "reason": reason, "why": why}


def open_collection(title="Autre", year=2026):
    return services.open_collection(title=title, year=year, due_on=DUE_ON, indicators=Indicator.objects.all())


def test_opening_asks_each_organisation_for_its_own_indicators(submission):
    hospital = create_facility(None, "ME025", email="direction@hopital.invalid")
    create_facility(email="sans-autorisation@hopital.invalid")
    delay = Indicator.objects.create(code="delai.traitement", requested_from="etablissements")
    day = date(2025, 6, 3)
    record_extract([(create_board(centre=submission.organisation), day, 18)], day, day)
    with record_effects() as effects:
        collection = open_collection()
    assert {
        item.organisation: (item.indicator_ids, item.weight) for item in collection.submissions.all()
    } == {
        submission.organisation: (submission.indicator_ids, 18),
        hospital: ([delay.pk], None),
    }
    assert effects.actions == ["observatory.open_collection", "requests.ask"]
    assert effects.emails == [("observatory.submission", "direction@hopital.invalid"), *TO_SECRETARY]


def test_collection_needs_a_title_that_is_new_for_its_year_and_somebody_to_ask():
    with pytest.raises(BusinessRuleError, match="existe déjà"):
        open_collection("Données")
    Indicator.objects.update(requested_from="etablissements")
    with pytest.raises(BusinessRuleError, match="Aucun 3C"):
        open_collection("Données", 2027)


def test_deletion_takes_only_the_unanswered_reviews_that_the_collection_asked_for(submission):
    other = Collection.objects.create(title="Autre", year=2026, due_on=DUE_ON)
    asked, answered, foreign = (create_board(organisation=submission.organisation) for _ in range(3))
    Submission.objects.update(board_ids=[asked.pk, answered.pk])
    asked.reviews.create(year=2026)
    kept = {
        asked.reviews.create(year=2025),
        answered.reviews.create(year=2026, answered_on=TODAY),
        foreign.reviews.create(year=2026),
    }
    with record_effects() as effects:
        services.delete_collection(collection=submission.collection)
    assert (Collection.objects.get(), set(YearlyReview.objects.all())) == (other, kept)
    assert (effects.actions, effects.emails) == (
        ["wagtail.delete"],
        [("observatory.submission", "maryse@3c.invalid")],
    )
    assert effects.messages[0].subject.startswith("Demande annulée")
    with pytest.raises(BusinessRuleError, match="déjà supprimée"):
        services.delete_collection(collection=submission.collection)


def test_submission_that_was_sent_once_is_not_withdrawn(submission):
    Submission.objects.update(state="sent_back", submitted_on=TODAY)
    with pytest.raises(BusinessRuleError, match="déjà été transmises"):
        requests.withdraw(request=submission)


def test_boards_are_not_reviewed_while_their_submission_is_withdrawn(submission):
    board = create_board(centre=submission.organisation)
    TumorBoard.objects.update(opened_on=LONG_AGO)
    submission = open_collection().submissions.get()
    requests.withdraw(request=submission)
    assert (read_fields(submission, "board_ids"), board.reviews.count()) == ([], 0)
    requests.restore(request=submission)
    assert (read_fields(submission, "board_ids"), board.reviews.count()) == ([board.pk], 1)


def test_answered_collection_cannot_be_deleted(submission):
    Submission.objects.update(submitted_on=TODAY)
    with pytest.raises(BusinessRuleError, match="a déjà répondu"):
        services.delete_collection(collection=submission.collection)


def test_draft_is_saved_then_submitted_once(submission):
    answers = {"submission": submission, "cells": {"pps.remis": build_cell("210")}, "comment": "Bien."}
    with record_effects() as effects:
        services.save_submission(is_submitting=False, **answers)
        assert read_fields(submission, "state", "revision", "submitted_on") == ("to_fill", 1, None)
        services.save_submission(is_submitting=True, **answers)
    assert read_fields(submission, "state", "revision", "submitted_on") == ("submitted", 2, TODAY)
    assert read_fields(submission, "cells", "comment") == (answers["cells"], "Bien.")
    assert (effects.actions, effects.emails) == (["observatory.save_return", "observatory.submit"], [])
    with pytest.raises(BusinessRuleError, match="déjà enregistrée"):
        services.save_submission(is_submitting=False, **answers)


def test_corrected_submission_keeps_the_date_of_its_first_sending(submission):
    Submission.objects.update(state="sent_back", submitted_on=LONG_AGO)
    services.save_submission(submission=submission, cells={}, comment="", is_submitting=True)
    assert read_fields(submission, "state", "submitted_on") == ("submitted", LONG_AGO)


def test_submitting_reviews_the_boards_and_confirms_those_without_a_correction(submission):
    accurate, wrong = (create_board(centre=submission.organisation) for _ in range(2))
    TumorBoard.objects.update(opened_on=LONG_AGO)
    submission = open_collection().submissions.get()
    cells = {
        "boards": {"quorum_met": "always"},
        f"board_{accurate.pk}": {"quorum_met": "seldom"},
        f"board_{wrong.pk}": {"correction": "Le mardi"},
    }
    for _ in range(2):
        services.reopen_submission(submission=submission)
        services.save_submission(submission=submission, cells=cells, comment="", is_submitting=True)
    assert [board.reviews.get().quorum_met for board in (accurate, wrong)] == ["seldom", "always"]
    assert set(EntryConfirmation.objects.values_list("entry", flat=True)) == {accurate.pk}
    assert ErrorReport.objects.values_list("entry", "message").get() == (wrong.pk, "Le mardi")


@pytest.mark.parametrize(
    ("state", "closed_on", "reopened"),
    [("submitted", None, True), ("validated", None, False), ("submitted", TODAY, False)],
)
def test_submission_is_taken_back_until_validation_or_closing(submission, state, closed_on, reopened):
    other = submission.collection.submissions.create(organisation=create_facility())
    Submission.objects.update(state=state, answered_at=now())
    Collection.objects.update(closed_on=closed_on)
    with record_effects() as effects:
        services.reopen_submission(submission=submission)
    assert [read_fields(row, "state") for row in (submission, other)] == [
        "to_fill" if reopened else state,
        state,
    ]
    assert list(Submission.objects.pending()) == ([submission] if reopened else [])
    assert read_fields(submission, "next_email_on") == (date(2027, 3, 24) if reopened else None)
    assert effects.emails == []
    assert effects.actions == (["observatory.take_back_return"] if reopened else [])


@pytest.mark.parametrize(("cases", "stored"), [("18", []), ("20", [("rcp.dossiers", "connu", 20, "")])])
def test_validation_records_the_figures_except_one_that_equals_the_count(submission, manager, cases, stored):
    centre = submission.organisation
    record_year_2026({create_board(centre=centre): 18})
    Indicator.objects.get(code="pps.remis").values.create(year=2026, organisation=centre, numerator=210)
    cells = {
        "pps.remis": build_cell("210", why="Une embauche"),
        "rcp.dossiers": build_cell(cases),
        "annonce.acces": build_cell(reason="non-disponible"),
    }
    Submission.objects.update(state="submitted", cells=cells, requested_corrections="2 100 ?")
    with record_effects() as effects:
        services.validate_submission(submission=submission, revision=0, user=manager)
    values = IndicatorValue.objects.filter(year=2026, organisation=centre, recorded_by=manager)
    assert list(values.values_list("indicator__code", "status", "numerator", "comment")) == [
        ("pps.remis", "connu", 210, "Une embauche"),
        *stored,
        ("annonce.acces", "non-disponible", None, ""),
    ]
    assert read_fields(submission, "state", "requested_corrections", "decided_by") == (
        "validated",
        "",
        manager.pk,
    )
    assert (effects.actions, effects.emails) == (["observatory.validate"], TO_SECRETARY)


@pytest.mark.parametrize(("state", "revision"), [("to_fill", 0), ("submitted", 1)])
def test_only_the_submitted_revision_that_was_read_is_validated(submission, state, revision):
    Submission.objects.update(state=state, revision=revision)
    with pytest.raises(BusinessRuleError, match="modifiées ou déjà"):
        services.validate_submission(submission=submission, revision=0)


def test_correction_is_asked_of_a_sent_submission_of_an_open_collection(submission):
    Submission.objects.update(state="validated", answered_at=now())
    with record_effects() as effects:
        services.request_correction(submission=submission, requested_corrections="Un zéro de trop")
    assert read_fields(submission, "state", "requested_corrections") == ("sent_back", "Un zéro de trop")
    assert (effects.actions, effects.emails) == (["observatory.send_back", "requests.ask"], TO_SECRETARY)
    assert "Un zéro de trop" in effects.messages[0].text
    assert list(Submission.objects.pending()) == [submission]
    for answered_at, closed_on in ((None, None), (now(), TODAY)):
        Submission.objects.update(answered_at=answered_at)
        Collection.objects.update(closed_on=closed_on)
        with pytest.raises(BusinessRuleError, match="en cours de saisie"):
            services.request_correction(submission=submission, requested_corrections="Encore")


def test_link_that_was_replaced_meanwhile_saves_nothing(submission):
    requests.change_recipient(request=submission, address="autre@3c.invalid")
    with pytest.raises(BusinessRuleError, match="remplacé"):
        services.save_submission(submission=submission, cells={}, comment="", is_submitting=True)


def test_secretary_gets_the_link_again_at_her_new_address(submission, manager):
    person = submission.organisation.directory_contacts.get().person
    with record_effects() as effects:
        change_address(person=person, former="maryse@3c.invalid", address="m@3c.invalid", user=manager)
    assert ("observatory.submission", "m@3c.invalid") in effects.emails


def test_link_is_for_the_chosen_address_and_the_contacts_of_the_site_or_of_its_parent(submission):
    secretary = submission.organisation.directory_contacts.get().person
    site = create_facility(kind="site", parent=submission.organisation)
    stranger = create_secretary(create_facility(), "ailleurs@3c.invalid")
    of_site = submission.collection.submissions.create(
        organisation=site, address="autre@3c.invalid", sent_at=now()
    )
    link = SubmissionLink(of_site, "autre@3c.invalid")
    assert set(link.get_allowed_recipients()) == {"autre@3c.invalid", secretary}
    assert [answer.request for answer in get_owed_answers(secretary)] == [submission, of_site]
    assert get_owed_answers(stranger.person) == []
