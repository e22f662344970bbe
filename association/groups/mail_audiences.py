"""The members of a working group, as « Écrire » reaches them."""

from collections.abc import Iterable

from association.correspondence import audiences
from association.correspondence.audiences import Audience, get_people_addressees
from association.groups.models import WorkingGroup

GROUP_MEMBERS = audiences.register(
    Audience(
        code="groups.message",
        read_permission="groups.change_workinggroup",
        reason="Vous recevez cet e-mail parce que vous participez à un groupe de travail du réseau.",
        get_addressees=get_people_addressees,
    )
)


def get_member_keys(group: WorkingGroup) -> Iterable[int]:
    """Return the primary keys of the people who belong to a group today."""
    return group.roles.active().excluding_guests().values_list("person", flat=True)
