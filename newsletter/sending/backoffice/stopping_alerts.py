"""Button on the detail page of a crisis that cancels alert e-mails sent by mistake."""

from __future__ import annotations

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404
from django.urls import path, reverse
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.admin.widgets.button import Button

from cms.backoffice import detail_buttons
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError
from cms.site.editorial.models import Crisis
from newsletter.sending.crisis_part import get_crisis_campaigns
from newsletter.sending.models import Campaign
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import apply_campaign_action


def get_running_alerts(crisis: Crisis) -> QuerySet[Campaign]:
    """Return the campaigns of a crisis that are still sending."""
    return get_crisis_campaigns(crisis).filter(state=Campaign.State.SENDING)


class StopAlertsView(ActionView):
    """View that cancels the running alert campaigns of a crisis."""

    model = Crisis
    permission_required = "switch"
    label = "Arrêter les e-mails"
    icon = "cross"
    is_destructive = True
    consequences = (
        "Les e-mails en attente ne seront pas envoyés.",
        "Les e-mails déjà envoyés ne peuvent pas être rappelés : publiez une mise à jour pour les corriger.",
    )
    success_message = "plus aucun e-mail ne part."
    index_url_name = "crisis:index"
    inspect_url_name = "crisis:inspect"

    @cached_property
    def crisis(self):
        return get_object_or_404(Crisis, pk=self.kwargs["pk"])

    def get_page_subtitle(self):
        return str(self.crisis)

    def get_back_url(self):
        return self.get_detail_url(self.crisis)

    def perform(self, data):
        mailings = get_running_alerts(self.crisis)
        if not mailings:
            raise BusinessRuleError("Tous les e-mails ont déjà été envoyés.")
        for campaign in mailings:
            apply_campaign_action(campaign=campaign, action=CampaignAction.CANCEL, user=self.request.user)
        return self.crisis


@hooks.register("register_admin_urls")
def register_url():
    return [path("crisis/arreter-les-emails/<int:pk>/", StopAlertsView.as_view(), name="stop_alerts")]


@detail_buttons.register
def stop_button(record, user):
    if not isinstance(record, Crisis) or not user.has_perm("editorial.switch_crisis"):
        return []
    if not get_running_alerts(record).exists():
        return []
    url = reverse("stop_alerts", args=[record.pk])
    return [Button(StopAlertsView.label, url=url, icon_name=StopAlertsView.icon, priority=5)]
