"""Renaming a person."""

import pytest

from association.people.services.names import rename_person
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import create_account_holder, reload
from tests.effects import record_effects


def test_account_follows_the_new_name_and_the_same_name_is_refused():
    person = create_account_holder(first_name="Anne", last_name="Zola")

    with record_effects() as effects:
        rename_person(person=person, last_name="Roux")

    assert (reload(person).last_name, reload(person.user).last_name) == ("Roux", "Roux")
    assert (effects.actions, effects.emails) == (["people.rename"], [])
    with pytest.raises(BusinessRuleError, match="Rien ne change"):
        rename_person(person=person, last_name="Roux")
