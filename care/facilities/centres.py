"""Which coordination centre (3C) a facility belongs to."""

from care.entries.models.keepers import CENTRE
from care.models import CentreAttachment


def centre_of(organisation):
    """The key of its 3C today, else that of its legal entity; its own if it is a 3C; None without any."""
    if organisation.type and organisation.type.code == CENTRE:
        return organisation.pk
    rows = CentreAttachment.objects.active().filter(
        facility__in=[organisation.pk, organisation.parent_id or 0]
    )
    centres = dict(rows.values_list("facility", "centre"))
    return centres.get(organisation.pk) or centres.get(organisation.parent_id)
