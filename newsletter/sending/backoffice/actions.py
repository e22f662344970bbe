"""Back-office views for the actions on a campaign, each with a confirmation page."""

from django import forms

from cms.backoffice.transitions import TransitionView
from cms.core.french import format_large_count
from newsletter.issues.backoffice import get_issue_edit_url
from newsletter.sending.models import Delivery
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import (
    apply_campaign_action,
    check_action_allowed,
    check_in_first_batch,
    send_to_all_now,
)
from newsletter.sending.services.progress import get_campaign_progress
from newsletter.sending.services.uncertain_messages import check_settling, resolve_uncertain_deliveries


class CampaignActionView(TransitionView):
    """Base view that applies the action named by `campaign_action` to a campaign, then opens its issue."""

    campaign_action: CampaignAction | None = None
    permission_required = "approve"

    @classmethod
    def guard(cls, campaign):
        check_action_allowed(campaign, cls.campaign_action)

    def perform(self, data):
        return apply_campaign_action(
            campaign=self.object, action=self.campaign_action, user=self.request.user
        )

    def get_detail_url(self, record):
        return get_issue_edit_url(record.issue)

    def get_breadcrumbs_items(self):
        """Lead back to the issue, because not every sender may open the list of campaigns."""
        issue = {"url": self.get_back_url(), "label": self.object.issue.title}
        return [*self.breadcrumbs_items, issue, {"url": "", "label": self.label}]


class SendToRemainingView(CampaignActionView):
    """View that skips the delay after the first batch, once staff have checked the e-mail."""

    slug = "suite"
    label = "Envoyer aux autres maintenant"
    icon = "mail"
    is_primary = True
    success_message = "l’envoi aux autres destinataires est lancé."
    guard = staticmethod(check_in_first_batch)

    def perform(self, data):
        return send_to_all_now(campaign=self.object, user=self.request.user)


class PauseCampaignView(CampaignActionView):
    slug = "pause"
    label = "Mettre en pause"
    icon = "time"
    campaign_action = CampaignAction.PAUSE
    is_primary = True
    success_message = "plus rien ne part."


class ResumeCampaignView(CampaignActionView):
    slug = "reprendre"
    label = "Reprendre"
    icon = "resubmit"
    campaign_action = CampaignAction.RESUME
    is_primary = True
    success_message = "l’envoi a repris."


class CancelCampaignView(CampaignActionView):
    slug = "annuler"
    label = "Annuler l’envoi"
    icon = "cross"
    campaign_action = CampaignAction.CANCEL
    is_destructive = True
    success_message = "l’envoi est annulé."
    consequences = [
        "Les e-mails en attente ne seront pas envoyés.",
        "Le numéro peut être envoyé de nouveau : les personnes qui l’ont déjà reçu ne le recevront "
        "pas deux fois.",
    ]


class ResolveUncertainDeliveriesForm(forms.Form):
    resend = forms.TypedChoiceField(
        label="Que faire de ces e-mails ?",
        choices=[("non", "Les marquer comme délivrés"), ("oui", "Les renvoyer")],
        widget=forms.RadioSelect,
        coerce=lambda value: value == "oui",
        initial="non",
    )


class ResolveUncertainDeliveriesView(CampaignActionView):
    slug = "regler"
    label = "Traiter les e-mails à vérifier"
    icon = "help"
    is_primary = True
    form_class = ResolveUncertainDeliveriesForm
    success_message = "les e-mails à vérifier sont traités."
    guard = staticmethod(check_settling)

    def get_consequences(self):
        if not self.object.released_at:
            return [
                "Le site a été restauré à partir d’une sauvegarde antérieure à cet envoi programmé : le "
                "numéro est peut-être déjà parti.",
                "Si vous le renvoyez, il partira à tous ses destinataires.",
            ]
        number = get_campaign_progress(self.object).counts.get(Delivery.State.UNCERTAIN, 0)
        subject = "Des e-mails sont"
        if self.object.is_readable_by(self.request.user):
            subject = format_large_count(number, "e-mail est", "e-mails sont")
        return [
            f"{subject} sans confirmation d’envoi : la connexion a été interrompue, ou le site a été "
            "restauré à partir d’une sauvegarde.",
            "Si vous renvoyez un e-mail déjà reçu, beaucoup de messageries ne l’afficheront qu’une fois.",
        ]

    def perform(self, data):
        resolve_uncertain_deliveries(campaign=self.object, resend=data["resend"], user=self.request.user)
        return self.object


CAMPAIGN_ACTION_VIEWS = (
    SendToRemainingView,
    PauseCampaignView,
    ResumeCampaignView,
    ResolveUncertainDeliveriesView,
    CancelCampaignView,
)
