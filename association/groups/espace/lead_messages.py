"""The page where a lead writes to their group."""

from collections.abc import Iterable

from association.correspondence.views import WriteMixin
from association.groups.espace.lead import LeadFormView
from association.groups.mail_audiences import GROUP_MEMBERS, get_member_keys


class LeadWriteView(WriteMixin, LeadFormView):
    """« Écrire », for the members of a group that the user leads."""

    title = "Écrire au groupe"
    template_name = "association/correspondence/espace/write.html"
    audience = GROUP_MEMBERS
    shows_addresses = False

    def get_recipient_keys(self) -> Iterable[int]:
        return get_member_keys(self.group)
