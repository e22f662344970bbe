"""Views on the registrations of one session: bulk actions, adding a person and notifying changes."""

from django import forms
from django.db.models import Exists, F, OuterRef, Q
from django.db.models.functions import Coalesce
from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.coreutils import multigetattr

from association.meetings.emails import describe_email_count
from association.organisations.models import Organisation
from association.people.backoffice.fields import PersonField
from association.people.models import Affiliation
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS
from cms.documents.exports import spreadsheet_response
from training.billing.backoffice.detail_sections import get_billing_statuses
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import CourseSession
from training.registration.backoffice.answers import get_answer_columns
from training.registration.question_fields import QuestionAndPayerFields
from training.registration.rules.lifecycle import State
from training.registration.services import bulk_actions, changes
from training.registration.services.bulk_actions import BulkAction
from training.registration.services.notifications import needs_phone_call
from training.registration.services.registering import register_by_staff


def get_price_warnings(session: CourseSession) -> dict[int, str]:
    """Return a warning, by registration id, for each members' price that rests on an unconfirmed post."""
    if not session.course.has_member_price:
        return {}
    members = Organisation.objects.members().values("pk")
    confirmed_posts = Affiliation.objects.filter(
        Q(end_on=None) | Q(end_on__gt=OuterRef("asked_at__date")),
        person=OuterRef("person"),
        person__to_confirm="",
        organisation=OuterRef("organisation"),
    )
    rows = session.registrations.alias(
        seat_price=Coalesce(F("fee__price") - F("fee__options_price"), ZERO_EUROS)
    ).filter(
        Q(organisation__in=members) | Q(organisation__parent__in=members),
        ~Exists(confirmed_posts),
        seat_price__lt=session.course.price,
    )
    return dict.fromkeys(
        rows.exclude(state=State.CANCELLED).values_list("pk", flat=True), "prix adhérent, poste non confirmé"
    )


class CourseSessionMixin:
    """A mixin for views whose `pk` URL argument identifies a session."""

    permission_required = "change"

    @cached_property
    def session(self) -> CourseSession:
        sessions = filter_allowed(CourseSession.objects.select_related("course__provider"), self.request.user)
        return get_object_or_404(sessions, pk=self.kwargs["pk"])


class CourseSessionActionView(CourseSessionMixin, ActionView):
    """The base view for an action on a session, which returns to the session's detail page."""

    def get_page_subtitle(self):
        return str(self.session)

    def get_back_url(self):
        return self.session.get_backoffice_url()

    def get_detail_url(self, record):
        return self.get_back_url()

    def get_extra_breadcrumbs(self):
        return [{"url": self.get_back_url(), "label": "Session"}, {"url": "", "label": self.label}]


class RegistrationBulkActionForm(forms.Form):
    registrations = forms.ModelMultipleChoiceField(
        label="Inscriptions",
        queryset=None,
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Cochez au moins une personne."},
    )
    act = forms.ChoiceField(label="Action", choices=BulkAction, widget=forms.RadioSelect)
    subject = forms.CharField(label="Objet de l’e-mail", max_length=150, required=False)
    text = forms.CharField(
        label="Message",
        max_length=5000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text="« Bonjour » et le nom de chaque personne sont ajoutés automatiquement.",
    )

    def __init__(self, *args, rows, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["registrations"].queryset = rows

    def clean(self):
        data = super().clean()
        if data.get("act") == BulkAction.WRITE and not (
            data.get("subject", "").strip() and data.get("text", "").strip()
        ):
            raise forms.ValidationError("Saisissez l’objet et le texte de l’e-mail.")
        return data


class SessionRegistrationsView(CourseSessionActionView):
    """The list of a session's registrations, where staff apply a bulk action or send an e-mail."""

    label, icon = "Inscriptions de la session", "tick-inverse"
    button_label = "Appliquer aux personnes cochées"
    template_name = "backoffice/registration/session.html"
    form_class = RegistrationBulkActionForm
    success_message = "l’action a été appliquée."

    @property
    def rows(self):
        rows = self.session.registrations.select_related("person", "organisation", "profession")
        rows = rows.prefetch_related("options")
        return rows.exclude(person=None).order_by("state", "-priority", "queued_at", "pk")

    def get(self, request, *args, **kwargs):
        file_format = request.GET.get("export")
        return (
            self.export(file_format)
            if file_format in ("csv", "xlsx")
            else super().get(request, *args, **kwargs)
        )

    def export(self, file_format: str) -> HttpResponseBase:
        """Return a spreadsheet of the registrations, with their price and a column per question or option."""
        registrations = self.rows.select_related("fee").prefetch_related("options__question")
        columns = [
            *self.viewset.get_export_columns(self.request.user),
            ("Prix", "agreed_price"),
            *get_answer_columns(self.session, registrations),
        ]
        if warnings := get_price_warnings(self.session):
            columns.append(("À vérifier", lambda row: warnings.get(row.pk, "")))
        rows = [
            [cell(row) if callable(cell) else multigetattr(row, cell) for _, cell in columns]
            for row in registrations
        ]
        return spreadsheet_response(
            file_format, f"Inscrits {self.session.course.slug}", [heading for heading, _ in columns], rows
        )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"rows": self.rows}

    def get_context_data(self, **kwargs):
        form = kwargs.get("form") or self.get_form()
        selected = set(form["registrations"].value() or ())
        billing_statuses = get_billing_statuses(self.session)
        for pk, warning in get_price_warnings(self.session).items():
            billing_statuses[pk] = " · ".join(filter(None, [billing_statuses.get(pk), warning]))
        rows = [(row, str(row.pk) in selected, billing_statuses.get(row.pk, "")) for row in self.rows]
        return super().get_context_data(**kwargs | {"form": form}) | {"rows": rows, "session": self.session}

    def perform(self, data):
        result = bulk_actions.apply_to_all(
            registrations=list(data["registrations"]),
            action=BulkAction(data["act"]),
            subject=data["subject"],
            text=data["text"],
            user=self.request.user,
        )
        self.success_message = str(result)
        return self.session

    def get_detail_url(self, record):
        return reverse("registration:session", args=[self.session.pk])


class StaffRegistrationForm(QuestionAndPayerFields):
    person = PersonField()
    field_order = ("person",)
    complete = False


class StaffRegistrationView(CourseSessionActionView):
    """The action that registers a person who called or wrote, even outside the registration period."""

    permission_required = "add"
    label, icon = "Inscrire une personne", "plus"
    form_class = StaffRegistrationForm

    def get_consequences(self):
        left = self.session.places_left
        if left == 0:
            return ["La session est complète : la personne sera placée en liste d’attente et prévenue."]
        return ["La personne reçoit la confirmation et une invitation pour son agenda."]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"session": self.session}

    def perform(self, data):
        person = data["person"]
        registration, created = register_by_staff(
            session=self.session,
            person=person,
            fee=self.form.fee(),
            user=self.request.user,
            **self.form.get_choices(),
        )
        if not created:
            raise BusinessRuleError(f"{person} a déjà une inscription à cette session.")
        self.success_message = f"{registration.get_state_display().lower()}."
        if needs_phone_call(person):
            self.success_message += " Sans adresse e-mail, la personne est à prévenir par téléphone."
        return registration


class NotifyChangesView(CourseSessionActionView):
    """The action that e-mails the changes to a session now instead of waiting for the periodic job."""

    label, icon = "Prévenir maintenant", "mail"

    def get_consequences(self):
        changed = changes.get_unnotified_changes(self.session)
        news = dict.fromkeys(sentence for _, sentences in changed for sentence in sentences)
        return [f"{describe_email_count(len(changed))}, avec la nouvelle invitation pour l’agenda.", *news]

    def perform(self, data):
        self.success_message = (
            f"{describe_email_count(changes.notify_session_changes(session=self.session)).lower()}."
        )
        return self.session
