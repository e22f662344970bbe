"""Back-office views for sentinel surveys: difficulties, telephone calls and the synthesis."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django import forms
from django.contrib import messages
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html_join
from django.utils.safestring import mark_safe
from wagtail.admin.ui.tables import Column

from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link, phone_link, status_tag
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_count, french_date
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.requests.services import check_can_answer
from observatory.forwarding.backoffice import ForwardToAuthorityView, get_forwarding_sections
from observatory.models import Answer, Cycle, Difficulty, ObservatoryPage, Sentinel
from observatory.sentinels import rules, services
from observatory.sentinels.forms import SurveyAnswerForm
from observatory.texts import make_patient_free_text_field
from observatory.tones import get_severity_tone

if TYPE_CHECKING:
    from association.organisations.models import Organisation


class OpenCycleView(ActionView):
    label = "Interroger les sentinelles"
    icon = "mail"
    permission_required = "add"
    success_message = "les e-mails sont en cours d’envoi."

    def get_consequences(self):
        if reason := services.get_opening_error():
            return [reason]
        sentinel_lists = services.get_sentinels_by_organisation().values()
        reachable = 0
        for sentinels in sentinel_lists:
            if any(sentinel.person.preferred_email for sentinel in sentinels):
                reachable += 1
        consequences = [f"Un e-mail est envoyé au correspondant de {format_count(reachable, 'structure')}."]
        if unreachable := len(sentinel_lists) - reachable:
            consequences.append(f"Sans adresse e-mail, à appeler : {format_count(unreachable, 'structure')}.")
        consequences.append(
            "Sans réponse, le correspondant et son suppléant seront relancés le "
            f"{french_date(today() + rules.DURATION - rules.REMINDER_NOTICE, 'j F')}.",
        )
        return consequences

    def perform(self, data):
        return services.open_cycle(user=self.request.user)


class SynthesisForm(forms.Form):
    text = make_patient_free_text_field(
        "Texte publié",
        4000,
        rows=10,
        help_text="Ajoutez les actions prévues par le réseau. Ne citez aucune structure.",
    )
    displayed_version = forms.JSONField(widget=forms.HiddenInput)


class PublishSynthesisView(TransitionView):
    slug = "synthese"
    label = "Publier la synthèse"
    icon = "globe"
    is_primary = True
    form_class = SynthesisForm
    template_name = "observatory/sentinels/backoffice/synthesis.html"
    service = staticmethod(services.publish_synthesis)
    service_argument = "cycle"
    success_message = "la synthèse est publiée."
    guard = staticmethod(services.check_can_publish)

    @cached_property
    def figures(self):
        return services.get_cycle_figures(self.object)

    def get_initial(self):
        return {
            "text": self.object.text or rules.draft_synthesis(self.figures),
            "displayed_version": self.figures,
        }

    def form_invalid(self, form):
        form.data = form.data.copy()
        form.data["displayed_version"] = form.fields["displayed_version"].prepare_value(self.figures)
        return super().form_invalid(form)

    def get_consequences(self):
        page_url = ObservatoryPage.address()
        if self.object.figures:
            consequences = [
                "Ce texte remplace le précédent. Les chiffres ne changent pas, et personne n’est prévenu."
            ]
        else:
            consequences = ["Les chiffres deviennent définitifs et l’enquête n’accepte plus de réponse."]
            if today() <= self.object.due_on and not self.object.closed_on:
                consequences.append(
                    f"Les sentinelles avaient jusqu’au {french_date(self.object.due_on)} pour répondre."
                )
            consequences += ["Les sentinelles reçoivent le lien de la synthèse."] if page_url else []
        return consequences if page_url else [*consequences, ObservatoryPage.OFFLINE]

    def get_context_data(self, **kwargs):
        shown = {"figures": self.figures, "participation": rules.describe_participation(self.figures)}
        return super().get_context_data(**kwargs) | shown


class CorrectSynthesisView(PublishSynthesisView):
    slug = "corriger"
    label = "Corriger la synthèse"
    icon = "edit"
    is_primary = False
    guard = staticmethod(services.check_is_published)


class WithdrawSynthesisView(TransitionView):
    slug = "retirer"
    label = "Retirer du site"
    icon = "cross"
    is_destructive = True
    service = staticmethod(services.withdraw_synthesis)
    service_argument = "cycle"
    consequences = [
        "La synthèse ne sera plus visible sur le site. Elle pourra être corrigée et publiée à nouveau."
    ]
    guard = staticmethod(services.check_is_published)


class PhoneAnswerView(ActionView):
    """The form in which staff record an answer given by telephone, or a call that reached nobody."""

    label = "Saisir une réponse"
    button_label = "Enregistrer ces difficultés"
    permission_required = "change"
    template_name = "observatory/sentinels/backoffice/phone_answer.html"

    @cached_property
    def answer(self):
        return get_object_or_404(get_kind(Answer).get_requests(), pk=self.kwargs["pk"])

    def dispatch(self, request, *args, **kwargs):
        if self.user_has_permission("change") and (refusal := get_refusal(check_can_answer, self.answer)):
            messages.warning(request, refusal)
            return redirect(self.get_back_url())
        return super().dispatch(request, *args, **kwargs)

    def get_page_subtitle(self):
        return str(self.answer)

    def get_back_url(self):
        return self.answer.cycle.get_backoffice_url()

    def get_consequences(self):
        return ["Cette réponse remplace la précédente."] if self.answer.answered_at else []

    def get_form(self):
        return SurveyAnswerForm(
            cycle=self.answer.cycle, organisation=self.answer.organisation, **self.get_form_kwargs()
        )

    def post(self, request, pk):
        if "injoignable" in request.POST:
            services.record_unanswered_call(answer=self.answer)
            messages.success(request, "L’appel est enregistré.")
            return redirect(self.get_back_url())
        return super().post(request, pk)

    def perform(self, data):
        answer = self.answer
        services.record_answer(
            cycle=answer.cycle,
            organisation=answer.organisation,
            reported=self.form.get_difficulties(),
            user=self.request.user,
        )


def format_phone_contacts(sentinels: Iterable[Sentinel], organisation: Organisation) -> str:
    """Return HTML that lists the sentinels and the organisation's switchboard, with telephone links."""
    lines = [(str(sentinel.person), sentinel.person.phone) for sentinel in sentinels] + [
        ("Standard", organisation.phone)
    ]
    return format_html_join(
        mark_safe("<br>"),
        "{} {}",
        ((name, phone_link(phone)) for name, phone in lines if phone or name != "Standard"),
    )


class CycleDetailView(RecordInspectView):
    def get_summary(self):
        return rules.describe_participation(services.get_cycle_figures(self.object))

    def get_notices(self):
        cycle = self.object
        if cycle.published_on:
            return [Notice(f"Synthèse publiée le {french_date(cycle.published_on)}.", "info")]
        return []

    def format_forwarding(self, difficulty: Difficulty) -> str:
        """Return to whom a difficulty was forwarded or, if it was not, a link to forward it."""
        if forwardings := difficulty.forwardings.all():
            return " ; ".join(map(str, forwardings))
        can_forward = ForwardDifficultyView.is_available(self.request.user, difficulty)
        return (
            link("Transmettre", reverse("difficulty:transmettre", args=[difficulty.pk]))
            if can_forward
            else ""
        )

    def get_sections(self):
        sentinels = services.get_sentinels_by_organisation()
        difficulties = [
            [
                link(record.get_theme_display(), record.get_backoffice_url()),
                record.answer.organisation,
                status_tag(record.severity_display, get_severity_tone(record)),
                record.text,
                format_phone_contacts(
                    sentinels.get(record.answer.organisation_id, ()), record.answer.organisation
                ),
                self.format_forwarding(record),
            ]
            for record in Difficulty.objects.filter(answer__cycle=self.object)
            .select_related("answer__organisation")
            .prefetch_related("forwardings")
        ]
        sections = [
            TableSection(
                "Difficultés",
                ["Thème", "Structure", "Gravité", "Précisions", "Contact", "Transmission"],
                difficulties,
                "Aucune difficulté signalée.",
            ),
            RequestsSection(get_kind(Answer), self.object, self.request.user),
            self.build_fields_section("Synthèse", ["text", "published_by"]),
        ]
        cycle = self.object
        if not cycle.closed_on and today() >= cycle.calls_start_on and cycle.count_silent():
            sections.insert(0, sections.pop(1))
        return sections


class CycleViewSet(RecordViewSet):
    model = Cycle
    icon = "calendar-check"
    add_label = OpenCycleView.label
    add_view_class = OpenCycleView
    inspect_view_class = CycleDetailView
    edit_enabled = False
    transitions = (PublishSynthesisView, CorrectSynthesisView, WithdrawSynthesisView)
    list_display = [
        "__str__",
        Column(
            "answers",
            label="Réponses",
            accessor=lambda cycle: f"{cycle.answered_count} / {cycle.asked_count}",
        ),
        AbsoluteDateColumn("published_on", label="Synthèse publiée le"),
    ]
    export = [
        ("Ouverte le", "opened_on"),
        ("Sentinelles interrogées", "asked_count"),
        ("Réponses", "answered_count"),
        ("Synthèse publiée le", "published_on"),
    ]
    extra_views = (("reponse/<int:pk>/", PhoneAnswerView, "call"),)

    def get_queryset(self, request):
        return get_kind(Answer).add_counts(Cycle.objects.all())


class ForwardDifficultyView(ForwardToAuthorityView):
    service_argument = "difficulty"

    @classmethod
    def is_next_step(cls, difficulty):
        return difficulty.severity == Difficulty.Severity.SEVERE and not difficulty.forwardings.exists()

    def get_detail_url(self, record):
        return record.answer.cycle.get_backoffice_url()

    def proposed_text(self):
        difficulty = self.object
        return (
            f"{difficulty.answer.organisation} signale, le {french_date(difficulty.answer.answered_at)} : "
            f"{difficulty.get_theme_display()}. {difficulty.get_severity_display()}."
        )


class DifficultyDetailView(RecordInspectView):
    def get_sections(self):
        return [*super().get_sections(), *get_forwarding_sections(self.object)]


def format_difficulty_contacts(difficulty: Difficulty) -> str:
    organisation = difficulty.answer.organisation
    return format_phone_contacts(organisation.sentinels.in_office().select_related("person"), organisation)


class DifficultyViewSet(RecordViewSet):
    model = Difficulty
    icon = "warning"
    add_enabled = edit_enabled = False
    inspect_view_class = DifficultyDetailView
    select_related = ("answer__organisation", "answer__cycle")
    ordering = ("-answer__cycle__opened_on", "-severity", "pk")
    list_filter = ("theme", "severity")
    search_fields = ("answer__organisation__search_text", "text")
    transitions = (ForwardDifficultyView,)
    list_display = [
        "__str__",
        StatusColumn("severity", label="Gravité", accessor="severity_display", tone=get_severity_tone),
        Column("answer.cycle", label="Enquête"),
    ]
    export = [
        ("Enquête du", "answer.cycle.opened_on"),
        ("Structure", "answer.organisation"),
        ("Thème", "get_theme_display"),
        ("Gravité", "severity_display"),
        ("Précisions", "text"),
    ]
    sections = [
        (
            "Difficulté",
            [
                ("Gravité", "severity_display"),
                "text",
                ("Enquête", lambda difficulty: difficulty.answer.cycle),
                ("Contact", format_difficulty_contacts),
            ],
        )
    ]


cycle_screens = CycleViewSet()
difficulties = DifficultyViewSet()
