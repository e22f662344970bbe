"""Back-office views to list and answer participants' accessibility requests."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.db.models import Model, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import path, reverse
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.admin.widgets.button import Button

from cms.backoffice import detail_buttons, reports
from cms.backoffice.transitions import ActionView
from training.catalogue.event_access import filter_allowed, has_permission
from training.quality import services
from training.registration.models import Registration

if TYPE_CHECKING:
    from association.people.models import User
    from training.quality.models import NeedsAnswer


ANSWER_ACTION_LABEL = "Répondre à la demande d’aménagement"
COLUMN_HEADINGS = ["Personne", "Session", "Demande", "Réponse", "Date de réponse"]
MAX_DISPLAYED_ROWS = 200


def get_needs_requests(user: User) -> QuerySet[Registration]:
    """Return the registrations that have an accessibility request, unanswered ones first."""
    rows = (
        filter_allowed(services.get_registrations_with_needs(), user)
        .filter(person__isnull=False)
        .select_related("person", "session__course")
    )
    return rows.prefetch_related("needs_answers").order_by("is_answered", "-session__starts_at", "pk")


def last_answer(registration: Registration) -> NeedsAnswer | None:
    return next(reversed(registration.needs_answers.all()), None)


class NeedsReport(reports.ReportView):
    model = Registration
    page_title = "Aménagements demandés"
    header_icon = "user"
    url_name = "training_needs"
    template_name = "training/quality/backoffice/needs.html"

    def get_export_table(self):
        rows = []
        for registration in get_needs_requests(self.request.user):
            latest = last_answer(registration)
            answer = [latest.answer, latest.answered_at] if latest else ["", ""]
            rows.append(
                [registration.person.formal_name, str(registration.session), registration.needs, *answer]
            )
        return "Aménagements demandés", COLUMN_HEADINGS, rows

    def get_context_data(self, **kwargs):
        can_edit = self.user_has_permission("change")
        rows = [
            (registration, last_answer(registration), can_edit and services.can_answer_needs(registration))
            for registration in get_needs_requests(self.request.user)[:MAX_DISPLAYED_ROWS]
        ]
        return super().get_context_data(**kwargs) | {"rows": rows, "headings": COLUMN_HEADINGS}


class AnswerAccessibilityNeedForm(forms.Form):
    answer = forms.CharField(
        label="Votre réponse",
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="Exemple : « Une interprète en langue des signes sera là toute la journée. »",
    )


class AnswerAccessibilityNeedView(ActionView):
    model = Registration
    permission_required = "change"
    label = ANSWER_ACTION_LABEL
    icon = "mail"
    form_class = AnswerAccessibilityNeedForm
    index_url_name = "training_needs"
    inspect_url_name = "registration:inspect"
    success_message = "la réponse est enregistrée."

    @cached_property
    def registration(self):
        rows = Registration.objects.select_related("person", "session__course").filter(person__isnull=False)
        return get_object_or_404(filter_allowed(rows, self.request.user), pk=self.kwargs["pk"])

    def get_page_subtitle(self):
        return str(self.registration)

    def get_consequences(self):
        person = self.registration.person
        needs = self.registration.needs
        if not services.can_answer_needs(self.registration):
            return [services.TOO_LATE_TO_ANSWER_MESSAGE]
        delivery = "recevra votre réponse par e-mail et la retrouvera sur la page de son inscription"
        if person.preferred_email is None:
            delivery = "n’a pas d’adresse e-mail : transmettez-lui aussi votre réponse par un autre moyen"
        return [f"Sa demande : « {needs} ».", f"{person.formal_name} {delivery}."]

    def perform(self, data):
        services.answer_needs(registration=self.registration, user=self.request.user, **data)
        return self.registration


reports.register(NeedsReport, "amenagements-formation")


@hooks.register("register_admin_urls")
def register_answer_urls():
    return [
        path("amenagement/<int:pk>/", AnswerAccessibilityNeedView.as_view(), name="training_needs_answer")
    ]


@detail_buttons.register
def answer_button(record: Model, user: User) -> list[Button]:
    if not isinstance(record, Registration) or not has_permission(user, Registration, "change"):
        return []
    if not (record.person_id and services.can_answer_needs(record)):
        return []
    return [
        Button(
            ANSWER_ACTION_LABEL,
            url=reverse("training_needs_answer", args=[record.pk]),
            icon_name="mail",
            priority=20,
        )
    ]
