"""The screens that create, edit and publish a course or an event that has one date, and that copy one."""

from datetime import date
from typing import Any, cast

from django import forms
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.people.models import User
from cms.backoffice import dashboard
from cms.backoffice.changes import diff_values, get_editable_values, get_stored_values
from cms.backoffice.fields import DateField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core import audit
from cms.core.dated import today
from cms.core.french import format_list
from training.catalogue import publishing, rules
from training.catalogue.backoffice.event_form import (
    DATE_INPUT,
    DECLARATION_NOTICE,
    PAST_DAY_MESSAGE,
    EventForm,
    get_event_form_class,
)
from training.catalogue.backoffice.event_scope import EventScopeFormMixin
from training.catalogue.backoffice.missing_section import MissingSectionMixin
from training.catalogue.backoffice.vacated_rows import warn_of_vacated_rows
from training.catalogue.event_access import filter_allowed, has_permission
from training.catalogue.models import Course, CourseSession, ProgrammeItem
from training.catalogue.section_pages import create_sections
from training.charter.backoffice.missing_items import get_form_url
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import (
    DECLARATION,
    get_review_reason,
    publish_on_declaration,
    require_review,
)
from training.registration.backoffice.notification_recipients import add_notify_field
from training.registration.backoffice.terms import terms as terms_viewset
from training.registration.models import Option, SignUpTerms

#: The rows that one click adds to the form, as the values of their fields.
PRESETS = {
    "tickets": [
        {"label": "Sur place"},
        {"label": "À distance", "is_remote": True},
        {"label": "Étudiant"},
        {"label": "Intervenant", "access": "staff"},
    ],
    "workshops": [{"label": "Ateliers au choix", "kind": "one", "required": True, "options": [{}, {}]}],
    "meal": [{"label": "Repas", "kind": "many", "required": False, "options": [{"label": "Déjeuner"}]}],
}


class UpcomingDayField(DateField):
    widget = DATE_INPUT

    def validate(self, day: date | None) -> None:
        super().validate(day)
        if day and day < today():
            raise ValidationError(PAST_DAY_MESSAGE)


class EventFormView(MissingSectionMixin, EventScopeFormMixin, ActionView):
    """The base of the two screens of the event's form."""

    form: EventForm
    template_name = "training/catalogue/backoffice/event_form.html"
    button_label = "Publier"
    #: Whether the form asks who pays, and offers to publish or to keep a draft.
    asks_funding = True
    #: The funding form, if it is the next step.
    funding_url = ""

    def get_form_class(self) -> type[EventForm]:
        return get_event_form_class()

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"user": self.request.user, "asks_funding": self.asks_funding}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"presets": PRESETS, "session": None}

    def get_detail_url(self, record: Course) -> str:
        return self.funding_url or self.form.session_form.instance.get_backoffice_url()

    def get_event_values(self) -> dict[str, Any]:
        """Save the new speakers and the picture, and return the arguments that both services take."""
        speakers, leads = self.form.save_speakers()
        session_form = self.form.session_form
        return {
            "course": self.form.build_course(),
            "session": session_form.save(commit=False),
            "periods": session_form.cleaned_data["periods"],
            "speakers": speakers,
            "leads": leads,
            "user": self.request.user,
        }

    def save_terms(self, course: Course) -> None:
        """Save the sign-up terms and the questions if they changed, as their own screen does."""
        form = self.form.terms_form
        if form is None or not form.has_changed():
            return
        user = self.request.user
        before = get_stored_values(SignUpTerms, form.instance.pk) if form.instance.pk else None
        form.instance.course = course
        terms = form.save()
        if before is None:
            audit.record(terms, "wagtail.create", user=user)
        else:
            changes = diff_values(terms, before, get_editable_values(terms))
            audit.record(terms, "backoffice.edit", changes=changes, user=user)
        terms_viewset.after_save(terms, user)

    def warn_of_rows_outside_hours(self, course: Course) -> None:
        """Name the saved rows of the programme and the workshops that the event's hours do not cover."""
        periods = self.form.session_form.cleaned_data["periods"]
        items = ProgrammeItem.objects.filter(course=course)
        options = Option.objects.filter(question__terms__course=course, is_withdrawn=False)
        labels = [
            item.title for item in items if not rules.is_within(periods, item.start, item.end, item.day)
        ]
        labels += [
            option.label
            for option in options
            if option.start and not rules.is_within(periods, option.start, option.end, option.day)
        ]
        if labels:
            names = format_list([f"« {label} »" for label in dict.fromkeys(labels)])
            messages.warning(
                self.request,
                f"En dehors des horaires annoncés : {names}. Si ce n’est pas voulu, corrigez les heures avec "
                "« Modifier ».",
            )

    def publish(self, course: Course, data: dict[str, Any]) -> None:
        """Publish on the user's declaration, unless the event is a draft or its funding must be signed."""
        user = self.request.user
        charter = cast(FundingCharter, latest_charter(course))
        create_sections(course, user)
        if charter.is_signed:
            return
        reason = require_review(charter=charter, has_company=data.get("funding") == "review", user=user)
        if self.form.is_draft:
            self.success_message = "le brouillon est enregistré. Rien n’est publié."
        elif data.get("funding") == "review" and user.has_perm("charter.change_fundingcharter"):
            self.funding_url = get_form_url(charter)
            self.success_message = "la fiche est enregistrée. Elle sera publiée une fois ce dossier signé."
        elif reason:
            self.shows_success_message = False
            messages.warning(
                self.request,
                f"« {course} » : la fiche est enregistrée, mais pas publiée. Le dossier de financement doit "
                f"être signé, car {reason}.",
            )
        else:
            publish_on_declaration(charter=charter, notify=data.get("notify", False), user=user)
            self.success_message = "la page est en ligne."


class CreateEventView(EventFormView):
    label = "Publier une formation ou un événement"
    permission_required = "add"

    def get_initial(self) -> dict[str, Any]:
        return publishing.get_course_defaults() | {"kind": Course.Kind.EVENT}

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"instance": Course(), "session": CourseSession()}

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> Course:
        course = publishing.create_course_with_session(themes=data["themes"], **self.get_event_values())
        self.save_terms(course)
        self.warn_of_rows_outside_hours(course)
        self.publish(course, data)
        return course


class EditEventView(EventFormView):
    label = "Modifier"
    permission_required = "change"
    edits_record = True
    success_message = "les modifications sont enregistrées."

    @cached_property
    def object(self) -> Course:
        courses = filter_allowed(Course.objects.with_next_session(), self.request.user)
        return get_object_or_404(courses.select_related("provider"), pk=self.kwargs["pk"])

    @cached_property
    def only_session(self) -> CourseSession | None:
        return publishing.get_only_session(self.object)

    @property
    def session(self) -> CourseSession:
        """The only session. A course that has none, or several, is led to its full form."""
        return cast(CourseSession, self.only_session)

    @cached_property
    def can_self_declare(self) -> bool:
        charter = latest_charter(self.object)
        return charter is None or not (charter.state == CharterState.SUBMITTED or get_review_reason(charter))

    @property
    def asks_funding(self) -> bool:  # type: ignore[override]
        return self.can_self_declare and not (self.object.is_online or self.session.has_ended())

    @property
    def button_label(self) -> str:  # type: ignore[override]
        return "Publier" if self.asks_funding else "Enregistrer"

    @transaction.atomic
    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Lock the rows before reading them, so that saving undoes no sign-up made meanwhile."""
        user = cast(User, request.user)
        if not (self.user_has_permission("change") and has_permission(user, CourseSession, "change")):
            raise PermissionDenied
        if request.method == "POST":
            sessions = CourseSession.objects.filter(course=kwargs["pk"]).order_by("pk")
            list(sessions.select_for_update(of=("self",), no_key=True))
            list(Course.objects.filter(pk=kwargs["pk"]).select_for_update(of=("self",), no_key=True))
        if self.only_session is None:
            return redirect("course:edit", self.object.pk)
        return super().dispatch(request, *args, **kwargs)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"instance": self.object, "session": self.session}

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        return add_notify_field(form, self.object) if self.can_self_declare else form

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"session": self.session}

    def get_page_subtitle(self) -> str:
        return str(self.object)

    def get_back_url(self) -> str:
        return self.session.get_backoffice_url()

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return [{"url": self.get_back_url(), "label": "Fiche"}, {"url": "", "label": self.label}]

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> Course:
        asks_funding = self.asks_funding
        notify = data.get("notify", False)
        with warn_of_vacated_rows(self.request, self.object):
            self.save_terms(self.object)  # First, because a change of speakers rewrites the workshops.
            course = publishing.update_course_with_session(notify=notify, **self.get_event_values())
        self.warn_of_rows_outside_hours(course)
        if asks_funding:
            self.publish(course, data)
        return course


class DeclarationForm(forms.Form):
    declares = forms.BooleanField(label=DECLARATION, help_text=DECLARATION_NOTICE)


class DeclareNoFundingView(MissingSectionMixin, TransitionView):
    """The action that publishes a saved course, or its latest changes, on the user's declaration."""

    label = "Publier sans financement industriel"
    button_label = "Publier"
    form_class = DeclarationForm
    success_message = "la page est en ligne."
    consequences = [
        "La page paraît aussitôt sur le site.",
        "Les intervenants qui n’ont pas déclaré leurs liens d’intérêts depuis un an y sont invités par "
        "e-mail.",
    ]

    @classmethod
    def is_possible(cls, course):
        charter = latest_charter(course)
        return charter is not None and not charter.is_signed

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        return add_notify_field(super().get_form(form_class), self.object)

    def perform(self, data):
        publish_on_declaration(
            charter=latest_charter(self.object), notify=data.get("notify", False), user=self.request.user
        )
        return self.object


class DuplicateForm(forms.Form):
    title = Course._meta.get_field("title").formfield()
    first_day = UpcomingDayField(label="Date", help_text="Le premier jour, s’il y en a plusieurs.")


class DuplicateCourseView(TransitionView):
    slug = "dupliquer"
    label = "Dupliquer"
    icon = "copy"
    permission_required = "add"
    form_class = DuplicateForm
    success_message = "la copie est créée. Vérifiez-la, puis publiez-la."
    consequences = [
        "Le programme, les intervenants, les conditions d’inscription, ainsi que les horaires et le lieu de "
        "la dernière session sont repris.",
        "Les inscriptions et les financements ne sont pas repris.",
    ]

    def get_initial(self):
        return {"title": self.object.title}

    def perform(self, data):
        return publishing.duplicate_course(course=self.object, user=self.request.user, **data)


dashboard.register_quick_link(
    CreateEventView.label, "course:publish", icon="plus", permission="catalogue.add_course"
)
