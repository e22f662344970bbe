"""The e-mails that tell people that their mandate starts or ends."""

from datetime import timedelta

import pytest

from association.governance.bodies.services.seat_notifications import (
    notify_expired_mandates,
    notify_on_mandate_change,
)
from association.governance.models import Body
from cms.core.dated import today
from tests import factories
from tests.association.governance.factories import create_bodies, create_mandate, create_seat
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def treasury():
    return create_seat(create_bodies()[Body.Kind.EXECUTIVE_BOARD], "Trésorerie", office="treasurer")


def test_successor_and_outgoing_holder_each_get_one_email(treasury):
    with notify_on_mandate_change(treasury):
        create_mandate(treasury, factories.create_person(last_name="Roux", email="roux@chu.invalid"))
    assert not get_emails_to("roux@chu.invalid"), "an old mandate is only being entered"
    with notify_on_mandate_change(treasury):
        successor = factories.create_person(last_name="Blanc", email="blanc@chu.invalid")
        create_mandate(treasury, successor, start_on=today(), replace=True)
    notify_expired_mandates()
    (welcome,) = get_emails_to("blanc@chu.invalid")
    (farewell,) = get_emails_to("roux@chu.invalid")
    assert "votre élection" in welcome.subject and "Bureau, Trésorerie" in welcome.text
    assert f"a pris fin le {today() - timedelta(days=1):%d/%m/%Y}" in " ".join(farewell.text.split())


@pytest.mark.parametrize(("is_renewed", "count"), [(False, 1), (True, 0)])
def test_expiry_is_announced_once_unless_mandate_is_renewed(treasury, is_renewed, count):
    person = create_mandate(
        treasury, factories.create_person(email="roux@chu.invalid"), end_on=today()
    ).person
    if is_renewed:
        create_mandate(treasury, person, start_on=today())
    for _ in range(2):
        notify_expired_mandates()
    assert len(get_emails_to("roux@chu.invalid")) == count
