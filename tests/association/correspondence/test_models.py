import pytest

from association.correspondence.models import Correspondence
from cms.backoffice.roles import Role
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


def test_staff_read_the_messages_and_letters_that_their_role_allows_but_no_trial(create_staff_user):
    sent, received, _ = (
        Correspondence.objects.create(kind=kind, read_permission="people.change_person")
        for kind in ("sent", "received", "test")
    )
    Correspondence.objects.create(kind="received", read_permission="auth.delete_permission")

    assert set(Correspondence.objects.visible_to(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))) == {
        sent,
        received,
    }
    assert list(Correspondence.objects.sent()) == [sent]


def test_author_without_a_name_is_shown_by_address():
    author = UserFactory.build(email="eva@reseau.invalid")
    assert Correspondence(author=author).author_label == "eva@reseau.invalid"
