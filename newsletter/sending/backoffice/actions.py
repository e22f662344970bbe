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
    "La page a été publiée de nouveau depuis la préparation : c’est l’ancien texte qui part. Pour "
    "envoyer le nouveau, annulez cet envoi et préparez le numéro une autre fois."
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


class FingerprintForm(forms.Form):
    fingerprint = forms.CharField(widget=forms.HiddenInput)


class ApproveView(CampaignActionView):
    """View that approves a campaign, unless its content or recipients differ from those displayed."""

    slug, label, icon = "envoyer", "Envoyer maintenant", "mail"
    permission_required = "approve"
    campaign_action, is_primary, is_destructive = CampaignAction.APPROVE, True, True
    form_class = FingerprintForm
    success_message = "la lettre part."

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
            f"{format_large_count(number, 'personne reçoit', 'personnes reçoivent')} « {campaign.subject} ».",
            describe_kinds({kind or PEOPLE: count for kind, count in by_kind}),
            format_large_count(counts.get(Delivery.State.EXCLUDED, 0), "est écartée", "sont écartées")
            + " : la fiche dit pourquoi.",
        ]
        if previous_count := count_previous_recipients(campaign):
            sentences.append(
                "Le numéro précédent était parti à "
                f"{format_large_count(previous_count, 'personne', 'personnes')}."
            )
        if first := campaign.deliveries.filter(is_in_first_batch=True).count():
            sentences.append(
                f"{format_large_count(first, 'personne la reçoit', 'personnes la reçoivent')} "
                "d’abord, les autres dix "
                "minutes après : le temps de voir une erreur."
            )
        if campaign.issue.newsletter.sending_hours == Newsletter.SendingHours.OFFICE:
            sentences.append("Elle ne part que du lundi au vendredi, entre 8 h et 19 h.")
        return [
            *sentences,
            "Une pause ou un arrêt valent avant le message suivant. Ce qui est parti est parti.",
        ]


class ScheduleForm(FingerprintForm):
    scheduled_at = DateTimeField(label="Quand", widget=AdminDateTimeInput)

    def clean_scheduled_at(self):
        scheduled_at = self.cleaned_data["scheduled_at"]
        if scheduled_at <= timezone.now():
            raise forms.ValidationError("Ce moment est passé.")
        return scheduled_at


class ScheduleView(ApproveView):
    slug, label, icon = "programmer", "Programmer", "calendar-alt"
    campaign_action, is_primary, is_destructive = CampaignAction.SCHEDULE, False, False
    form_class = ScheduleForm
    success_message = "la lettre partira à l’heure dite."

    def get_initial(self):
        return super().get_initial() | {"scheduled_at": self.object.scheduled_at}


class SendToRemainingView(CampaignActionView):
    """View that skips the delay after the first batch, once staff have checked the e-mail."""

    slug, label, icon = "suite", "Envoyer aux autres maintenant", "mail"
    is_primary = True
    success_message = "tout le monde la reçoit."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.is_in_first_batch

    def perform(self, data):
        return send_to_all_now(campaign=self.object, user=self.request.user)


class CopyForm(forms.Form):
    reader = forms.CharField(
        label="Celui de qui ?",
        max_length=160,
        required=False,
        help_text="Un nom ou une adresse. Vide : celui de la première personne.",
    )


class SendCopyView(TransitionView):
    """View that sends the user an exact copy of one recipient's e-mail."""

    slug, label, icon = "exemplaire", "Recevoir un exemplaire", "view"
    form_class = CopyForm
    success_message = "l’exemplaire est parti à votre adresse."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.state in (Campaign.State.PREPARED, Campaign.State.SCHEDULED)

    def get_consequences(self):
        return [
            f"Le message qu’une personne recevra, octet pour octet, part à {self.request.user.email}.",
            "Ses liens de désinscription ne mènent nulle part : vous ne désabonnez personne.",
        ]

    def perform(self, data):
        words = normalize_for_search(data["reader"]).split()
        rows = self.object.deliveries.filter(state=Delivery.State.QUEUED).order_by("pk")
        for delivery in rows.iterator():
            searchable_text = normalize_for_search(f"{delivery.values.get('nom', '')} {delivery.address}")
            if all(word in searchable_text for word in words):
                send_copy(delivery=delivery, to=self.request.user.email)
                return self.object
        raise BusinessRuleError("Personne de ce nom ne reçoit cette lettre.")


class PauseView(CampaignActionView):
    slug, label, icon = "pause", "Mettre en pause", "time"
    campaign_action, is_primary = CampaignAction.PAUSE, True
    success_message = "plus rien ne part."


class ResumeView(CampaignActionView):
    slug, label, icon = "reprendre", "Reprendre", "resubmit"
    campaign_action, is_primary = CampaignAction.RESUME, True
    success_message = "l’envoi reprend où il en était."


class CancelView(CampaignActionView):
    slug, label, icon = "annuler", "Annuler l’envoi", "cross"
    campaign_action, is_destructive = CampaignAction.CANCEL, True
    success_message = "ce qui n’était pas parti ne partira pas."

    def get_consequences(self):
        return [
            "Ce qui n’est pas parti ne part plus.",
            "Le numéro peut être préparé de nouveau : qui l’a déjà reçu ne le recevra pas deux fois.",
        ]


class ResolveForm(forms.Form):
    resend = forms.TypedChoiceField(
        label="Que faire de ces messages ?",
        choices=[("non", "Les tenir pour reçus"), ("oui", "Les envoyer de nouveau")],
        widget=forms.RadioSelect,
        coerce=lambda value: value == "oui",
        initial="non",
    )


class ResolveView(TransitionView):
    slug, label, icon = "regler", "Régler les messages incertains", "help"
    is_primary = True
    form_class = ResolveForm
    success_message = "c’est réglé."

    @classmethod
    def is_possible(cls, campaign):
        return campaign.state == Campaign.State.SETTLING

    def get_consequences(self):
        number = get_campaign_progress(self.object).counts.get(Delivery.State.UNCERTAIN, 0)
        return [
            f"{format_large_count(number, 'message a', 'messages ont')} "
            "peut-être été reçus, peut-être non : la "
            "conversation s’est coupée, ou le site a été restauré d’une sauvegarde.",
            "Envoyés de nouveau, ils gardent leur identifiant : beaucoup de messageries n’en montrent qu’un.",
        ]

    def perform(self, data):
        resolve_uncertain_deliveries(campaign=self.object, resend=data["resend"], user=self.request.user)
        return self.object


TRANSITIONS = (
    ApproveView,
    ScheduleView,
    SendCopyView,
    SendToRemainingView,
    PauseView,
    ResumeView,
    ResolveView,
    CancelView,
)
