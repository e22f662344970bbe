"""Where the correction of an e-mail goes."""

import pytest

from association.people.addresses.services import replace_address
from cms.mail.corrections import correct_messages
from cms.mail.models import Message, State
from cms.mail.services import queue_raw_email
from tests.effects import record_effects
from tests.factories import UserFactory, create_person

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("is_to_account", [False, True])
def test_correction_goes_to_the_address_that_replaced_a_lost_one(is_to_account):
    account = UserFactory(email="eva@chu.invalid")
    person = create_person(email="eva@chu.invalid", user=account)
    recipient = account if is_to_account else person
    message = queue_raw_email(
        kind="people.account_notice", to="eva@chu.invalid", subject="Avis", text="Avis", recipient=recipient
    )
    Message.objects.update(state=State.ACCEPTED)
    replace_address(person=person, former="eva@chu.invalid", address="eva@ch.invalid", user=None)

    with record_effects() as effects:
        correct_messages([message.pk], told=(), user=None)

    assert effects.emails == [("outbox.correction", "eva@ch.invalid")]
