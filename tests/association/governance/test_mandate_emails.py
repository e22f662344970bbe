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
from tests.association.governance.making import bodies, mandate, seat
from tests.cms.mail.reading import mailed
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def treasury():
    return seat(bodies()[Body.Kind.EXECUTIVE_BOARD], "Trésorerie", office="treasurer")


def test_successor_and_outgoing_holder_each_get_one_email(treasury):
    with notify_on_mandate_change(treasury):
        mandate(treasury, factories.person(last_name="Roux", email="roux@chu.invalid"))
    assert not mailed("roux@chu.invalid"), "an old mandate is only being entered"
    with notify_on_mandate_change(treasury):
        successor = factories.person(last_name="Blanc", email="blanc@chu.invalid")
        mandate(treasury, successor, start_on=today(), replace=True)
    notify_expired_mandates()
    (welcome,) = mailed("blanc@chu.invalid")
    (farewell,) = mailed("roux@chu.invalid")
    assert "votre élection" in welcome.subject and "Bureau, Trésorerie" in welcome.text
    assert f"a pris fin le {today() - timedelta(days=1):%d/%m/%Y}" in " ".join(farewell.text.split())


@pytest.mark.parametrize(("is_renewed", "count"), [(False, 1), (True, 0)])
def test_expiry_is_announced_once_unless_mandate_is_renewed(treasury, is_renewed, count):
    person = mandate(treasury, factories.person(email="roux@chu.invalid"), end_on=today()).person
    if is_renewed:
        mandate(treasury, person, start_on=today())
    for _ in range(2):
        notify_expired_mandates()
    assert len(mailed("roux@chu.invalid")) == count
