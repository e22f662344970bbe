"""The « Campagnes de signature » back-office views: recipients, sending, and progress by college."""

from collections import Counter
from decimal import ROUND_DOWN

from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList

from association.membership.joining.services import campaigns as services
from association.membership.joining.services.signing import get_signing_recipients
from association.membership.models import FoundingText, Membership, SignatureCampaign, SigningLink
from cms.backoffice.changes import hash_editable_state
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, Tone, link_to_record
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_percent, french_date
from cms.mail.counts import describe_planned_emails
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind


class CampaignForm(WagtailAdminModelForm):
    """The form for a draft campaign. An opened campaign cannot be edited, since its e-mails are sent."""

    def __init__(self, *args, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        self.fields["text"].help_text = format_html(
            "Seuls les membres qui n’ont pas signé cette version sont sollicités. Pour faire signer tout le "
            'monde, <a href="{}">ajoutez d’abord la nouvelle version</a>.',
            reverse("foundingtext:add"),
        )

    def clean_text(self) -> FoundingText:
        text = self.cleaned_data["text"]
        if refusal := get_refusal(services.check_not_superseded, text):
            raise ValidationError(refusal)
        others = text.campaigns.exclude(pk=self.instance.pk)
        if running := others.filter(closed_on=None).first():
            raise ValidationError(
                format_html(
                    'Cette version a déjà sa campagne. <a href="{}">Ouvrez sa fiche</a> pour la poursuivre.',
                    running.get_backoffice_url(),
                )
            )
        return text

    def clean(self):
        data = super().clean()
        drafts = SignatureCampaign.objects.filter(opened_at=None, closed_on=None)
        if self.instance.pk and not drafts.filter(pk=self.instance.pk).exists():
            raise ValidationError("Cette campagne n’est plus modifiable : ses e-mails ont été envoyés.")
        if data.get("due_on") and data["due_on"] <= today():
            self.add_error("due_on", "Choisissez un jour à venir.")
        return data


def get_planned_addresses(campaign: SignatureCampaign) -> dict[Membership, str]:
    """Return the address, or "", of each member that a draft campaign would ask."""
    keys = get_kind(SigningLink).get_audience(campaign)["membership"]
    members = Membership.objects.filter(pk__in=keys).select_related("organisation")
    members = members.order_by("organisation__search_text", "pk")
    recipients = get_signing_recipients(member.organisation for member in members)
    addresses = {key: recipient.address for key, recipient in recipients.items()}
    return {member: addresses.get(member.organisation_id, "") for member in members}


class OpenCampaignView(TransitionView):
    slug = "ouvrir"
    label = "Envoyer les e-mails"
    icon = "mail"
    service = staticmethod(services.open_campaign)
    guard = staticmethod(services.check_is_draft)
    service_argument = "campaign"
    is_primary = True
    success_message = "la campagne est ouverte."
    reject_stale_preview = True

    @cached_property
    def addresses(self) -> list[str]:
        return list(get_planned_addresses(self.object).values())

    def get_context_data(self, **kwargs):
        """Add the campaign's data and recipients as `rows`, so that the stale-preview check covers them.

        Staff read them on the detail page rather than on this one.
        """
        rows = [hash_editable_state(self.object), *self.addresses]
        return super().get_context_data(**kwargs) | {"rows": rows}

    def get_consequences(self):
        without_address = self.addresses.count("")
        sent = len(self.addresses) - without_address
        sentences = [
            (
                f"{describe_planned_emails(sent)}, avec un lien de signature personnel. La liste des "
                "destinataires est sur la fiche."
            ),
            "Leurs correspondants reçoivent une copie, sans le lien.",
            "Tous restent membres. Les signatures déjà données restent valables.",
            "Sans signature, une relance part une semaine avant la date limite, puis une semaine après.",
            "Ensuite, seule la date limite peut changer.",
        ]
        if without_address:
            sentences.append(f"Sans adresse e-mail, à prévenir par courrier : {without_address}.")
        return sentences


class CampaignInspectView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.status} · à signer avant le {french_date(self.object.due_on)}"

    def get_notices(self):
        if self.object.is_draft and not self.object.text.document_id:
            return [Notice("Ce texte n’a pas de document publié : ajoutez-le avant d’envoyer les e-mails.")]
        return []

    def get_sections(self):
        return [
            self.build_fields_section("Campagne", ["text", "message", "created_at", "opened_at"]),
            self.progress_section(),
            self.recipients_section(),
        ]

    def progress_section(self) -> TableSection:
        """Count today's members, with those that had signed before the campaign. 100 % means all of them."""
        members = Membership.objects.active().with_college().order_by("college_order")
        signers = members.filter(signatures__text=self.object.text_id)
        totals = Counter(name or "Sans collège" for name in members.values_list("college_name", flat=True))
        signed = Counter(name or "Sans collège" for name in signers.values_list("college_name", flat=True))
        counts = [(name, signed[name], total) for name, total in totals.items()]
        counts.append(("Ensemble", signed.total(), totals.total()))
        rows = [
            [name, part, total, format_percent(part, total, decimals=0, rounding=ROUND_DOWN)]
            for name, part, total in counts
        ]
        headings = ["Collège", "Ont signé", "Membres", "Taux"]
        return TableSection("Avancement", headings, rows, "Aucun membre.", tab=SUMMARY_TAB)

    def recipients_section(self) -> RequestsSection | TableSection:
        if not self.object.is_draft:
            return RequestsSection(get_kind(SigningLink), self.object, self.request.user, tab=SUMMARY_TAB)
        rows = [
            [link_to_record(member), address or "sans adresse : à prévenir par courrier"]
            for member, address in get_planned_addresses(self.object).items()
        ]
        headings = ["Adhérent", "Adresse"]
        return TableSection("Destinataires", headings, rows, "Tous les membres ont signé.", tab=SUMMARY_TAB)


def get_campaign_tone(campaign: SignatureCampaign) -> Tone:
    return Tone.INFO if campaign.opened_at and not campaign.closed_on else Tone.NEUTRAL


class CampaignViewSet(RecordViewSet):
    model = SignatureCampaign
    icon = "edit"
    add_label = "Préparer une campagne"
    inspect_view_class = CampaignInspectView
    select_related = ("text__document",)
    ordering = ("-created_at", "-pk")
    transitions = (OpenCampaignView,)
    edit_handler = ObjectList(
        [FieldPanel("text"), FieldPanel("due_on"), FieldPanel("message")], base_form_class=CampaignForm
    )
    list_display = [
        "__str__",
        AbsoluteDateColumn("due_on", label="À signer avant le", sort_key="due_on"),
        AbsoluteDateColumn("opened_at", label="Ouverte le", sort_key="opened_at"),
        StatusColumn("status", label="Statut", tone=get_campaign_tone),
    ]
    export = [
        ("Texte", "text"),
        ("À signer avant le", "due_on"),
        ("Statut", "status"),
        ("Ouverte le", "opened_at"),
        ("Close le", "closed_on"),
    ]

    def can_edit(self, campaign: SignatureCampaign) -> bool:
        return campaign.is_draft


signature_campaign_viewset = CampaignViewSet()
