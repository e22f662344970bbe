"""The « Séances » viewset: the list of meetings, and the URLs of their actions and downloads."""

from __future__ import annotations

from datetime import datetime

import django_filters
from django import forms
from django.db.models import Count, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import path
from django.utils import timezone
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import AdminDateInput

from association.correspondence.entry_points import RecordWriteView
from association.governance.mail_audiences import MEETING_PARTICIPANTS
from association.governance.meetings.backoffice import actions, approvals, convening, files, minutes
from association.governance.meetings.backoffice.actions import MeetingActionView
from association.governance.meetings.backoffice.agenda import EditAgendaView
from association.governance.meetings.backoffice.answers import RecordConvocationAnswerView
from association.governance.meetings.backoffice.board_after_assembly import CallBoardView
from association.governance.meetings.services.link_replacement import check_has_links, replace_links
from association.governance.models import Answer, Body, Meeting, Participant
from association.governance.status_tones import (
    get_meeting_tone,
)
from association.governance.votes.backoffice import consultations
from association.governance.votes.backoffice.election import PrepareElectionView
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn
from cms.backoffice.filters import CHECKBOXES, DateFilter, RelatedRecordsFilter
from cms.backoffice.viewsets import RecordViewSet


class ParticipantForm(forms.Form):
    participant = forms.ModelChoiceField(label="Membre ou invité", queryset=None, empty_label="Choisir")

    def __init__(self, *args, meeting, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["participant"].queryset = meeting.participants.with_names().exclude(invited_at=None)


class ReplaceLinkView(MeetingActionView):
    """The action that replaces a participant's link to the convocation or, later, to the minutes."""

    slug = "remplacer-un-lien"
    label = "Remplacer un lien personnel"
    icon = "link"
    guard = staticmethod(check_has_links)
    form_class = ParticipantForm
    service = staticmethod(replace_links)
    success_message = "le lien est remplacé."
    consequences = [
        "Les liens déjà envoyés à ses représentants pour cette séance ne seront plus valables, même s’ils "
        "ont été transférés.",
        "Un nouveau lien est envoyé à la personne convoquée, et au suppléant s’il est attendu. Si un tiers "
        "a accès à l’adresse e-mail de leur fiche, faites-la d’abord corriger.",
        "Les liens de leurs délégués ne seront plus valables non plus. Un délégué annoncé depuis le lien de "
        "la convocation n’en reçoit pas de nouveau : vérifiez son adresse avec le membre, puis annoncez-le "
        "de nouveau avec « Saisir une réponse ».",
        "La réponse, le pouvoir, le vote et l’arrivée déjà enregistrés sont conservés : vérifiez-les avec la "
        "personne.",
    ]

    def get_consequences(self):
        if self.object.minutes_sent_at:
            return [self.consequences[0], "Le membre reçoit un nouveau lien vers le procès-verbal."]
        return super().get_consequences()

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}


State = Meeting.State


class MeetingFilterSet(WagtailFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("ahead", "À venir"), ("past", "Passées")],
    )
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=State, widget=CHECKBOXES)
    body = RelatedRecordsFilter(label="Instance", queryset=lambda request: Body.objects.all())
    since = DateFilter(
        label="À partir du", field_name="starts_at", lookup_expr="date__gte", widget=AdminDateInput
    )
    until = DateFilter(
        label="Jusqu’au", field_name="starts_at", lookup_expr="date__lte", widget=AdminDateInput
    )

    class Meta:
        model = Meeting
        fields: list[str] = []

    def filter_when(self, queryset, name, value):
        """Filter on upcoming or past meetings. A meeting still open after its planned end is not past."""
        past = Q(ends_at__lte=timezone.now()) & ~Q(state=State.OPEN)
        return queryset.exclude(past) if value == "ahead" else queryset.filter(past)


def get_local_start(meeting: Meeting) -> datetime:
    return timezone.localtime(meeting.starts_at)


def format_answer_count(meeting: Meeting) -> str:
    """Return « 12 / 57 », or an empty string before the convocation."""
    return f"{meeting.number_answered} / {meeting.number_convened}" if meeting.number_convened else ""


def count_participants_per_meeting(rows: QuerySet, meeting_lookup: str) -> Coalesce:
    """Return a subquery that counts the distinct participants in `rows` for each meeting.

    Args:
        rows: Participants or answers.
        meeting_lookup: The lookup from these rows to their meeting.
    """
    rows = rows.filter(**{meeting_lookup: OuterRef("pk")}).order_by().values(meeting_lookup)
    field = "pk" if meeting_lookup == "meeting" else "participant"
    return Coalesce(Subquery(rows.annotate(number=Count(field, distinct=True)).values("number")), 0)


class WriteToParticipantsView(RecordWriteView):
    audience = MEETING_PARTICIPANTS


class MeetingViewSet(RecordViewSet):
    """The viewset of meetings. It has no edit view: a meeting changes only through its actions."""

    model = Meeting
    icon = "date"
    edit_enabled = False
    add_label = "Préparer une séance"
    add_view_class = actions.PlanMeetingView
    index_view_class = consultations.MeetingIndexView
    inspect_view_class = consultations.MeetingOrConsultationView
    record_write_view_class = WriteToParticipantsView
    filterset_class = MeetingFilterSet
    search_fields = ("title", "body__name", "body__short_name")
    search_order = 55
    ordering = ("-starts_at", "-pk")
    form_fields = []
    transitions = (
        CallBoardView,
        approvals.AttachSignedMinutesView,
        convening.ConveneMeetingView,
        consultations.CloseConsultationView,
        EditAgendaView,
        consultations.RecordWrittenVoteView,
        convening.RemindParticipantsView,
        consultations.ExtendConsultationView,
        PrepareElectionView,
        approvals.RequestSignatureView,
        minutes.GenerateMinutesView,
        minutes.ApproveMinutesView,
        approvals.SignAsSecretaryView,
        approvals.SendMinutesView,
        minutes.SecondCallView,
        approvals.RequestAgendaApprovalView,
        actions.EditMeetingView,
        convening.OutsideConvocationView,
        convening.RescheduleMeetingView,
        convening.UpdateParticipantsView,
        actions.InviteGuestView,
        ReplaceLinkView,
        actions.CancelMeetingView,
    )
    list_display = [
        "title",
        Column("body", label="Instance", accessor="body.short_name", sort_key="body__order"),
        AbsoluteDateColumn("starts_at", label="Date", accessor=get_local_start, sort_key="starts_at"),
        StatusColumn(
            "state", label="Statut", accessor="state_label", sort_key="state", tone=get_meeting_tone
        ),
        Column("answers", label="Réponses", accessor=format_answer_count, classname="bo-wide"),
    ]
    export = [
        ("Instance", "body.name"),
        ("Objet", "title"),
        ("Début", "starts_at"),
        ("Fin", "ends_at"),
        ("Modalité", "get_mode_display"),
        ("Lieu", "place"),
        ("Statut", "get_state_display"),
        ("Convoquée le", "convened_at"),
        ("Convoqués", "number_convened"),
        ("Réponses", "number_answered"),
        ("Sans quorum", "without_quorum"),
        ("Procès-verbal approuvé le", "minutes_approved_on"),
    ]

    def get_queryset(self, request):
        meetings = Meeting.objects.select_related("body", "rule_set__body", "first_call")
        return meetings.with_lacking_quorum().annotate(
            number_convened=count_participants_per_meeting(
                Participant.objects.on_roll().filter(invited_at__isnull=False), "meeting"
            ),
            number_answered=count_participants_per_meeting(
                Answer.objects.valid().filter(participant__removed_at=None), "participant__meeting"
            ),
        )

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path(
                "reponse/<int:pk>/<int:line>/",
                self.construct_view(RecordConvocationAnswerView),
                name="reponse",
            ),
            path("consulter/", self.construct_view(consultations.StartConsultationView), name="consult"),
            path("convocation/<int:pk>/", files.ConvocationDownloadView.as_view(), name="convocation"),
            path("proces-verbal/<int:pk>/fichier/", files.MinutesDownloadView.as_view(), name="minutes"),
            path("proces-verbal/<int:pk>/word/", files.MinutesDocxView.as_view(), name="minutes_in_word"),
            path("documents/<int:pk>/", files.MeetingDocumentDownloadView.as_view(), name="document"),
        ]


meetings = MeetingViewSet()
