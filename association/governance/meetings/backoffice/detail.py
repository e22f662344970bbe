"""The detail page of a meeting in the back office: state, what is missing, agenda and participants."""

from datetime import date, timedelta
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import format_html_join
from django.utils.safestring import mark_safe
from wagtail.admin.widgets.button import Button, HeaderButton

from association.governance.meetings.backoffice.agenda import format_agenda_duration
from association.governance.meetings.backoffice.approvals import (
    build_approval_sections,
    get_approval_notices,
    get_vote_notices,
)
from association.governance.meetings.backoffice.convening import (
    RemindParticipantsView,
    UpdateParticipantsView,
    make_problem_notices,
)
from association.governance.meetings.backoffice.participants import ParticipantSections
from association.governance.meetings.backoffice.quorum_bars import (
    QuorumSection,
    build_expected_sections,
    build_recorded_sections,
)
from association.governance.meetings.backoffice.steps import (
    MeetingSteps,
    has_decisions_to_declare,
)
from association.governance.meetings.convocation_document import format_item_kind, get_agenda_parts
from association.governance.meetings.document_kinds import CONVOCATION
from association.governance.meetings.services.convocation import STARTED_MESSAGE, get_convocation_problems
from association.governance.meetings.services.meeting_state import is_left_open
from association.governance.meetings.services.minutes import check_minutes_unsigned
from association.governance.meetings.services.officers import describe_assessors, describe_chairs
from association.governance.meetings.services.roll_updates import describe_pending_changes
from association.governance.models import AgendaItem, Meeting, Resolution
from association.governance.status_tones import (
    get_resolution_tone,
)
from association.governance.votes.result_wording import describe_last_result
from association.meetings.schedule import format_meeting_place, format_meeting_time
from cms.backoffice.display import Tone, display_value, link_to_record, status_tag
from cms.backoffice.issued_documents import build_issued_section
from cms.backoffice.steps import get_next_step
from cms.backoffice.views.inspection import (
    DeferredSections,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.core.errors import get_refusal
from cms.core.french import french_date, french_time

State = Meeting.State


class MeetingInspectView(RecordInspectView):
    page_title = "Séance"

    def get_object_queryset(self) -> QuerySet[Meeting]:
        """Load the officers and approvals once, because each step and action about signatures reads them."""
        return super().get_object_queryset().prefetch_related("officers", "approvals")

    def get_template_names(self) -> list[str]:
        return ["association/governance/meetings/backoffice/meeting.html"]

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        *parents, current = super().get_breadcrumbs_items()
        return [*parents, current | {"label": str(self.object.body)}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Add the steps of the meeting, and make the next one its main button."""
        context = super().get_context_data(**kwargs)
        actions = [action for action in (context["primary_action"], *context["other_actions"]) if action]
        steps = MeetingSteps(self.object, self.roll.lines, actions).build()
        next_step = get_next_step(steps)
        if next_step:
            context["primary_action"] = next_step.action
            context["other_actions"] = [action for action in actions if action is not next_step.action]
        return context | {"steps": steps, "next_step": next_step}

    @property
    def header_more_buttons(self):
        buttons = super().header_more_buttons
        can_declare = self.request.user.has_perm("governance.add_prefecturedeclaration")
        if can_declare and self.object.state in State.held() and has_decisions_to_declare(self.object):
            url = reverse("prefecturedeclaration:add")
            buttons.append(Button("Déclarer en préfecture", url=url, icon_name="doc-full", priority=0))
        return buttons

    def get_quorum_sections(self) -> list[QuorumSection]:
        if self.object.state != State.CONVENED:
            return build_recorded_sections(self.object)
        can_remind = RemindParticipantsView.is_available(self.request.user, self.object)
        return build_expected_sections(self.object, can_remind=can_remind)

    @cached_property
    def roll(self):
        return ParticipantSections(self.object, self.request.user)

    @cached_property
    def pending_changes(self) -> str:
        return describe_pending_changes(self.object)

    def get_action_buttons(self):
        """Offer to update the list of participants only when it is out of date."""
        buttons = super().get_action_buttons()
        if self.pending_changes:
            return buttons
        return [button for button in buttons if button["label"] != UpdateParticipantsView.label]

    def get_summary(self):
        meeting = self.object
        if meeting.state == State.DRAFTED and meeting.minutes_approved_on:
            state = "Procès-verbal approuvé, à signer"
        elif meeting.state == State.DRAFTED and meeting.has_all_signatures:
            state = "Procès-verbal signé"
        else:
            state = meeting.get_state_display()
        return f"{state} · {meeting.body} · {format_meeting_time(meeting)}"

    @property
    def header_buttons(self):
        meeting = self.object
        if meeting.has_minutes:
            downloads = (
                ("Télécharger le procès-verbal", "minutes"),
                ("Procès-verbal en Word", "minutes_in_word"),
            )
            return [
                HeaderButton(label, url=reverse(f"meeting:{name}", args=[meeting.pk]), icon_name="download")
                for label, name in downloads
                if name == "minutes" or not get_refusal(check_minutes_unsigned, meeting)
            ]
        buttons = []
        if meeting.state in (State.CONVENED, State.OPEN) and self.request.user.has_perm(
            "governance.run_meeting"
        ):
            url = meeting.get_run_url()
            buttons.append(HeaderButton("Tenir la séance", url=url, icon_name="clipboard-list"))
        if meeting.state in (State.DRAFT, State.CONVENED) and not meeting.outside_convocation:
            url = reverse("meeting:convocation", args=[meeting.pk])
            buttons.append(HeaderButton("Convocation en PDF", url=url, icon_name="download"))
        if meeting.state == State.CLOSED:
            url = reverse("meeting:minutes", args=[meeting.pk])
            buttons.append(HeaderButton("Projet de procès-verbal", url=url, icon_name="download"))
        return buttons

    def get_notices(self):
        changes = [Notice(self.pending_changes)] if self.pending_changes else []
        return [
            *self.get_state_notices(),
            *changes,
            *get_vote_notices(self.object),
            *get_approval_notices(self.object),
        ]

    def get_state_notices(self) -> list[Notice]:
        """Return what prevents a draft from being convened or, in other states, the next step."""
        meeting = self.object
        if meeting.is_recorded_afterwards:
            return [Notice("Séance enregistrée après coup : son procès-verbal signé fait foi.", "info")]
        if meeting.state == State.DRAFT:
            return self.get_draft_notices()
        if meeting.state == State.CONVENED and meeting.is_past_end_time:
            return [
                Notice(
                    "La date de cette séance est passée et elle n’a pas été ouverte : ouvrez-la, joignez son "
                    "procès-verbal signé ou annulez-la."
                )
            ]
        if is_left_open(meeting):
            return [Notice("Cette séance est encore ouverte : si elle est terminée, levez la séance.")]
        if meeting.state == State.CANCELLED:
            return [Notice(f"Annulée : {meeting.cancellation_reason}", "info")]
        if meeting.closed_at and meeting.lacked_quorum and not meeting.called_again:
            if meeting.without_quorum:
                next_step = "la séance peut être convoquée une seconde fois"
            else:
                next_step = "les points restés sans décision peuvent être repris lors d’une seconde séance"
            return [Notice(f"Le quorum n’était pas atteint : {next_step}.")]
        return []

    def get_draft_notices(self) -> list[Notice]:
        if self.object.is_past_end_time:
            return [
                Notice(
                    "Cette séance est passée : joignez son procès-verbal signé, saisissez-la avec « Tenir "
                    "sans envoyer de convocation », ou changez sa date."
                )
            ]
        if self.object.starts_at <= timezone.now():
            return [Notice(STARTED_MESSAGE)]
        return make_problem_notices(self.object, get_convocation_problems(self.object))

    def get_sections(self):
        letters = build_issued_section(
            self.object, self.request.user, CONVOCATION, heading="Lettres de convocation"
        )
        if self.object.is_recorded_afterwards:
            fields = ["body", ("Date", format_meeting_time), "place", "convened_at", "minutes_approved_on"]
            agenda = self.agenda()
            summary = self.build_fields_section("Séance", fields)
            return [summary, letters, agenda] if agenda.rows else [summary, letters]
        roll = self.roll
        sections = [
            *self.get_quorum_sections(),
            *build_approval_sections(self.object, self.request.user),
            self.build_fields_section(
                "Séance",
                [
                    "body",
                    ("Date", format_meeting_time),
                    ("Lieu", format_meeting_place),
                    ("Visioconférence", "link"),
                    "called_by",
                    "rule_set",
                    ("À l’issue de", "after_assembly"),
                    ("Seconde convocation de", "first_call"),
                    ("Convoquée une seconde fois", "second_call"),
                ],
            ),
            self.build_fields_section(
                "Déroulement",
                [
                    ("Convoquée le", _get_convocation_date),
                    "outside_convocation",
                    "short_notice_reason",
                    "later_changes",
                    "reminded_on",
                    "answers_reset_at",
                    ("Ouverte le", "opened_at"),
                    ("Levée le", "closed_at"),
                    ("Présidence de séance", describe_chairs),
                    ("Secrétariat de séance", lambda meeting: meeting.get_signers().secretary),
                    ("Scrutateurs", lambda meeting: ", ".join(describe_assessors(meeting))),
                    "minutes_drafted_at",
                    ("Versions remplacées", _render_replaced_minutes),
                    "minutes_sent_at",
                    "minutes_approved_on",
                ],
            ),
            letters,
            self.agenda(),
        ]
        if self.object.opened_at:
            sections.append(DeferredSections("Décisions", lambda: [*self.decisions(), self.quorum_records()]))
        else:
            sections += self.decisions()
        return [*sections, DeferredSections("Participants", roll.listings), *roll.evidence()]

    def agenda(self) -> TableSection:
        parts = get_agenda_parts(self.object, with_documents=True)
        total = timedelta(minutes=sum(item.minutes for _, items in parts for item in items))
        has_notes = any(item.notes for _, items in parts for item in items)
        headings = ["Point", "Nature", "Durée", "Documents"]
        if has_notes:
            headings.append("Résumé des débats")
        rows = []
        for part_heading, items in parts:
            suffix = f" ({part_heading.lower()})" if part_heading else ""
            for number, item in enumerate(items, start=1):
                row = [
                    f"{number}. {item}{suffix}",
                    format_item_kind(item),
                    f"{item.minutes} min",
                    _render_document_links(item),
                ]
                if has_notes:
                    row.append(display_value(item.notes))
                rows.append(row)
        heading = f"Ordre du jour, {format_agenda_duration(total)}" if rows else "Ordre du jour"
        return TableSection(heading, headings, rows, "L’ordre du jour est vide.", tab="Ordre du jour")

    def decisions(self) -> list[TableSection]:
        """Return the section that lists the resolutions, or no section if there are none."""
        rows = Resolution.objects.filter(item__meeting=self.object).select_related("item")
        rows = rows.order_by("-item__regime", "item__order", "order", "pk").prefetch_related("ballots")
        cells = [
            [
                link_to_record(row),
                row.item.title,
                status_tag(row.get_state_display(), get_resolution_tone(row)),
                describe_last_result(row),
            ]
            for row in rows
        ]
        if not cells:
            return []
        headings = ["Texte", "Point", "Statut", "Résultat"]
        return [TableSection("Décisions et élections", headings, cells, tab="Décisions")]

    def quorum_records(self) -> TableSection:
        """Return the section that lists the quorum records."""
        rows = []
        for record in self.object.quorum_records.all():
            if record.reached:
                tag = status_tag("Atteint", Tone.SUCCESS)
            else:
                tag = status_tag("Non atteint", Tone.DANGER)
            rows.append(
                [french_time(record.recorded_at), record.get_regime_display(), tag, record.explanation]
            )
        return TableSection(
            "Vérifications du quorum", ["Heure", "Partie", "Quorum", "Décompte"], rows, tab="Décisions"
        )


def _get_convocation_date(meeting: Meeting) -> date | None:
    """Return when a meeting was convened, without the time if that was done outside the site."""
    if meeting.outside_convocation:
        return timezone.localdate(meeting.convened_at)
    return meeting.convened_at


def _render_replaced_minutes(meeting: Meeting) -> str:
    """Return HTML links to the signed files that were replaced, with the date and the reason."""
    url = reverse("meeting:minutes", args=[meeting.pk])
    rows = meeting.replaced_minutes.all() if meeting.has_minutes else []
    return format_html_join(
        mark_safe("<br>"),
        '<a href="{}?remplace={}">{}</a>, jusqu’au {} : {}',
        ((url, row.pk, row, french_date(row.replaced_at), row.reason) for row in rows),
    )


def _render_document_links(item: AgendaItem) -> str:
    """Return HTML links to the documents of an item, one per line."""
    links = (
        (reverse("meeting:document", args=[document.pk]), document.title) for document in item.documents.all()
    )
    return format_html_join(mark_safe("<br>"), '<a href="{}">{}</a>', links)
