"""What becomes of the partnerships of an absorbed organisation."""

from datetime import date

import pytest

from association.organisations.models import Partnership
from association.organisations.services.absorptions import end_partnership
from tests.effects import record_effects
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db
JANUARY = date(2025, 1, 1)
JULY = date(2025, 7, 1)
DECEMBER = date(2025, 12, 1)


def create_partnership(**period):
    return Partnership.objects.create(organisation=OrganisationFactory(), kind="network", **period)


def test_partnership_ends_and_goes_on_at_the_absorber():
    partnership = create_partnership(start_on=JANUARY, end_on=DECEMBER)
    into = OrganisationFactory()
    with record_effects() as effects:
        end_partnership(partnership=partnership, on=JULY, into=into, user=None)
    assert list(Partnership.objects.order_by("pk").values_list("organisation", "start_on", "end_on")) == [
        (partnership.organisation_id, JANUARY, JULY),
        (into.pk, JULY, DECEMBER),
    ]
    assert (effects.actions, effects.emails) == (["wagtail.create", "wagtail.edit"], [])


def test_partnership_that_had_not_begun_is_deleted():
    end_partnership(partnership=create_partnership(start_on=JULY), on=JULY, user=None)
    assert not Partnership.objects.exists()
