"""Who on the staff gets a notification, even when those it was meant for have left."""

from association.people.models import Person, User
from association.people.services.staff_recipients import get_staff_emails
from cms.backoffice.roles import Role
from tests.association.people.services.helpers import MANAGER, add_to_group, create_staff
from tests.factories import UserFactory


def test_notification_goes_to_the_named_colleague_only_if_they_can_read_the_record(florence):
    manager = create_staff(MANAGER)
    unauthorised = UserFactory()
    unauthorised.groups.create(name="Stage")

    assert get_staff_emails(pk=manager.pk, reading=Person()) == [manager.email]
    assert get_staff_emails(pk=unauthorised.pk) == [unauthorised.email]
    assert get_staff_emails(pk=unauthorised.pk, reading=Person()) == [florence.email]


def test_notification_falls_back_to_the_named_superuser_then_administrators_then_superusers(florence):
    named, other = UserFactory.create_batch(2, is_superuser=True)
    former = UserFactory()
    closed = add_to_group(UserFactory(is_active=False), MANAGER)
    create_staff(Role.ACCOUNTANT)
    create_staff(email="", verified=False)

    assert get_staff_emails(pk=named.pk) == [named.email]
    assert get_staff_emails(pk=former.pk) == get_staff_emails(pk=closed.pk) == [florence.email]

    User.objects.filter(pk=florence.pk).update(is_active=False)

    assert set(get_staff_emails(pk=former.pk)) == {named.email, other.email}
