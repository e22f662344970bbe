"""Back-office views for the actions on a campaign, each with a confirmation page."""

from django import forms
from django.db.models import Count
from django.utils import timezone
from wagtail.admin.widgets import AdminDateTimeInput

from association.records.names import normalize_for_search
from cms.backoffice.fields import DateTimeField
from cms.backoffice.transitions import TransitionView
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from newsletter.audiences.services.recipients import PEOPLE, describe_kinds
from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CampaignAction, is_action_allowed
from newsletter.sending.services.campaign_actions import apply_campaign_action, send_to_all_now
from newsletter.sending.services.past_campaigns import count_previous_recipients
from newsletter.sending.services.preview_emails import send_copy
from newsletter.sending.services.progress import get_campaign_progress
from newsletter.sending.services.uncertain_messages import resolve_uncertain_deliveries

OUTDATED_WARNING = (
    "La page a été republiée depuis la préparation : l’ancien texte sera envoyé. Pour envoyer le nouveau, "
    "annulez cet envoi et préparez-le de nouveau."
)


class CampaignActionView(TransitionView):
    """Base view that applies the action named by `campaign_action` to a campaign."""

    campaign_action = None

    @classmethod
    def is_possible(cls, campaign):
        return is_action_allowed(campaign.state, cls.campaign_action)

    def perform(self, data):
        return apply_campaign_action(
            campaign=self.object, action=self.campaign_action, user=self.request.user, **data
        )


class CampaignFingerprintForm(forms.Form):
    fingerprint = forms.CharField(widget=forms.HiddenInput)


class ApproveCampaignView(CampaignActionView):
    """View that approves a campaign, unless its content or recipients differ from those displayed."""

    slug, label, icon = "envoyer", "Envoyer maintenant", "mail"
    permission_required = "approve"
    campaign_action, is_primary, is_destructive = CampaignAction.APPROVE, True, True
    form_class = CampaignFingerprintForm
    success_message = "l’envoi est lancé."

    def get_initial(self):
        return {"fingerprint": self.object.fingerprint}

    def get_consequences(self):
        campaign = self.object
        counts = get_campaign_progress(campaign).counts
        number = counts.get(Delivery.State.QUEUED, 0)
        queued = campaign.deliveries.filter(state=Delivery.State.QUEUED).order_by()
        by_kind = queued.values_list("contact__kind").annotate(Count("pk"))
        sentences = [OUTDATED_WARNING] if campaign.is_outdated else []
        sentences += [
            f"{format_large_count(number, 'personne recevra', 'personnes recevront')} "
            f"« {campaign.subject} ».",
            describe_kinds({kind or PEOPLE: count for kind, count in by_kind}),
            format_large_count(
                counts.get(Delivery.State.EXCLUDED, 0), "personne est exclue", "personnes sont exclues"
            )
            + " : les motifs figurent sur la fiche de l’envoi.",
        ]
        if previous_count := count_previous_recipients(campaign):
            sentences.append(
                "Le numéro précédent a été envoyé à "
                f"{format_large_count(previous_count, 'personne', 'personnes')}."
            )
        if first := campaign.deliveries.filter(is_in_first_batch=True).count():
            sentences.append(
                f"{format_large_count(first, 'personne la recevra', 'personnes la recevront')} "
                "d’abord, les autres dix "
                "minutes après, pour vous laisser le temps de repérer une erreur."
            )
        if campaign.issue.newsletter.sending_hours == Newsletter.SendingHours.OFFICE:
            sentences.append("L’envoi n’a lieu que du lundi au vendredi, entre 8 h et 19 h.")
        return [
            *sentences,
            "Vous pourrez mettre l’envoi en pause ou l’annuler. Les e-mails déjà envoyés ne peuvent pas "
            "être rappelés.",
        ]


class ScheduleCampaignForm(CampaignFingerprintForm):
    scheduled_at = DateTimeField(label="Date d’envoi", widget=AdminDateTimeInput)

    def clean_scheduled_at(self):
        scheduled_at = self.cleaned_data["scheduled_at"]
        if scheduled_at <= timezone.now():
            raise forms.ValidationError("Choisissez une date et une heure à venir.")
        return scheduled_at


class ScheduleCampaignView(ApproveCampaignView):
    slug, label, icon = "programmer", "Programmer", "calendar-alt"
    campaign_action, is_primary, is_destructive = CampaignAction.SCHEDULE, False, False
    form_class = ScheduleCampaignForm
    success_message = "l’envoi est programmé."

    def get_initial(self):
        return super().get_initial() | {"scheduled_at": self.object.scheduled_at}


class SendToRemainingView(CampaignActionView):
    """View that skips the delay after the first batch, once staff have checked the e-mail."""

    slug, label, icon = "suite", "Envoyer aux autres maintenant", "mail"
    is_primary = True
    success_message = "l’envoi aux autres destinataires est lancé."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.is_in_first_batch

    def perform(self, data):
        return send_to_all_now(campaign=self.object, user=self.request.user)


class SendCopyForm(forms.Form):
    reader = forms.CharField(
        label="Destinataire",
        max_length=160,
        required=False,
        help_text="Nom ou adresse e-mail. Par défaut : le premier destinataire.",
    )


class SendCopyView(TransitionView):
    """View that sends the user an exact copy of one recipient's e-mail."""

    slug, label, icon = "exemplaire", "Recevoir un exemplaire", "view"
    form_class = SendCopyForm
    success_message = "l’exemplaire a été envoyé à votre adresse."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.state in (Campaign.State.PREPARED, Campaign.State.SCHEDULED)

    def get_consequences(self):
        return [
            f"Une copie exacte de l’e-mail de ce destinataire sera envoyée à {self.request.user.email}.",
            "Les liens de désinscription y sont désactivés.",
        ]

    def perform(self, data):
        words = normalize_for_search(data["reader"]).split()
        rows = self.object.deliveries.filter(state=Delivery.State.QUEUED).order_by("pk")
        for delivery in rows.iterator():
            searchable_text = normalize_for_search(f"{delivery.values.get('nom', '')} {delivery.address}")
            if all(word in searchable_text for word in words):
                send_copy(delivery=delivery, to=self.request.user.email)
                return self.object
        raise BusinessRuleError("Aucun destinataire de cet envoi ne correspond.")


class PauseCampaignView(CampaignActionView):
    slug, label, icon = "pause", "Mettre en pause", "time"
    campaign_action, is_primary = CampaignAction.PAUSE, True
    success_message = "plus rien ne part."


class ResumeCampaignView(CampaignActionView):
    slug, label, icon = "reprendre", "Reprendre", "resubmit"
    campaign_action, is_primary = CampaignAction.RESUME, True
    success_message = "l’envoi a repris."


class CancelCampaignView(CampaignActionView):
    slug, label, icon = "annuler", "Annuler l’envoi", "cross"
    campaign_action, is_destructive = CampaignAction.CANCEL, True
    success_message = "l’envoi est annulé."

    def get_consequences(self):
        return [
            "Les e-mails en attente ne seront pas envoyés.",
            "Le numéro peut être préparé de nouveau : les personnes qui l’ont déjà reçu ne le recevront "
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


class ResolveUncertainDeliveriesView(TransitionView):
    slug, label, icon = "regler", "Traiter les e-mails à vérifier", "help"
    is_primary = True
    form_class = ResolveUncertainDeliveriesForm
    success_message = "les e-mails à vérifier sont traités."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.state == Campaign.State.SETTLING

    def get_consequences(self):
        number = get_campaign_progress(self.object).counts.get(Delivery.State.UNCERTAIN, 0)
        return [
            f"{format_large_count(number, 'e-mail est', 'e-mails sont')} "
            "sans confirmation d’envoi : la connexion a été interrompue, ou le site a été restauré à "
            "partir d’une sauvegarde.",
            "Si vous renvoyez un e-mail déjà reçu, beaucoup de messageries ne l’afficheront qu’une fois.",
        ]

    def perform(self, data):
        resolve_uncertain_deliveries(campaign=self.object, resend=data["resend"], user=self.request.user)
        return self.object


CAMPAIGN_ACTION_VIEWS = (
    ApproveCampaignView,
    ScheduleCampaignView,
    SendCopyView,
    SendToRemainingView,
    PauseCampaignView,
    ResumeCampaignView,
    ResolveUncertainDeliveriesView,
    CancelCampaignView,
)
