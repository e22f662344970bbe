"""The page where a lead writes to their group."""

from collections.abc import Iterable
from typing import Any

from django.http import HttpResponse

from association.correspondence.forms import WriteForm
from association.correspondence.models import Correspondence
from association.correspondence.services import Draft
from association.correspondence.views import WriteMixin
from association.groups.espace.lead import LeadFormView
from association.groups.mail_audiences import GROUP_MEMBERS, get_member_keys
from association.groups.services.lead_messages import get_sent_items, send_to_group
from cms.security.rate_limits import is_rate_limited

TOO_MANY_MAILINGS_MESSAGE = (
    "Vous avez atteint le nombre maximal d’envois pour aujourd’hui, tests compris. Réessayez demain, ou "
    "demandez à la coordination d’envoyer ce message."
)


class LeadWriteView(WriteMixin, LeadFormView):
    """« Écrire », for the members of a group that the user leads."""

    title = "Écrire au groupe"
    template_name = "association/correspondence/espace/write.html"
    audience = GROUP_MEMBERS
    shows_addresses = False

    def get_recipient_keys(self) -> Iterable[int]:
        return get_member_keys(self.group)

    def form_valid(self, form: WriteForm) -> HttpResponse:
        if is_rate_limited(self.request, "group_mailing"):
            form.add_error(None, TOO_MANY_MAILINGS_MESSAGE)
            return self.form_invalid(form)
        return super().form_valid(form)

    def send(self, draft: Draft, form: WriteForm) -> Correspondence:
        return send_to_group(group=self.group, draft=draft, user=self.writer)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"sent_items": get_sent_items(self.group, self.writer)}
