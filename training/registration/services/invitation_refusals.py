"""The choice of a mailbox about invitations. An organisation's contact has no record that could hold it."""

from collections.abc import Iterable

from cms.core.cleaners import canonical_email
from cms.security.keys import make_stable_hash
from training.registration.models import InvitationRefusal


def _hash(address: str) -> str:
    return make_stable_hash("registration.invitation_refusal", canonical_email(address))


def refuse_invitations(*, address: str) -> None:
    InvitationRefusal.objects.get_or_create(address_hash=_hash(address))


def accept_invitations(*, address: str) -> None:
    InvitationRefusal.objects.filter(address_hash=_hash(address)).delete()


def find_refusing(addresses: Iterable[str]) -> set[str]:
    """Return those of some e-mail addresses that refuse invitations."""
    hashes = {address: _hash(address) for address in addresses}
    refusals = InvitationRefusal.objects.filter(address_hash__in=hashes.values())
    refused = set(refusals.values_list("address_hash", flat=True))
    return {address for address, digest in hashes.items() if digest in refused}
