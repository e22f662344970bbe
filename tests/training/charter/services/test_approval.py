"""Sending a charter for signature, signing, publishing and closing it."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from functools import partial

import pytest

from association.people.models import InterestDeclaration
from cms.core.dated import today
from cms.mail import kinds
from tests import factories
from tests.effects import record_effects
from tests.training.charter.services.helpers import TURN
from tests.training.factories import (
    SIGNER,
    complete_charter,
    complete_next_charter,
    create_bare_session,
    create_course,
    create_session,
    get_president_pk,
    read_and_sign,
    read_charter,
)
from tests.training.rows import create_seat, refused, reload, sent, update
from training.charter.models import Funder, FundingCharter, IndependenceThresholds
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterAction
from training.charter.services import (
    approval,
    funding,
    transitions,
)
from training.charter.services.approval import Signer
from training.charter.services.content import latest_charter
from training.charter.services.versions import open_version

DAY = timedelta(days=1)

TREASURER = Signer("Luc Rey", "trésorier", "luc@exemple.invalid")


def block_the_course():
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", course_blocking=5)


def test_neither_a_preparer_nor_a_speaker_is_named_to_sign(submitted, manager):
    name = partial(approval.name_signer, charter=submitted)
    speaker = submitted.interests.get().person
    colleague = factories.UserFactory()
    for values in (
        {"email": manager.email.upper()},
        {"name": "Mme MOREL Ines"},
        {"email": speaker.preferred_email},
        {"name": speaker.formal_name},
        {"email": colleague.email},
    ):
        with refused("un autre signataire"):
            name(signer=replace(TREASURER, **values), user=colleague)
    for field in ("name", "capacity", "email"):
        with refused("Indiquez le nom"):
            name(signer=replace(TREASURER, **{field: ""}))
    factories.create_person(email=colleague.email)
    assert name(signer=replace(TREASURER, email=colleague.email)).signer_email == colleague.email


def test_another_signer_ends_the_link_and_the_same_one_changes_nothing(submitted):
    token = approval.SigningLink(submitted).token
    with record_effects() as effects:
        approval.name_signer(charter=submitted, signer=SIGNER)
        assert approval.SigningLink.load(token)
        approval.name_signer(charter=submitted, signer=TREASURER)
    assert (reload(submitted).state, approval.get_signer(reload(submitted))) == ("draft", TREASURER)
    assert (effects.actions, effects.emails) == (["charter.name_signer"], [])
    approval.submit(charter=submitted)
    assert approval.SigningLink.load(token) is approval.InterruptedSigningLink.load(token) is None
    with refused("n’attend plus"):
        approval.send_back(charter=submitted, note="Non")


def test_proposed_signer_is_the_one_named_or_the_president_or_the_latest(published, manager):
    update(published, signatory=TREASURER.name, capacity=TREASURER.capacity, signer_email=TREASURER.email)
    charter = latest_charter(create_course("Autre", team=False))
    assert approval.propose_signer(charter, manager) == TREASURER
    assert approval.propose_signer(charter, factories.UserFactory(email=TREASURER.email)) is None
    get_president_pk()
    assert approval.propose_signer(charter, manager) == SIGNER
    assert approval.propose_signer(reload(published), manager) == TREASURER


def test_complete_charter_is_sent_again_unless_it_is_a_double_click(submitted, stop_clock):
    with record_effects() as effects:
        approval.submit(charter=submitted)
        stop_clock(submitted.sent_at + approval.RESEND_DELAY)
        approval.submit(charter=submitted, notify=True)
    assert (effects.actions, effects.emails) == (["charter.submit"], [("charter.to_sign", SIGNER.email)])
    assert reload(submitted).notifies_registrants
    block_the_course()
    with refused("manque encore 1 élément\\W"):
        approval.submit(charter=submitted)


@pytest.mark.parametrize(("years_later", "is_amendment"), [(0, True), (1, False)])
def test_signer_and_preparers_read_of_an_amendment_only_within_the_year(
    published, manager, years_later, is_amendment
):
    open_version(course=published.course, year=published.year + years_later)
    with record_effects() as effects:
        charter = complete_charter(published.course, payers=[Funder.objects.get()], by=manager)
        charter = approval.sign_and_publish(charter=charter, expected_checksum=read_charter(charter))
    subjects = {message.kind: message.subject for message in effects.messages}
    assert [subjects[kind].startswith("Avenant") for kind in ("charter.to_sign", "charter.turn")] == [
        is_amendment
    ] * 2
    assert (charter.state, reload(published).state) == (
        ("published", "amended") if is_amendment else ("signed", "published")
    )


def test_charter_is_sent_back_once_with_a_remark_for_its_preparers(submitted):
    token = approval.SigningLink(submitted).token
    with refused("corrections"):
        approval.send_back(charter=submitted, note=" ")
    with record_effects() as effects:
        approval.send_back(charter=submitted, note="Budget à revoir")
    assert (reload(submitted).state, approval.SigningLink.load(token)) == ("draft", None)
    assert (effects.actions, effects.emails) == (["charter.send_back"], [TURN])
    assert "Budget à revoir" in effects.messages[0].text
    with refused("n’attend plus"):
        approval.send_back(charter=submitted, note="Encore")


def test_signature_freezes_the_content_and_warns_the_president_whom_the_signer_could_pass_for(submitted):
    get_president_pk()
    InterestDeclaration.objects.update(valid_until=today() + 40 * DAY)
    charter = update(submitted, signer_email="complice@exemple.invalid")
    with record_effects() as effects:
        approval.sign(charter=charter, expected_checksum=read_charter(charter))
    charter = reload(charter)
    assert (charter.state, charter.valid_until, charter.checksum) == (
        "signed",
        today() + 40 * DAY,
        compute_checksum(charter.content),
    )
    assert effects.emails == [
        ("charter.signed", "complice@exemple.invalid"),
        ("charter.signed", SIGNER.email),
    ]
    assert effects.actions == ["charter.sign"]
    warning = effects.messages[1]
    assert warning.kind in kinds.get_warning_codes()
    assert all(words in warning.text for words in ("Laboratoire Exemple", "complice@exemple.invalid"))


def test_charter_that_changed_or_is_no_longer_complete_is_not_signed(submitted):
    seen = read_charter(submitted)
    update(submitted.course, title="Jamais lu")
    with refused("pendant votre lecture"):
        approval.sign(charter=submitted, expected_checksum=seen)
    block_the_course()
    with refused("plus complet"):
        read_and_sign(submitted)


def test_charter_is_valid_for_a_year_or_until_the_day_after_its_last_session(draft):
    assert approval.get_validity_end(draft) - today() in (365 * DAY, 366 * DAY)
    session = create_session(draft.course, days=50)
    assert approval.get_validity_end(reload(draft), today() + 40 * DAY) == session.starts_on + DAY


def test_sealed_content_has_its_checksums_and_its_signatory(submitted):
    signed = {"signature": ["Luc Rey", "trésorier", ""], "valid_until": today().isoformat()}
    approval.seal(submitted, "sign", content=signed, user=None)
    charter = reload(submitted)
    with charter.document.open("rb") as document:
        assert (charter.matches_signature, charter.signatory, document.read()) == (True, "Luc Rey", b"%PDF")


def test_signed_charter_is_published_until_its_last_day_within_the_limits_of_the_board(submitted):
    with refused("pas possible"):
        approval.publish(charter=submitted)
    stale = read_and_sign(submitted)
    approval.check_can_publish(FundingCharter(state="signed", valid_until=today(), year=today().year))
    with refused("plus valable"):
        approval.check_can_publish(FundingCharter(state="signed", valid_until=today() - DAY))
    block_the_course()
    with refused("dépasse un seuil"):
        approval.publish(charter=stale)
    IndependenceThresholds.objects.all().delete()
    with record_effects() as effects:
        approval.publish(charter=stale)
    assert (reload(stale).state, effects.actions[0], effects.emails) == ("published", "charter.publish", [])
    with refused("vient d’être mise en ligne"):
        approval.close(charter=stale)


def test_amendment_takes_over_the_pending_amounts_and_tells_registered_people_on_request(published, manager):
    pending = {published.lines.get().reference: "400.00"}
    update(published, received_pending=pending, received_noted_by=manager)
    create_seat(create_bare_session(published.course), "Aubry")
    funding.change_line(line=published.lines.get(), amount=Decimal(2000))
    charter = read_and_sign(complete_next_charter(published.course))
    with record_effects() as effects:
        approval.publish(charter=charter, notify=True)
    assert [(row.state, row.received_pending) for row in map(reload, (published, charter))] == [
        ("amended", {}),
        ("published", pending),
    ]
    assert (reload(charter).received_noted_by, effects.emails) == (manager, sent("programme", "Aubry"))
    assert "Laboratoire Exemple a changé" in " ".join(effects.messages[0].text.split())


def test_closing_is_logged_with_its_note(published):
    with record_effects() as effects:
        approval.close(charter=published, note="Fin")
    assert (reload(published).state, reload(published).closing_note, effects.actions) == (
        "closed",
        "Fin",
        ["charter.close"],
    )
    assert "Fin" in str(effects.entries[0].values)


def test_state_follows_the_allowed_actions_and_only_an_unsigned_charter_returns_to_draft(draft):
    with refused("pas possible"):
        transitions.apply_charter_action(draft, CharterAction.SIGN)
    with record_effects() as effects:
        transitions.apply_charter_action(draft, CharterAction.SUBMIT, review_note="Lu")
    assert (reload(draft).state, reload(draft).review_note, effects.actions) == (
        "submitted",
        "Lu",
        ["charter.submit"],
    )
    transitions.reset_checks(draft)
    assert reload(draft).state == "draft"
    with pytest.raises(ValueError, match="does not change"):
        transitions.reset_checks(FundingCharter(state="signed"))


def test_signer_needs_an_address(draft):
    with refused("Indiquez le nom"):
        approval.name_signer(charter=draft, signer=replace(TREASURER, email=""))


def test_link_opens_only_a_charter_that_was_sent_and_not_then_self_declared(submitted):
    create_course("Autre", team=False)
    assert list(approval.SigningLink.get_queryset()) == [submitted]
    update(submitted, is_self_declared=True)
    assert not approval.SigningLink.get_queryset()


def test_first_publication_leaves_the_other_courses_online_and_is_announced_as_such(published, manager):
    charter = complete_charter(create_course("Autre"), by=manager)
    approval.name_signer(charter=charter, signer=TREASURER)
    charter = approval.submit(charter=charter)
    assert approval.propose_signer(FundingCharter(course=charter.course, pk=0), manager) == SIGNER
    with record_effects() as effects:
        approval.sign_and_publish(charter=charter, expected_checksum=read_charter(charter))
    assert [reload(row).state for row in (published, charter)] == ["published"] * 2
    assert effects.emails == [("charter.signed", TREASURER.email), TURN]
    assert effects.messages[-1].subject.startswith("Page en ligne")
