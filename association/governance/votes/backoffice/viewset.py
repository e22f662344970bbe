"""« Décisions »: every text and election put to the vote, with its results and its follow-up."""

from datetime import datetime

import django_filters
from django.urls import path, reverse
from django.utils.html import format_html, format_html_join
from django.utils.safestring import mark_safe
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.governance.models import Ballot, Body, Candidate, Resolution
from association.governance.status_tones import (
    get_resolution_tone,
)
from association.governance.votes.backoffice import documents
from association.governance.votes.backoffice.actions import RESOLUTION_ACTION_VIEWS
from association.governance.votes.backoffice.election import PrepareElectionView
from association.governance.votes.document_kinds import EXTRACT
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.result_wording import (
    describe_ballot_result,
    describe_count_steps,
    describe_last_result,
    describe_voting_method,
)
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.services.corrections import get_recount_error
from association.governance.votes.services.extracts import has_certified_extracts
from cms.backoffice.display import (
    AbsoluteDateColumn,
    StatusColumn,
    Tone,
    display_value,
    link_to_record,
)
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter
from cms.backoffice.issued_documents import build_issued_section, download_button
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import elide, french_date

State = Resolution.State


class ResolutionFilterSet(WagtailFilterSet):
    follow = django_filters.ChoiceFilter(
        label="Suivi",
        method="filter_follow",
        empty_label="Toutes",
        choices=[("open", "À exécuter"), ("late", "En retard"), ("done", "Exécutées")],
    )
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    body = RelatedRecordsFilter(
        label="Instance", field_name="item__meeting__body", queryset=lambda request: Body.objects.all()
    )

    class Meta:
        model = Resolution
        fields: list[str] = []

    def filter_follow(self, queryset, name, value):
        if value == "done":
            return queryset.filter(done_on__isnull=False)
        waiting = queryset.to_carry_out()
        return waiting.filter(due_on__lt=today()) if value == "late" else waiting


def get_meeting_start(resolution: Resolution) -> datetime:
    return resolution.item.meeting.starts_at


def is_overdue(resolution: Resolution) -> bool:
    """Return whether a decision is past its due date and has not been carried out."""
    return resolution.done_on is None and resolution.due_on is not None and resolution.due_on < today()


def describe_status(resolution: Resolution) -> str:
    """Return « Faite » or « En retard » if either applies, else the label of the state."""
    if resolution.done_on:
        return "Exécutée"
    return "En retard" if is_overdue(resolution) else resolution.get_state_display()


def _get_published_votes(result_sheet: dict) -> dict[str, int]:
    """Map the key of each option to its weighted votes, unless the figures are withheld."""
    if are_figures_withheld(result_sheet):
        return {}
    totals = get_weighted_totals(result_sheet)
    return {key: totals.get_votes(key) for key in result_sheet["options"]}


def _describe_candidate_result(candidate: Candidate) -> str:
    if candidate.elected:
        return {"mme": "Élue", "m": "Élu"}.get(candidate.person.title, "Élu(e)")
    return "Retrait" if candidate.withdrawn else ""


DECIDED_STATES = (State.ADOPTED, State.REJECTED, State.PROCLAIMED)


class ResolutionInspectView(RecordInspectView):
    def get_header_title(self):
        return "Élection" if self.object.is_election else "Résolution"

    def get_summary(self):
        row = self.object
        return f"{row.get_state_display()} · {row.item.meeting}, {french_date(get_meeting_start(row))}"

    @property
    def header_buttons(self):
        item = self.object.item
        is_prepared_election = self.object.is_election and self.object.state == State.PREPARED
        if is_prepared_election and PrepareElectionView.is_available(self.request.user, item.meeting):
            return [HeaderButton("Sièges et candidats", url=item.get_election_url(), icon_name="group")]
        if self.object.state not in DECIDED_STATES or has_certified_extracts(item.meeting):
            return []
        url = reverse("resolution:extract", args=[self.object.pk])
        return [HeaderButton("Extrait en PDF", url=url, icon_name="download")]

    def get_notices(self):
        resolution = self.object
        if resolution.is_election and resolution.state == State.PREPARED:
            candidates = resolution.candidates.filter(withdrawn=False).select_related(
                "person", "organisation"
            )
            if not candidates:
                return [Notice("Aucune candidature pour le moment.")]
            return [
                Notice(
                    f"La fiche {elide('de', candidate)} indique désormais « {candidate.changed_names} ». "
                    "Les bulletins conservent le nom d’origine : pour le corriger, retirez la candidature "
                    "puis ajoutez-la de nouveau avant le vote."
                )
                for candidate in candidates
                if candidate.changed_names
            ]
        if is_overdue(resolution):
            return [Notice(f"À exécuter pour le {french_date(resolution.due_on)}.")]
        return []

    def get_sections(self):
        resolution = self.object
        ballots = list(resolution.ballots.order_by("pk"))
        fields = [
            ("Texte", self.whole_text),
            ("Sièges", self.seats),
            ("Votants", self.voters),
            ("Extrait certifié", self.certified_extract),
        ]
        sections = [self.build_fields_section("Objet du vote", fields)]
        if resolution.is_election:
            sections.append(self.candidates(ballots))
        return [
            *sections,
            *(self.ballot(ballot) for ballot in ballots),
            FieldsSection(
                "Origine",
                [("Séance", link_to_record(resolution.item.meeting)), ("Point", resolution.item.title)],
            ),
            self.build_fields_section("Suivi", ["owner", "due_on", "done_on"]),
            build_issued_section(resolution, self.request.user, EXTRACT, heading="Extraits délivrés"),
        ]

    @staticmethod
    def whole_text(row: Resolution) -> str:
        """Return the full text if the page title truncates it, else ""."""
        return "" if row.text == str(row) else row.text

    @staticmethod
    def certified_extract(row: Resolution) -> str:
        if row.state not in DECIDED_STATES or not has_certified_extracts(row.item.meeting):
            return ""
        return download_button("Télécharger l’extrait (PDF)", reverse("resolution:extract", args=[row.pk]))

    @staticmethod
    def seats(row):
        return ", ".join(str(seat) for seat in row.seats.select_related("body"))

    @staticmethod
    def voters(row):
        return row.voters_display if row.is_election else ""

    def candidates(self, ballots: list[Ballot]) -> TableSection:
        """Return the table of the candidates, with their votes in each round."""
        rounds = [ballot for ballot in ballots if ballot.result_sheet]
        votes_by_round = [_get_published_votes(ballot.result_sheet) for ballot in rounds]
        candidates = list(self.object.candidates.select_related("person", "organisation", "deputy"))
        lists = ["Liste"] if any(candidate.list_name for candidate in candidates) else []
        posts = ["Poste visé"] if any(candidate.post_name for candidate in candidates) else []
        cells = []
        for candidate in candidates:
            row: list[str | int] = [
                link_to_record(candidate.person),
                link_to_record(candidate.organisation) if candidate.organisation else "",
                link_to_record(candidate.deputy) if candidate.deputy else "",
            ]
            if posts:
                row.append(candidate.post_name)
            if lists:
                row.append(candidate.list_name)
            row += [votes.get(str(candidate.pk), "") for votes in votes_by_round]
            row.append(_describe_candidate_result(candidate))
            cells.append(row)
        round_headings = [f"Tour {ballot.round}" for ballot in rounds]
        headings = ["Candidat", "Organisation", "Suppléant", *posts, *lists, *round_headings, "Résultat"]
        return TableSection("Candidatures", headings, cells, "Aucune candidature.")

    def ballot(self, ballot: Ballot) -> FieldsSection:
        """Return the section for a ballot: its result, the calculation and the downloads for a recount."""
        heading = f"Tour {ballot.round}" if self.object.is_election else "Vote"
        rows = [("Mode de vote", describe_voting_method(ballot).capitalize())]
        if ballot.state == Ballot.State.VOID:
            return FieldsSection(heading, [*rows, ("Annulé", ballot.void_reason)])
        if not ballot.result_sheet:
            return FieldsSection(heading, [*rows, ("Statut", ballot.get_state_display())])
        downloads = format_html(
            '<ul class="bo-links"><li><a href="{}">Feuille de résultat (PDF)</a></li>'
            '<li><a href="{}">Données du vote</a></li></ul>',
            reverse("resolution:result_sheet", args=[ballot.pk]),
            reverse("resolution:data", args=[ballot.pk]),
        )
        if self.object.is_election:
            result = BallotOutcome(ballot.outcome).label
        else:
            result = describe_ballot_result(ballot)
        return FieldsSection(
            heading,
            [
                *rows,
                ("Résultat", result),
                ("Motif du nouveau vote", ballot.void_reason),
                ("Résultats corrigés", self.corrections(ballot)),
                ("Calcul", display_value("\n".join(describe_count_steps(ballot.result_sheet)))),
                ("Quorum", ballot.quorum),
                ("Vérification du résultat", downloads),
            ],
        )

    @staticmethod
    def corrections(ballot: Ballot) -> str:
        """Return HTML listing the corrected results and the reasons, with a correction link if allowed."""
        lines = [(f"{former} ({reason})",) for former, reason in ballot.corrections]
        if get_recount_error(ballot) is None:
            url = reverse(
                "console:correct", args=[ballot.resolution.item.meeting_id], query={"scrutin": ballot.pk}
            )
            lines.append((format_html('<a href="{}">Corriger les résultats</a>', url),))
        return format_html_join(mark_safe("<br>"), "{}", lines)


class ResolutionViewSet(RecordViewSet):
    """The viewset of decisions, without add or edit views: they are prepared from their meeting."""

    model = Resolution
    icon = "list-ol"
    add_enabled = False
    edit_enabled = False
    form_fields = []
    inspect_view_class = ResolutionInspectView
    filterset_class = ResolutionFilterSet
    search_fields = ("text", "item__title", "item__meeting__title")
    ordering = ("-item__meeting__starts_at", "item__order", "order", "pk")
    transitions = RESOLUTION_ACTION_VIEWS
    select_related = ("item__meeting__body", "college", "owner")
    list_display = [
        "text",
        Column("body", label="Instance", accessor="item.meeting.body.short_name"),
        AbsoluteDateColumn(
            "on", label="Séance", accessor=get_meeting_start, sort_key="item__meeting__starts_at"
        ),
        StatusColumn(
            "state",
            label="Statut",
            accessor=describe_status,
            tone=lambda row: Tone.DANGER if is_overdue(row) else get_resolution_tone(row),
        ),
        Column("owner", label="Responsable", classname="bo-wide"),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on", classname="bo-wide"),
    ]
    export = [
        ("Instance", "item.meeting.body.name"),
        ("Séance", "item.meeting.title"),
        ("Date", get_meeting_start),
        ("Point", "item.title"),
        ("Texte", "text"),
        ("Statut", "get_state_display"),
        ("Résultat", describe_last_result),
        ("Responsable", "owner"),
        ("Échéance", "due_on"),
        ("Exécutée le", "done_on"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).prefetch_related("ballots", "candidates")

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path("extrait/<int:pk>/", documents.DecisionExtractView.as_view(), name="extract"),
            path("resultat/<int:pk>/feuille/", documents.ResultSheetPdfView.as_view(), name="result_sheet"),
            path("resultat/<int:pk>/donnees/", documents.ResultSheetJsonView.as_view(), name="data"),
        ]


resolution_viewset = ResolutionViewSet()
