"""The amounts received, which count once a second person has confirmed them."""

from decimal import Decimal
from functools import partial

import pytest
from django.utils import timezone

from tests import factories
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.training.charter.services.helpers import TURN
from tests.training.factories import (
    SIGNER,
    create_course,
    create_funder,
    publish_with_charter,
)
from tests.training.rows import refused, reload, update
from training.charter.models import FundingCharter
from training.charter.rules.checksum import compute_checksum
from training.charter.services import (
    approval,
    received,
)
from training.charter.services.versions import open_version


def record(charter, amount=400, **values):
    amounts = {charter.lines.first().reference: amount, "FI99999": 1}
    return received.record_received_amounts(
        charter=charter, received=amounts, **{"source": "Relevé"} | values
    )


def test_new_amount_waits_for_review_and_the_signer_is_asked_once(published, manager):
    reference = published.lines.get().reference
    with record_effects() as effects:
        for _ in range(2):
            record(published, user=manager, ask_signer=True)
        record(published, 500, user=manager)
    assert (reload(published).received, reload(published).received_pending) == ({}, {reference: "500.00"})
    assert (effects.actions, effects.emails) == (
        ["charter.note_received"] * 2,
        [("charter.received", SIGNER.email)],
    )
    advance_clock(approval.RESEND_DELAY)
    assert record(published, 500, source="Autre relevé").received_source == "Autre relevé"


def test_amount_needs_a_source_a_difference_and_the_latest_published_version(published):
    update(published, received={published.lines.get().reference: "400.00"})
    for amount, values, words in (
        (1, {"source": " "}, "justificatif"),
        (400, {}, "Aucun montant"),
        (None, {}, "Aucun montant"),
    ):
        with refused(words):
            record(published, amount, **values)
    with refused("jamais"):
        record(open_version(course=published.course))
    with refused("remplacée"):
        record(update(published, state="amended"))


@pytest.mark.parametrize("agrees", [True, False])
def test_another_user_reviews_once_the_amounts_that_they_read(published, manager, agrees):
    pending = record(published, user=manager).received_pending
    review = partial(received.review_received_amounts, charter=published, agrees=agrees)
    with refused("autre personne"):
        review(user=manager)
    with refused("ont changé"):
        review(expected_checksum="")
    with record_effects() as effects:
        review(user=factories.UserFactory())
    assert reload(published).received == (pending if agrees else {})
    assert effects.actions == ["charter.read_received" if agrees else "charter.refuse_received"]
    with refused("Aucun montant"):
        review()


@pytest.mark.parametrize("agrees", [True, False])
def test_preparers_are_told_only_if_the_signer_refuses_the_amounts(published, manager, agrees):
    pending = record(published, user=manager).received_pending
    with record_effects() as effects:
        received.review_as_signer(
            charter=published, agrees=agrees, expected_checksum=compute_checksum(pending)
        )
    assert (reload(published).received, effects.emails) == ((pending, []) if agrees else ({}, [TURN]))


@pytest.mark.parametrize("account", [{"email": SIGNER.email}, {"first_name": "Anne", "last_name": "Martin"}])
def test_signer_is_not_asked_about_the_amounts_that_they_entered(published, account):
    with record_effects() as effects:
        pending = record(published, user=factories.UserFactory(**account), ask_signer=True).received_pending
    assert effects.emails == []
    with refused("autre personne"):
        received.review_as_signer(charter=published, agrees=True, expected_checksum=compute_checksum(pending))


def test_only_a_signer_who_had_a_link_can_be_asked():
    details = [("a@chu.invalid", timezone.now()), ("", timezone.now()), ("a@chu.invalid", None)]
    charters = [FundingCharter(signer_email=email, sent_at=sent_at) for email, sent_at in details]
    assert [received.can_ask_signer(charter, None) for charter in charters] == [True, False, False]


@pytest.mark.parametrize(
    ("is_self_declared", "payers", "is_pending"),
    [(True, ["Agence"], False), (True, ["Agence", "Alpha"], True), (False, ["Agence"], True)],
)
def test_amounts_count_at_once_only_for_a_self_declared_charter_and_without_a_company(
    manager, is_self_declared, payers, is_pending
):
    sponsors = [create_funder("Alpha"), create_funder("Agence", "public", signed=False)]
    charter = publish_with_charter(create_course(), payers=sponsors)
    references = {line.funder.name: line.reference for line in charter.lines.all()}
    earlier = {references["Alpha"]: "5.00"}
    update(charter, is_self_declared=is_self_declared, received=earlier)
    amounts = {references[payer]: "9.00" for payer in payers}
    charter = received.record_received_amounts(
        charter=charter, received={key: Decimal(9) for key in amounts}, source="Relevé"
    )
    assert bool(charter.received_pending) == is_pending
    if is_pending:
        charter = received.review_received_amounts(charter=charter, agrees=True)
    assert charter.received == earlier | amounts
