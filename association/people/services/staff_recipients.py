"""The staff recipients of a notification, with fallbacks for when the intended people have left."""

from django.db.models import Model

from association.people.models import User
from cms.backoffice.roles import Role


def get_staff_emails(*, reading: Model | None = None, **filters: object) -> list[str]:
    """Return the e-mail addresses of the active staff accounts that match the filters.

    If none matches, fall back to the superuser named by a `pk` filter, then to the network administrators,
    then to all superusers.

    Args:
        reading: The record that the e-mail is about. A matching user's group must have its view permission.
        filters: Lookups on User.
    """
    if reading is not None:
        filters["groups__permissions__codename"] = f"view_{reading._meta.model_name}"
    accounts = User.objects.filter(is_active=True).exclude(email="").values_list("email", flat=True)
    return list(
        accounts.filter(groups__isnull=False, **filters).distinct()
        # The stubs refuse None as a primary key, which matches no row.
        or accounts.filter(is_superuser=True, pk__in=[filters.get("pk")])  # type: ignore[misc]
        or accounts.filter(groups__name=Role.NETWORK_ADMINISTRATOR.label)
        or accounts.filter(is_superuser=True)
    )
