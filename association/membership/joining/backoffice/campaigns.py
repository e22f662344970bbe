"""The « Campagnes de signature » back-office views: recipients, sending, and progress by college."""

from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList

from association.membership.joining.rules.campaigns import CampaignState, count_signatures_by_college
from association.membership.joining.services import campaigns as services
from association.membership.models import FoundingText, SignatureCampaign
from cms.backoffice.changes import hash_editable_state
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, tone_by
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_percent, french_date
from cms.mail.counts import describe_email_count, describe_planned_emails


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
        if running := others.exclude(state=CampaignState.CLOSED).first():
            raise ValidationError(
                format_html(
                    'Cette version a déjà sa campagne. <a href="{}">Ouvrez sa fiche</a> pour la poursuivre.',
                    running.get_backoffice_url(),
                )
            )
        return text

    def clean(self):
        data = super().clean()
        drafts = SignatureCampaign.objects.filter(state=CampaignState.DRAFT)
        if self.instance.pk and not drafts.filter(pk=self.instance.pk).exists():
            raise ValidationError("Cette campagne n’est plus modifiable : ses e-mails ont été envoyés.")
        if data.get("deadline") and data["deadline"] <= today():
            self.add_error("deadline", "Choisissez un jour à venir.")
        return data


class SignatureCampaignTransitionView(TransitionView):
    service_argument = "campaign"
    required_state = CampaignState.OPEN

    @classmethod
    def guard(cls, campaign):
        services.check_state(campaign, cls.required_state)


class CampaignMailingView(SignatureCampaignTransitionView):
    """The base view for an action that sends e-mails and reports how many."""

    is_primary = True
    success_prefix = ""

    def perform(self, data):
        sent = self.service(campaign=self.object, user=self.request.user)
        self.success_message = f"{self.success_prefix}{describe_email_count(sent).lower()}."
        self.success_counts_emails = True
        return self.object


class OpenCampaignView(CampaignMailingView):
    slug = "ouvrir"
    label = "Envoyer les e-mails"
    icon = "mail"
    service = staticmethod(services.open_campaign)
    required_state = CampaignState.DRAFT
    success_prefix = "la campagne est ouverte, "
    reject_stale_preview = True

    @cached_property
    def unsigned(self):
        return [line for line in services.get_campaign_members(self.object) if not line.signed]

    def get_context_data(self, **kwargs):
        """Add the campaign's data and recipients as `rows`, so that the stale-preview check covers them.

        Staff read them on the detail page rather than on this one.
        """
        addresses = [line.recipient.address for line in self.unsigned if line.recipient]
        return super().get_context_data(**kwargs) | {"rows": [hash_editable_state(self.object), *addresses]}

    def get_consequences(self):
        rows = self.unsigned
        sent = sum(1 for line in rows if line.recipient is not None)
        sentences = [
            (
                f"{describe_planned_emails(sent)}, avec un lien de signature personnel. La liste des "
                "destinataires est sur la fiche."
            ),
            "Leurs correspondants reçoivent une copie, sans le lien.",
            "Tous restent membres. Les signatures déjà données restent valables.",
            "La campagne ne se modifie plus ensuite.",
        ]
        if len(rows) > sent:
            sentences.append(f"Sans adresse e-mail, à prévenir par courrier : {len(rows) - sent}.")
        return sentences


class RemindUnsignedMembersView(CampaignMailingView):
    slug = "relancer"
    label = "Relancer"
    icon = "resubmit"
    service = staticmethod(services.remind)
    consequences = [
        ("Un rappel est envoyé aux membres qui n’ont pas signé, et un premier e-mail aux nouveaux membres."),
        "Un membre est relancé au plus une fois tous les trois jours.",
    ]


class CloseCampaignView(SignatureCampaignTransitionView):
    slug = "clore"
    label = "Clôturer"
    icon = "cross"
    service = staticmethod(services.close_campaign)
    is_destructive = True
    success_message = "la campagne est close."
    consequences = [
        "Les liens de signature de cette campagne sont désactivés. Les signatures sont conservées.",
        "Vous pourrez toujours enregistrer une signature sur papier depuis l’adhésion.",
    ]


class CampaignInspectView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.get_state_display()} · à signer avant le {french_date(self.object.deadline)}"

    @cached_property
    def lines(self):
        return services.get_campaign_members(self.object)

    def get_notices(self):
        notices = []
        if self.object.state == CampaignState.DRAFT and not self.object.text.document_id:
            notices.append(
                Notice("Ce texte n’a pas de document publié : ajoutez-le avant d’envoyer les e-mails.")
            )
        if self.object.state == CampaignState.OPEN and self.object.deadline < today():
            notices.append(Notice("La date limite est passée : envoyez une relance ou clôturez la campagne."))
        without_email = sum(1 for line in self.lines if line.recipient is None and not line.signed)
        if without_email and self.object.state != CampaignState.CLOSED:
            notices.append(Notice(f"Sans adresse e-mail : {without_email}. Prévenez-les par courrier."))
        return notices

    def get_sections(self):
        return [
            self.build_fields_section(
                "Campagne", ["text", "deadline", "message", "state", "created_at", "opened_at", "closed_at"]
            ),
            self.progress_section(),
            self.missing_section(),
        ]

    def progress_section(self) -> TableSection:
        progress = count_signatures_by_college((line.college, line.signed) for line in self.lines)
        rows = [*progress.colleges, progress.overall]
        return TableSection(
            "Avancement",
            ["Collège", "Ont signé", "Membres", "Taux"],
            [[row.college, row.signed, row.total, format_percent(row.percent)] for row in rows],
            "Aucun membre.",
            tab=SUMMARY_TAB,
        )

    def missing_section(self) -> TableSection:
        missing = [line for line in self.lines if not line.signed]
        rows = []
        for line in missing:
            name = line.recipient.name if line.recipient else "aucun destinataire"
            email = line.recipient.address if line.recipient else ""
            rows.append(
                [link_to_record(line.membership), line.college, name, email, format_email_status(line)]
            )
        draft = self.object.state == CampaignState.DRAFT
        heading = "Destinataires" if draft else "Signatures manquantes"
        headings = ["Adhérent", "Collège", "Destinataire", "Adresse", "Envoi"]
        return TableSection(heading, headings, rows, "Tous les membres ont signé.")


def format_email_status(line):
    if line.recipient is None:
        return "par courrier"
    if line.link is None:
        return "à envoyer"
    plural = "s" if line.link.email_count > 1 else ""
    return f"{line.link.email_count} e-mail{plural}, dernier envoi le {line.written_on:%d/%m/%Y}"


class CampaignViewSet(RecordViewSet):
    model = SignatureCampaign
    icon = "edit"
    add_label = "Préparer une campagne"
    inspect_view_class = CampaignInspectView
    select_related = ("text__document",)
    ordering = ("-created_at", "-pk")
    transitions = (OpenCampaignView, RemindUnsignedMembersView, CloseCampaignView)
    edit_handler = ObjectList(
        [FieldPanel("text"), FieldPanel("deadline"), FieldPanel("message")], base_form_class=CampaignForm
    )
    list_display = [
        "__str__",
        AbsoluteDateColumn("deadline", label="À signer avant le", sort_key="deadline"),
        AbsoluteDateColumn("opened_at", label="Ouverte le", sort_key="opened_at"),
        StatusColumn(
            "get_state_display",
            label="Statut",
            sort_key="state",
            tone=tone_by("state", info=[CampaignState.OPEN]),
        ),
    ]
    export = [
        ("Texte", "text"),
        ("À signer avant le", "deadline"),
        ("Statut", "get_state_display"),
        ("Ouverte le", "opened_at"),
        ("Close le", "closed_at"),
    ]

    def can_edit(self, campaign: SignatureCampaign) -> bool:
        return campaign.state == CampaignState.DRAFT


signature_campaign_viewset = CampaignViewSet()
