"""Back-office views for the yearly confirmation: the campaigns, their progress, and each answer."""

from collections import Counter
from decimal import ROUND_DOWN
from typing import Any

import django_filters
from django import forms
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, NumberColumn

from association.membership.backoffice.filters import college_filter
from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.confirmations.services import confirmations as services
from association.membership.models import College, Confirmation, ConfirmationCampaign
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, Tone, link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import SUMMARY_TAB, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count, format_percent
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.requests.models import Status


class OpenCampaignForm(forms.Form):
    year = forms.IntegerField(label="Année", min_value=2000, max_value=2100, initial=lambda: today().year)
    deadline = DatePickerField(
        "Date limite de réponse",
        help_text="Date incluse. Les liens de réponse expirent ensuite.",
    )


class OpenCampaignView(ActionView):
    model = ConfirmationCampaign
    label = "Ouvrir la confirmation annuelle"
    permission_required = "add"
    form_class = OpenCampaignForm
    template_name = "association/membership/backoffice/dues_action.html"
    reject_stale_preview = True
    success_message = "la confirmation est ouverte."

    @cached_property
    def addresses(self) -> dict[Organisation, str]:
        """The address of each member, or "". Those that have none come first."""
        members = list(services.get_member_organisations())
        recipients = get_organisation_recipients(member.pk for member in members)
        members.sort(key=lambda member: member.pk in recipients)
        return {
            member: recipients[member.pk].address if member.pk in recipients else "" for member in members
        }

    def get_context_data(self, **kwargs):
        rows = [
            [str(member), address or "sans adresse : ne recevra rien"]
            for member, address in self.addresses.items()
        ]
        return super().get_context_data(**kwargs) | {"headings": ("Adhérent", "Destinataire"), "rows": rows}

    def get_consequences(self):
        number = len([address for address in self.addresses.values() if address])
        return [
            (
                f"{format_count(len(self.addresses), 'adhérent')} à interroger. "
                f"{format_count(number, 'e-mail')} à envoyer, avec un lien personnel utilisable sans compte."
            ),
            "Chaque adhérent confirme ses informations ou propose des corrections, que vous validez.",
            "Sans réponse, une relance est envoyée deux semaines, puis trois jours avant la date limite.",
        ]

    def perform(self, data):
        return services.open_campaign(user=self.request.user, **data)


def get_answers() -> QuerySet[Confirmation]:
    """Return the confirmations with their progress and college, except those that are no longer expected."""
    confirmations: Any = get_kind(Confirmation).get_requests().exclude(request_status=Status.WITHDRAWN)
    return confirmations.with_college()


class CampaignInspectView(RecordInspectView):
    def get_summary(self):
        is_running = ConfirmationCampaign.objects.running().contains(self.object)
        state = "Ouverte" if is_running else "Close"
        return f"{state}, jusqu’au {self.object.due_on:%d/%m/%Y}"

    def get_sections(self):
        return [
            self.progress_section(),
            RequestsSection(get_kind(Confirmation), self.object, self.request.user, tab=SUMMARY_TAB),
            self.build_fields_section("Campagne", ["year", "opened_at", "opened_by"]),
        ]

    def progress_section(self) -> TableSection:
        """Return the table of answer counts by college, in which each college links to its answers."""
        answers: Any = get_answers().filter(campaign=self.object)
        counts: dict[int | None, Counter[str]] = {}
        colleges = {}
        for college, name, status in answers.order_by("pk").values_list(
            "college_id", "college_name", "progress"
        ):
            counts.setdefault(college, Counter())[status] += 1
            colleges[college] = name or "Sans collège"
        order = {pk: rank for rank, pk in enumerate(College.objects.values_list("pk", flat=True))}
        rows = [
            [
                format_answers_link(self.object, college, colleges[college]),
                *get_progress_cells(counts[college]),
            ]
            for college in sorted(colleges, key=lambda pk: order.get(pk, len(order)))
        ]
        total: Counter[str] = sum(counts.values(), Counter())
        if rows:
            rows.append([format_answers_link(self.object, None, "Total"), *get_progress_cells(total)])
        headings = ["Collège", "Interrogés", *ConfirmationProgress.labels, "Ont répondu"]
        return TableSection("Avancement", headings, rows, "Aucun adhérent.", tab=SUMMARY_TAB)


def get_progress_cells(counts: Counter[str]) -> list[int | str]:
    """Return the counts of a row and its response rate, rounded down so that 100 % means everyone."""
    asked = counts.total()
    answered = asked - counts[ConfirmationProgress.SILENT]
    rate = format_percent(answered, asked, decimals=0, rounding=ROUND_DOWN)
    return [asked, *(counts[status] for status in ConfirmationProgress), rate]


def format_answers_link(campaign: ConfirmationCampaign, college: int | None, label: str) -> str:
    query = {"campaign": campaign.pk}
    if college:
        query["college"] = college
    return format_html('<a href="{}">{}</a>', reverse("confirmation:index", query=query), label)


class CampaignViewSet(RecordViewSet):
    model = ConfirmationCampaign
    icon = "circle-check"
    edit_enabled = False
    add_label = "Ouvrir la confirmation annuelle"
    add_view_class = OpenCampaignView
    inspect_view_class = CampaignInspectView
    ordering = ("-year",)
    form_fields = []
    list_display = [
        "__str__",
        AbsoluteDateColumn("opened_at", label="Ouverte le", sort_key="opened_at", classname="bo-wide"),
        AbsoluteDateColumn("due_on", label="Jusqu’au", sort_key="due_on"),
        NumberColumn("asked_count", label="Interrogés"),
        NumberColumn("answered_count", label="Ont répondu"),
        NumberColumn("review_count", label="À examiner"),
    ]
    export = [
        ("Année", "year"),
        ("Ouverte le", "opened_at"),
        ("Échéance", "due_on"),
        ("Close le", "closed_on"),
        ("Interrogés", "asked_count"),
        ("Ont répondu", "answered_count"),
        ("À examiner", "review_count"),
    ]

    def get_queryset(self, request):
        return get_kind(Confirmation).add_counts(ConfirmationCampaign.objects.with_review_count())


class SettleRemarksForm(forms.Form):
    settlement = forms.CharField(
        label="Suite donnée", max_length=1000, widget=forms.Textarea(attrs={"rows": 3})
    )


class SettleRemarksView(TransitionView):
    slug = "traiter"
    label = "Traiter les changements de personnes"
    icon = "check"
    service = staticmethod(services.settle)
    guard = staticmethod(services.check_to_settle)
    service_argument = "confirmation"
    permission_required = "settle"
    form_class = SettleRemarksForm
    is_primary = True
    success_message = "la suite donnée est enregistrée."

    def get_consequences(self):
        return [
            f"L’adhérent écrit : « {self.object.remarks} »",
            (
                "Effectuez d’abord le changement (désignation, "
                "remplacement, fin de mandat), puis indiquez la "
                "suite donnée."
            ),
            "Aucun e-mail n’est envoyé : répondez à l’adhérent.",
        ]


class ConfirmationInspectView(RecordInspectView):
    def get_header_title(self):
        return str(self.object.organisation)

    def get_summary(self):
        return f"{self.object.campaign} · {format_progress(self.object)}"

    def get_sections(self):
        return [
            self.build_fields_section(
                "Demande", ["organisation", "campaign", "recipient", "address", "asked_on", "sent_at"]
            ),
            self.build_fields_section(
                "Réponse",
                [
                    ("Date de réponse", "answered_at"),
                    "noted_by",
                    ("Réponse", format_progress),
                    ("Corrections", format_proposal_link),
                    "remarks",
                    "settlement",
                    "settled_by",
                    "settled_at",
                ],
            ),
        ]


def format_progress(confirmation: Confirmation) -> str:
    return ConfirmationProgress(confirmation.progress).label


def get_progress_tone(confirmation: Confirmation) -> Tone:
    tones = {ConfirmationProgress.SILENT: Tone.INFO, ConfirmationProgress.TO_REVIEW: Tone.WARNING}
    return tones.get(confirmation.progress, Tone.SUCCESS)


def format_proposal_link(confirmation: Confirmation) -> str:
    proposal = confirmation.proposal
    if proposal:
        return link_to_record(proposal, f"Voir et décider ({proposal.get_state_display().lower()})")
    return ""


class ConfirmationFilterSet(WagtailFilterSet):
    campaign = RelatedRecordsFilter(
        label="Campagne", queryset=lambda request: ConfirmationCampaign.objects.all()
    )
    progress = django_filters.MultipleChoiceFilter(
        label="Réponse", choices=ConfirmationProgress, widget=CHECKBOXES
    )
    college = college_filter()

    class Meta:
        model = Confirmation
        fields: list[str] = []


class ConfirmationViewSet(RecordViewSet):
    """The viewset where staff read members' answers and mark their remarks as processed."""

    model = Confirmation
    icon = "form"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = ConfirmationInspectView
    filterset_class = ConfirmationFilterSet
    search_fields = ("organisation__search_text",)
    ordering = ("-campaign__year", "organisation__search_text", "pk")
    transitions = (SettleRemarksView,)
    form_fields = []
    list_display = [
        "organisation",
        Column("campaign", label="Année", accessor="campaign.year", sort_key="campaign__year"),
        Column("college_name", label="Collège", classname="bo-wide"),
        AbsoluteDateColumn("asked_on", label="Demandée le", sort_key="asked_on", classname="bo-wide"),
        AbsoluteDateColumn("answered_at", label="Date de réponse", sort_key="answered_at"),
        StatusColumn(
            "progress_label",
            label="Réponse",
            accessor=format_progress,
            sort_key="progress",
            tone=get_progress_tone,
        ),
    ]
    export = [
        ("Référence", "organisation.reference"),
        ("Adhérent", "organisation.display_name"),
        ("Année", "campaign.year"),
        ("Collège", "college_name"),
        ("Demandée le", "asked_on"),
        ("Dernier e-mail", "sent_on"),
        ("Date de réponse", "answered_at"),
        ("Réponse", format_progress),
        ("Changements de personnes", "remarks"),
        ("Suite donnée", "settlement"),
    ]

    def get_queryset(self, request):
        return get_answers().select_related("proposal", "recipient")


confirmation_campaign_viewset = CampaignViewSet()
confirmation_viewset = ConfirmationViewSet()
