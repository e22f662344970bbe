"""The link that creates the first account of an installation."""

import pytest
from wagtail.models import Page

from association.people.models import User
from association.people.services.first_administrator import create_first_administrator, make_setup_url
from cms.core.errors import BusinessRuleError
from tests.association.people.accounts.helpers import CHOSEN
from tests.association.people.services.helpers import reload
from tests.effects import record_effects
from tests.factories import UserFactory


def create(**values):
    key = make_setup_url().split("/")[-2]
    defaults = {"key": key, "email": "Direction@Reseau.invalid", "password": CHOSEN}
    return create_first_administrator(first_name="Florence", last_name="Delmas", **defaults | values)


def test_link_creates_one_superuser_who_owns_the_pages_that_have_no_owner():
    author = UserFactory()
    root = Page.objects.get(depth=1)
    initial = root.add_child(instance=Page(title="Accueil"))
    written = root.add_child(instance=Page(title="Actualité", owner=author))

    with record_effects() as effects:
        user = reload(create())

    assert (user.email, user.is_superuser) == ("direction@reseau.invalid", True)
    assert user.check_password(CHOSEN)
    assert [reload(page).owner for page in (root, initial, written)] == [None, user, author]
    assert (effects.actions, effects.emails) == ([], [])
    with pytest.raises(BusinessRuleError, match="plus valable"):
        create(email="intrus@reseau.invalid")


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"key": "inventée"}, "plus valable"),
        ({"email": "Anne@chu.invalid"}, "utilise déjà"),
        ({"password": "girafe-lune-9"}, "au moins 15"),
    ],
)
def test_first_account_is_refused(anne, values, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        create(**values)

    assert User.objects.get() == anne.user


def test_link_expires(settings):
    settings.PASSWORD_RESET_TIMEOUT = -1

    with pytest.raises(BusinessRuleError, match="plus valable"):
        create()
