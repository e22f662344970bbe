"""To whom of the staff one writes, when those whose work it is may have left."""

from association.people.models import User
from cms.backoffice.roles import Role


def addresses_of_staff(*, reading=None, **whose):
    """Those of the open accounts that have a role and match a filter; without any, of the administrators of
    the network, else of the superusers. Returns a list.

    reading: the record that the message is about, which their role must let them read.
    """
    if reading is not None:
        whose["groups__permissions__codename"] = f"view_{reading._meta.model_name}"
    accounts = User.objects.filter(is_active=True).exclude(email="").values_list("email", flat=True)
    return list(
        accounts.filter(groups__isnull=False, **whose).distinct()
        or accounts.filter(is_superuser=True, pk=whose.get("pk"))
        or accounts.filter(groups__name=Role.NETWORK_ADMINISTRATOR.label)
        or accounts.filter(is_superuser=True)
    )
