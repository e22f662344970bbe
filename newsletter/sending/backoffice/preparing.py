"""Views that prepare a campaign or send a test e-mail, opened from the editor of an issue."""

from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.urls import path
from django.utils.functional import cached_property
from wagtail import hooks

from cms.core.french import format_large_count
from newsletter.audiences.models import Segment
from newsletter.issues.backoffice import IssueActionView
from newsletter.issues.models import Newsletter
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.models import Campaign
from newsletter.sending.services.past_campaigns import (
    count_issue_recipients,
    get_latest_campaign_per_audience,
)
from newsletter.sending.services.preparing import prepare_campaign
from newsletter.sending.services.preview_emails import send_test_issue

#: A test e-mail is meant for a few colleagues.
MAX_TEST_RECIPIENTS = 10


class IssueSendingView(IssueActionView):
    """Base view for the actions on an issue that require the permission to add a campaign."""

    model = Campaign
    permission_required = "add"


class PrepareCampaignForm(forms.Form):
    segments = forms.ModelMultipleChoiceField(
        label="À qui",
        queryset=Segment.objects.all(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )


class PrepareCampaignView(IssueSendingView):
    """View that prepares a campaign from the published issue. Nothing is sent until it is approved."""

    label, icon = "Préparer l’envoi", "mail"
    form_class = PrepareCampaignForm
    template_name = "backoffice/sending/prepare.html"
    success_message = "l’envoi est prêt à être approuvé."

    @cached_property
    def problems(self):
        """The preflight problems of the latest draft, so that they can be fixed before publication."""
        return run_preflight_checks(self.issue.get_latest_revision_as_object())

    def get_consequences(self):
        warnings = []
        if not self.issue.live:
            warnings.append(
                "Ce numéro n’est pas publié : publiez-le d’abord, car l’e-mail contient un lien vers sa page."
            )
        elif self.issue.has_unpublished_changes:
            warnings.append(
                "Vos dernières modifications ne sont pas publiées : elles ne seraient pas envoyées."
            )
        if not self.issue.newsletter.is_closed and self.issue.get_view_restrictions().exists():
            warnings.append(
                "La page de ce numéro est réservée, mais sa newsletter est ouverte à tous : "
                "n’importe quel abonné pourrait le lire."
            )
        unfinished = (
            Campaign.objects.filter(issue=self.issue).exclude(state__in=Campaign.State.final()).first()
        )
        if unfinished:
            warnings.append(
                f"Un envoi de ce numéro n’est pas terminé : {unfinished.get_state_display().lower()}."
            )
        elif number := count_issue_recipients(self.issue):
            warnings.append(
                f"{format_large_count(number, 'personne a', 'personnes ont')} "
                "déjà reçu ce numéro : il ne sera envoyé qu’aux autres."
            )
        all_clear = (
            [] if self.problems else ["Aucun problème détecté. L’envoi ne commencera qu’après approbation."]
        )
        return warnings or all_clear

    def get_initial(self):
        """Preselect the segments of the newsletter's usual audience."""
        usual = next(iter(get_latest_campaign_per_audience(self.issue.newsletter)), None)
        return {"segments": usual.segments.all()} if usual else {}

    def get_form(self, form_class=None):
        """Add a help text that says who receives the issue if no segment is ticked."""
        form, newsletter = super().get_form(form_class), self.issue.newsletter
        default_audience = (
            newsletter.get_legal_basis_display()
            if newsletter.legal_basis == Newsletter.LegalBasis.CONSENT
            else "Abonnés uniquement"
        )
        default_audience = "Tous les contacts du réseau" if newsletter.is_for_crises else default_audience
        form.fields[
            "segments"
        ].help_text = f"Si aucune case n’est cochée : {default_audience[:1].lower()}{default_audience[1:]}."
        return form

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"problems": self.problems}

    def perform(self, data):
        return prepare_campaign(issue=self.issue, segments=data["segments"], user=self.request.user)

    def get_detail_url(self, record):
        return record.get_backoffice_url()


class SendTestEmailForm(forms.Form):
    to = forms.CharField(
        label="À qui",
        max_length=1000,
        help_text="Adresses e-mail séparées par des virgules.",
    )

    def clean_to(self):
        addresses = self.cleaned_data["to"].replace(";", ",").replace(",", " ").split()
        for address in addresses:
            try:
                validate_email(address)
            except ValidationError:
                raise ValidationError(f"« {address} » n’est pas une adresse e-mail.") from None
        if len(addresses) > MAX_TEST_RECIPIENTS:
            raise ValidationError(f"Un test peut être envoyé à {MAX_TEST_RECIPIENTS} personnes au plus.")
        return list(dict.fromkeys(addresses))


class SendTestEmailView(IssueSendingView):
    label, icon = "Envoyer un test", "view"
    form_class = SendTestEmailForm
    success_message = "l’e-mail de test est en cours d’envoi."
    consequences = (
        "Le dernier brouillon sera envoyé. L’objet commence par « [Test] » et les liens de désinscription "
        "sont désactivés.",
    )

    def get_initial(self):
        return {"to": self.request.user.email}

    def perform(self, data):
        issue = self.issue.get_latest_revision_as_object()
        send_test_issue(issue=issue, user=self.request.user, to=data["to"])
        return self.issue


@hooks.register("register_admin_urls")
def register_urls():
    return [
        path("lettres/<int:pk>/envoi/", PrepareCampaignView.as_view(), name="issue_prepare_campaign"),
        path("lettres/<int:pk>/essai/", SendTestEmailView.as_view(), name="issue_send_test"),
    ]
