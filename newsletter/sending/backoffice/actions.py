"""Back-office views for the actions on a campaign, each with a confirmation page."""

from django import forms
from django.db.models import Count
from django.utils import timezone
from wagtail.admin.widgets import AdminDateTimeInput

from association.records.names import normalize_for_search
from cms.backoffice.fields import DateTimeField
from cms.backoffice.transitions import TransitionView
from cms.core.errors import BusinessRuleError
from cms.imports.summaries import format_count_with_noun
from newsletter.audiences.services.recipients import PEOPLE, describe_kinds
from newsletter.letters.models import Letter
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
    """Base view that applies the action named by `what` to a campaign."""

    what = None

    @classmethod
    def possible(cls, campaign):
        return is_action_allowed(campaign.state, cls.what)

    def perform(self, data):
        return apply_campaign_action(campaign=self.object, what=self.what, user=self.request.user, **data)


class FingerprintForm(forms.Form):
    seen = forms.CharField(widget=forms.HiddenInput)


class ApproveView(CampaignActionView):
    """View that approves a campaign, unless its content or recipients differ from those displayed."""

    slug, label, icon = "envoyer", "Envoyer maintenant", "mail"
    permission_required = "approve"
    what, main, serious = CampaignAction.APPROVE, True, True
    form_class = FingerprintForm
    done_message = "l’envoi est lancé."

    def get_initial(self):
        return {"seen": self.object.fingerprint}

    def consequences(self):
        campaign = self.object
        counts = get_campaign_progress(campaign).counts
        number = counts.get(Delivery.State.QUEUED, 0)
        queued = campaign.deliveries.filter(state=Delivery.State.QUEUED).order_by()
        by_kind = queued.values_list("contact__kind").annotate(Count("pk"))
        sentences = [OUTDATED_WARNING] if campaign.is_outdated else []
        sentences += [
            f"{format_count_with_noun(number, 'personne recevra', 'personnes recevront')} "
            f"« {campaign.subject} ».",
            describe_kinds({kind or PEOPLE: count for kind, count in by_kind}),
            format_count_with_noun(
                counts.get(Delivery.State.EXCLUDED, 0), "personne est exclue", "personnes sont exclues"
            )
            + " : les motifs figurent sur la fiche de l’envoi.",
        ]
        if previous_count := count_previous_recipients(campaign):
            sentences.append(
                "Le numéro précédent a été envoyé à "
                f"{format_count_with_noun(previous_count, 'personne', 'personnes')}."
            )
        if first := campaign.deliveries.filter(first=True).count():
            sentences.append(
                f"{format_count_with_noun(first, 'personne la recevra', 'personnes la recevront')} "
                "d’abord, les autres dix "
                "minutes après, pour vous laisser le temps de repérer une erreur."
            )
        if campaign.issue.letter.hours == Letter.Hours.OFFICE:
            sentences.append("L’envoi n’a lieu que du lundi au vendredi, entre 8 h et 19 h.")
        return [
            *sentences,
            "Vous pourrez mettre l’envoi en pause ou l’annuler. Les e-mails déjà envoyés ne peuvent pas "
            "être rappelés.",
        ]


class ScheduleForm(FingerprintForm):
    leaves_at = DateTimeField(label="Date d’envoi", widget=AdminDateTimeInput)

    def clean_leaves_at(self):
        leaves_at = self.cleaned_data["leaves_at"]
        if leaves_at <= timezone.now():
            raise forms.ValidationError("Choisissez une date et une heure à venir.")
        return leaves_at


class ScheduleView(ApproveView):
    slug, label, icon = "programmer", "Programmer", "calendar-alt"
    what, main, serious = CampaignAction.SCHEDULE, False, False
    form_class = ScheduleForm
    done_message = "l’envoi est programmé."

    def get_initial(self):
        return super().get_initial() | {"leaves_at": self.object.leaves_at}


class SendToRemainingView(CampaignActionView):
    """View that skips the delay after the first batch, once staff have checked the e-mail."""

    slug, label, icon = "suite", "Envoyer aux autres maintenant", "mail"
    main = True
    done_message = "l’envoi aux autres destinataires est lancé."

    @classmethod
    def possible(cls, campaign):
        return campaign.is_in_first_batch

    def perform(self, data):
        return send_to_all_now(campaign=self.object, user=self.request.user)


class CopyForm(forms.Form):
    reader = forms.CharField(
        label="Destinataire",
        max_length=160,
        required=False,
        help_text="Nom ou adresse e-mail. Par défaut : le premier destinataire.",
    )


class SendCopyView(TransitionView):
    """View that sends the user an exact copy of one recipient's e-mail."""

    slug, label, icon = "exemplaire", "Recevoir un exemplaire", "view"
    form_class = CopyForm
    done_message = "l’exemplaire a été envoyé à votre adresse."

    @classmethod
    def possible(cls, campaign):
        return campaign.state in (Campaign.State.PREPARED, Campaign.State.SCHEDULED)

    def consequences(self):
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


class PauseView(CampaignActionView):
    slug, label, icon = "pause", "Mettre en pause", "time"
    what, main = CampaignAction.PAUSE, True
    done_message = "plus rien ne part."


class ResumeView(CampaignActionView):
    slug, label, icon = "reprendre", "Reprendre", "resubmit"
    what, main = CampaignAction.RESUME, True
    done_message = "l’envoi a repris."


class CancelView(CampaignActionView):
    slug, label, icon = "annuler", "Annuler l’envoi", "cross"
    what, serious = CampaignAction.CANCEL, True
    done_message = "l’envoi est annulé."

    def consequences(self):
        return [
            "Les e-mails en attente ne seront pas envoyés.",
            "Le numéro peut être préparé de nouveau : les personnes qui l’ont déjà reçu ne le recevront "
            "pas deux fois.",
        ]


class ResolveForm(forms.Form):
    again = forms.TypedChoiceField(
        label="Que faire de ces e-mails ?",
        choices=[("non", "Les marquer comme délivrés"), ("oui", "Les renvoyer")],
        widget=forms.RadioSelect,
        coerce=lambda value: value == "oui",
        initial="non",
    )


class ResolveView(TransitionView):
    slug, label, icon = "regler", "Traiter les e-mails à vérifier", "help"
    main = True
    form_class = ResolveForm
    done_message = "les e-mails à vérifier sont traités."

    @classmethod
    def possible(cls, campaign):
        return campaign.state == Campaign.State.SETTLING

    def consequences(self):
        number = get_campaign_progress(self.object).counts.get(Delivery.State.UNCERTAIN, 0)
        return [
            f"{format_count_with_noun(number, 'e-mail est', 'e-mails sont')} "
            "sans confirmation d’envoi : la connexion a été interrompue, ou le site a été restauré à "
            "partir d’une sauvegarde.",
            "Si vous renvoyez un e-mail déjà reçu, beaucoup de messageries ne l’afficheront qu’une fois.",
        ]

    def perform(self, data):
        resolve_uncertain_deliveries(campaign=self.object, again=data["again"], user=self.request.user)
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
