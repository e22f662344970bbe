"""Back-office list of campaigns (« Envois ») and their delivery report."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property

from django.db.models import Case, Count, QuerySet, When
from django.shortcuts import get_object_or_404, render
from django.urls import path, reverse
from django.utils import timezone
from django.utils.html import format_html_join
from django.utils.safestring import mark_safe
from django.views.generic import View
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.meetings.schedule import format_long_date
from association.people.models import User
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by
from cms.backoffice.mail.viewsets import EmailPreviewSection
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count, format_thousands, french_date, french_time
from cms.documents import exports
from cms.mail.preview import make_preview_response
from cms.mail.refusals import describe_outage
from newsletter.issues.backoffice import get_issue_edit_url
from newsletter.issues.email import EmailContent, personalize_with_sample
from newsletter.issues.models import Newsletter
from newsletter.sending.backoffice.actions import CAMPAIGN_ACTION_VIEWS
from newsletter.sending.models import Bounce, Campaign, Delivery
from newsletter.sending.rules import describe_publication, get_next_office_time, is_office_time
from newsletter.sending.services.progress import CampaignProgress, get_campaign_progress

MAX_LISTED_DELIVERIES = 50
CONFIDENTIAL_MESSAGE = (
    "Une liste de cet envoi porte sur des données que vos rôles ne permettent pas de lire : ses "
    "destinataires et leur nombre ne sont pas affichés."
)


@dataclass
class ProgressSection:
    """Section of the detail page that shows progress, refreshed every few seconds during sending."""

    campaign: Campaign
    progress: CampaignProgress
    heading: str = "Avancement"
    template_name = "newsletter/sending/backoffice/progress.html"


def get_campaign_notices(campaign: Campaign, user: User) -> list[Notice]:
    """Return the message that says why a campaign is waiting, if it is."""
    if campaign.pause_reason:
        message = "L’envoi a été suspendu automatiquement : vérifiez les erreurs avant de le reprendre."
        # Once e-mails have left, the reason counts them.
        is_reason_shown = not campaign.released_at or campaign.is_readable_by(user)
        return [Notice(f"{campaign.pause_reason} {message}" if is_reason_shown else message)]
    if campaign.state == Campaign.State.SENDING and (outage := describe_outage()):
        return [Notice(outage)]
    if campaign.is_in_first_batch:
        remaining_start_at = campaign.remaining_start_at
        when = (
            f"les autres à {french_time(remaining_start_at)}"
            if remaining_start_at
            else "les autres dix minutes après"
        )
        return [Notice(f"Quelques destinataires reçoivent la newsletter en premier, {when}.", "info")]
    if campaign.state == Campaign.State.SCHEDULED:
        message = (
            f"L’envoi est programmé le {french_date(campaign.scheduled_at, 'j F Y à H:i')}. La dernière "
            "version enregistrée partira alors aux destinataires du moment. "
        )
        return [Notice(message + describe_publication(is_public=campaign.is_public), "info")]
    now = timezone.localtime()
    follows_office_hours = (
        campaign.state == Campaign.State.SENDING
        and campaign.issue.newsletter.sending_hours == Newsletter.SendingHours.OFFICE
    )
    if follows_office_hours and not is_office_time(now):
        opens = get_next_office_time(now)
        return [Notice(f"L’envoi reprendra {format_long_date(opens)}, à {french_time(opens)}.", "info")]
    return []


class CampaignInspectView(RecordInspectView):
    @cached_property
    def is_readable(self) -> bool:
        return self.object.is_readable_by(self.request.user)

    def get_summary(self):
        return self.object.get_state_display()

    def get_notices(self):
        notices = get_campaign_notices(self.object, self.request.user)
        return notices if self.is_readable else [*notices, Notice(CONFIDENTIAL_MESSAGE, "info")]

    @property
    def header_buttons(self):
        return [HeaderButton("Ouvrir le numéro", url=get_issue_edit_url(self.object.issue), icon_name="edit")]

    def get_sections(self):
        campaign = self.object
        summary = self.build_fields_section(
            "Envoi", ["issue", ("Cible", "audience"), "subject", "preheader", "approved_by", "approved_at"]
        )
        preview = EmailPreviewSection(reverse("campaign:preview", args=[campaign.pk]))
        if not self.is_readable:
            return [summary, preview]
        current_progress = get_campaign_progress(self.object)
        rows = [
            (state.label, format_thousands(current_progress.counts[state]))
            for state in Delivery.State
            if current_progress.counts.get(state)
        ]
        progress_sections = (
            [ProgressSection(campaign, current_progress)] if campaign.approved_at and rows else []
        )
        return [
            *progress_sections,
            summary,
            FieldsSection("Destinataires", rows or [("Liste", "Établie au départ de l’envoi")]),
            preview,
            *self.get_delivery_sections(Delivery.State.UNCERTAIN, "À vérifier", "reply"),
            *self.get_delivery_sections(Delivery.State.REJECTED, "Refusés par les serveurs", "reply"),
            *self.get_bounce_sections(),
            *self.get_exclusion_sections(),
        ]

    def get_delivery_sections(self, state: str, heading: str, reason_field: str) -> list[TableSection]:
        """Return a section with the first deliveries in a state, if any. Uncertain ones are all listed."""
        limit = None if state == Delivery.State.UNCERTAIN else MAX_LISTED_DELIVERIES
        deliveries = self.object.deliveries.filter(state=state).order_by(reason_field, "pk")[:limit]
        rows = [
            [join_with_line_breaks(row.values.get("nom"), row.address), getattr(row, reason_field)]
            for row in deliveries
        ]
        return [TableSection(heading, ["Destinataire", "Motif"], rows, tab="Non délivrés")] if rows else []

    def get_exclusion_sections(self) -> list[CollapsedTableSection]:
        """Return a collapsed section for each reason for exclusion, with its count and first recipients."""
        excluded = self.object.deliveries.filter(state=Delivery.State.EXCLUDED)
        counts = excluded.order_by("reason").values_list("reason").annotate(number=Count("pk"))
        return [
            CollapsedTableSection(
                f"{format_count(number, 'exclu')} : {reason}",
                ["Destinataire"],
                [
                    [join_with_line_breaks(delivery.values.get("nom"), delivery.address)]
                    for delivery in excluded.filter(reason=reason)[:MAX_LISTED_DELIVERIES]
                ],
                tab="Non délivrés",
            )
            for reason, number in counts
        ]

    def get_bounce_sections(self) -> list[TableSection]:
        """Return a section with the latest bounces, if any, so that staff can correct the addresses."""
        bounces = get_campaign_bounces(self.object).select_related("delivery")[:MAX_LISTED_DELIVERIES]
        rows = [
            [
                join_with_line_breaks(bounce.delivery.values.get("nom"), bounce.delivery.address),
                bounce.get_kind_display(),
            ]
            for bounce in bounces
        ]
        return [TableSection("Rebonds", ["Destinataire", "Motif"], rows, tab="Non délivrés")] if rows else []

    @property
    def header_more_buttons(self):
        if not (self.object.candidate_count and self.is_readable):
            return super().header_more_buttons
        url = reverse("campaign:recipients", args=[self.object.pk])
        return [
            *super().header_more_buttons,
            Button("Exporter les destinataires (XLSX)", url=url, icon_name="download", priority=20),
        ]


def get_campaign_bounces(campaign: Campaign) -> QuerySet[Bounce]:
    """Return the bounces and complaints of a campaign, newest first."""
    return Bounce.objects.filter(delivery__campaign=campaign)


def join_with_line_breaks(*texts: str | None) -> str:
    """Join the non-empty texts with <br>, because a phone screen is too narrow for a column each."""
    return format_html_join(mark_safe("<br>"), "{}", [(text,) for text in texts if text])


class EmailPreviewView(PermissionCheckedMixin, View):
    """Preview of a campaign's e-mail with sample values, for display in an iframe."""

    model = Campaign
    permission_required = "view"

    def get(self, request, pk):
        campaign = get_object_or_404(Campaign, pk=pk)
        content = EmailContent(campaign.subject, campaign.preheader, campaign.html, campaign.text)
        return make_preview_response(personalize_with_sample(content))


class RecipientsExportView(PermissionCheckedMixin, View):
    """XLSX export of all the candidates of a campaign, with the outcome and the reason for each."""

    model = Delivery
    permission_required = "view"

    def get(self, request, pk):
        campaign = get_object_or_404(Campaign.objects.readable_by(request.user).defer("html", "text"), pk=pk)
        headings = [
            "Nom", "Adresse", "Organisation", "Statut", "Motif", "Réponse du serveur", "Date", "Rebond",
        ]  # fmt: skip
        bounce_labels = {
            bounce.delivery_id: bounce.get_kind_display() for bounce in get_campaign_bounces(campaign)
        }
        rows = (
            [
                row.values.get("nom", ""), row.address, row.values.get("organisation", ""),
                row.get_state_display(), row.reason, row.reply, row.settled_at, bounce_labels.get(row.pk, ""),
            ]
            for row in campaign.deliveries.order_by("pk").iterator()
        )  # fmt: skip
        return exports.spreadsheet_response("xlsx", f"Destinataires - {campaign}", headings, rows)


class CampaignProgressView(PermissionCheckedMixin, View):
    """Read-only fragment that the detail page polls every few seconds."""

    model = Campaign
    permission_required = "view"

    def get(self, request, pk):
        campaign = get_object_or_404(Campaign.objects.readable_by(request.user).defer("html", "text"), pk=pk)
        section = ProgressSection(campaign, get_campaign_progress(campaign))
        response = render(request, section.template_name, {"section": section})
        if campaign.state != Campaign.State.SENDING:
            response["HX-Refresh"] = "true"  # The available actions have changed, and results exist.
        return response


class CampaignViewSet(RecordViewSet):
    """Viewset without forms: a campaign is prepared from its issue, and changes only through actions."""

    model = Campaign
    icon = "mail"
    add_enabled = edit_enabled = False
    inspect_view_class = CampaignInspectView
    inspect_template_name = "newsletter/sending/backoffice/campaign.html"
    select_related = ("issue__newsletter",)
    search_fields = ("subject",)
    ordering = ("-created_at", "-pk")
    transitions = CAMPAIGN_ACTION_VIEWS
    form_fields = []
    list_display = [
        "subject",
        Column("newsletter", label="Newsletter", accessor="issue.newsletter", classname="bo-wide"),
        Column("audience", label="Cible", classname="bo-wide"),
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            sort_key="state",
            tone=tone_by(
                "state",
                info=[Campaign.State.SCHEDULED, Campaign.State.SENDING],
                warning=[Campaign.State.PREPARED, Campaign.State.PAUSED, Campaign.State.SETTLING],
                success=[Campaign.State.SENT],
            ),
        ),
        AbsoluteDateColumn("created_at", label="Préparé le", sort_key="created_at"),
    ]
    export = [
        ("Newsletter", "issue.newsletter"),
        ("Numéro", "issue.number"),
        ("Objet", "subject"),
        ("Cible", "audience"),
        ("Statut", "get_state_display"),
        ("Personnes ciblées", "readable_count"),
        ("Approuvé le", "approved_at"),
        ("Terminé le", "ended_at"),
    ]

    def get_queryset(self, request):
        readable = Campaign.objects.readable_by(request.user).values("pk")
        rows = super().get_queryset(request).defer("html", "text").prefetch_related("saved_lists")
        return rows.annotate(readable_count=Case(When(pk__in=readable, then="candidate_count")))

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path("avancement/<int:pk>/", CampaignProgressView.as_view(), name="progress"),
            path("lettre/<int:pk>/", EmailPreviewView.as_view(), name="preview"),
            path("destinataires/<int:pk>/", RecipientsExportView.as_view(), name="recipients"),
        ]


campaigns = CampaignViewSet()
