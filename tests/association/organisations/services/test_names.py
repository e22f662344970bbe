"""Renaming an organisation."""

import pytest

from association.organisations.services.names import rename_organisation
from tests.association.privacy.services.factories import assert_stored
from tests.effects import record_effects
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_only_the_given_names_change_and_the_same_names_log_nothing():
    clinic = OrganisationFactory(name="SA des Lilas", display_name="Clinique des Lilas")
    with record_effects() as effects:
        for _ in range(2):
            rename_organisation(organisation=clinic, names={"display_name": "Pôle des Lilas"}, user=None)
    assert_stored(clinic, name="SA des Lilas", display_name="Pôle des Lilas")
    assert (effects.actions, effects.emails) == (["wagtail.edit"], [])
