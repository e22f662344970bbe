"""The attendee list that the ANDPC requires for a continuing professional development (DPC) session."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING

from django import forms
from django.db.models import Model, QuerySet
from django.urls import path, reverse
from wagtail import hooks
from wagtail.admin.widgets.button import Button
from wagtail.permission_policies import ModelPermissionPolicy

from cms.backoffice import detail_buttons
from cms.backoffice.display import link_to_record
from cms.documents import exports
from training.catalogue.models import CourseSession
from training.quality.services import set_dpc_number
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.models import Registration
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User


COLUMN_HEADINGS = ["N° RPPS", "Nom", "Prénom", "Profession", "Heures suivies"]


def get_attendees(session: CourseSession) -> QuerySet[Registration]:
    """Return the registrations of the people who attended, ordered by name."""
    attended = session.registrations.filter(state=State.ATTENDED, person__isnull=False)
    return (
        attended.select_related("person", "profession")
        .prefetch_related("certificates")
        .order_by("person__search_text", "pk")
    )


def get_attendee_row(registration: Registration) -> list[str | Decimal]:
    person = registration.participant
    valid = [certificate for certificate in registration.certificates.all() if certificate.revoked_at is None]
    hours = valid[0].hours if valid else Decimal(0)
    return [person.rpps or "", person.last_name, person.first_name, str(registration.profession or ""), hours]


class DpcNumberForm(forms.Form):
    number = forms.CharField(
        label="N° de session",
        max_length=30,
        help_text="Attribué par l’ANDPC lors de la déclaration de la session.",
    )


class SessionDpcView(CourseSessionActionView):
    """The DPC number form and the attendee list of a session. `?export=csv|xlsx` downloads the list."""

    model = Registration
    permission_policy = ModelPermissionPolicy(Registration)  # Managing events is not enough.
    label = "Liste pour l’ANDPC"
    icon = "group"
    button_label = "Enregistrer"
    template_name = "training/quality/backoffice/dpc.html"
    form_class = DpcNumberForm
    index_url_name = "coursesession:index"
    success_message = "le numéro est enregistré."

    def get(self, request, *args, **kwargs):
        kind = request.GET.get("export")
        if kind not in ("csv", "xlsx"):
            return super().get(request, *args, **kwargs)
        course = self.session.course
        number = self.number()
        rows = [
            [course.dpc_action, number, *get_attendee_row(registration)]
            for registration in get_attendees(self.session)
        ]
        name = f"DPC {course.dpc_action} {number}".strip()
        return exports.spreadsheet_response(
            kind, name, ["N° d’action", "N° de session", *COLUMN_HEADINGS], rows, in_memory=True
        )

    def number(self):
        dpc = getattr(self.session, "dpc", None)
        return dpc.number if dpc else ""

    def get_initial(self):
        return {"number": self.number()}

    def get_context_data(self, **kwargs):
        registrations = list(get_attendees(self.session))
        people = [registration.participant for registration in registrations]
        without_number = [link_to_record(person) for person in people if not person.rpps]
        unverified = [link_to_record(person) for person in people if person.has_unverified_identity]
        return super().get_context_data(**kwargs) | {
            "headings": COLUMN_HEADINGS,
            "rows": [get_attendee_row(registration) for registration in registrations],
            "action": self.session.course.dpc_action,
            "without_number": without_number,
            "unrecognised": unverified,
        }

    def perform(self, data):
        set_dpc_number(session=self.session, user=self.request.user, **data)
        return self.session

    def get_detail_url(self, record):
        return reverse("training_dpc", args=[self.session.pk])


@hooks.register("register_admin_urls")
def register_dpc_urls():
    return [path("dpc/<int:pk>/", SessionDpcView.as_view(), name="training_dpc")]


@detail_buttons.register
def dpc_button(record: Model, user: User) -> list[Button]:
    """Add the ANDPC list button to a session's detail page, if its course has a DPC action number."""
    if not isinstance(record, CourseSession) or not record.course.dpc_action:
        return []
    if not user.has_perm("registration.change_registration"):
        return []
    return [
        Button(
            SessionDpcView.label,
            url=reverse("training_dpc", args=[record.pk]),
            icon_name="group",
            priority=20,
        )
    ]
