"""The refusals of invitations, which a restore keeps."""

from cms.ops.backup import replaced_data
from cms.ops.backup.replaced_data import Former
from training.registration.models import InvitationRefusal


def read_refusals() -> list[str]:
    return list(InvitationRefusal.objects.values_list("address_hash", flat=True))


def carry_refusals(former: Former) -> list[str]:
    """Add the later refusals. One that was withdrawn since the backup comes back."""
    refusals = [InvitationRefusal(address_hash=digest) for digest in former.data or ()]
    InvitationRefusal.objects.bulk_create(refusals, ignore_conflicts=True)
    return []


replaced_data.register("registration.invitation_refusals", read=read_refusals, apply=carry_refusals)
