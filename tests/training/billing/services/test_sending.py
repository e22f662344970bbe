"""E-mails to payers: their documents, and the changes of their session."""

import pytest

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.effects import record_effects
from tests.training.billing.helpers import SIRET
from tests.training.factories import create_session
from tests.training.registration.helpers import FEE, OFFICE
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    create_hospital,
    create_seat,
    issue_for,
    reload,
    update,
)
from training.billing.services.sending import notify_payers, send_again


def test_document_is_sent_again_only_while_in_force_and_to_a_known_address(lesson):
    create_hospital(email="compta@chu.invalid")
    fees = (EMPLOYER, {"payer": "employer", "siret": SIRET}, FEE)
    typed, on_file, unreachable = (
        issue_for(create_seat(lesson, "Aubry", fee=fee), kind="quote") for fee in fees
    )

    with record_effects() as effects:
        send_again(document=typed)
        send_again(document=on_file)
        with pytest.raises(BusinessRuleError, match="Aucune adresse"):
            send_again(document=unreachable)
        with pytest.raises(BusinessRuleError, match="document remplacé"):
            send_again(document=update(typed, replaced_by=on_file))

    assert effects.emails == [("billing.paper", "compta@chu.invalid"), ("billing.paper", OFFICE)]
    assert ["Mon espace" in message.text for message in effects.messages] == [False, True]
    assert effects.messages[0].attachments.get().name == f"{typed.number}.pdf"


def test_each_address_that_has_a_document_is_told_once_of_a_move_then_of_the_cancellation(event):
    for fee in (EMPLOYER, FUND, HERSELF, FEE):
        issue_for(create_seat(event, "Aubry", fee=fee), kind="quote")
    undocumented = create_seat(event, "Blanc", fee=EMPLOYER | {"billing_email": "sans@chu.invalid"})
    other = create_seat(
        create_session(event.course), "Costes", fee=EMPLOYER | {"announced_session": {"a": 1}}
    )
    assert notify_payers(session=event) == set()
    update(event, city="Rodez")
    issue_for(
        create_seat(event, "Delmas", fee=EMPLOYER | {"billing_email": "tard@chu.invalid"}), kind="quote"
    )

    with record_effects() as effects:
        assert [notify_payers(session=event) for _ in range(2)] == [{OFFICE}, set()]

    assert effects.emails == [("billing.session_changed", OFFICE)]
    assert "Albi" in effects.messages[0].text and "Rodez" in effects.messages[0].text
    assert [reload(seat).fee.announced_session for seat in (undocumented, other)] == [{}, {"a": 1}]
    assert notify_payers(session=update(event, cancelled_on=today())) == {OFFICE, "tard@chu.invalid"}
