"""Writing to the staff who keep the observatory."""

from association.people.models import User
from cms.backoffice.roles import Role
from cms.outbox.services import write


def addresses():
    """Those of whoever has the role; without any, of the administrators of the network, or of the site."""
    accounts = User.objects.filter(is_active=True).exclude(email="").values_list("email", flat=True)
    for role in (Role.OBSERVATORY_MANAGER, Role.NETWORK_ADMINISTRATOR):
        if found := list(accounts.filter(groups__name=role.label)):
            return found
    return list(accounts.filter(is_superuser=True))


def tell_team(name, context, *, key, also=""):
    """Write the message observatory/<name> to each of them, once for a key. also: one more address."""
    kind = f"observatory.{name}"
    for address in {one.lower() for one in (*addresses(), also) if one}:
        write(
            kind=kind,
            to=address,
            template=f"observatory/{name}",
            context=context,
            key=f"{kind}:{key}:{address}",
        )
