"""Views on the registrations of one session: adding a person and notifying changes."""

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.people.backoffice.fields import PersonField
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, format_list
from cms.mail.counts import describe_planned_emails
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import CourseSession
from training.registration.question_fields import QuestionAndPayerFields
from training.registration.services import changes, speakers
from training.registration.services.notifications import needs_phone_call
from training.registration.services.registering import register_by_staff
from training.registration.services.speaker_notices import get_unnotified_speakers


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


class StaffRegistrationForm(QuestionAndPayerFields):
    person = PersonField()
    field_order = ("person",)
    complete = False


class StaffRegistrationView(CourseSessionActionView):
    """The action that registers a person who called or wrote, even outside the registration period."""

    permission_required = "add"
    label = "Inscrire une personne"
    email_opening = "registration_opening"
    icon = "plus"
    form_class = StaffRegistrationForm

    def get_consequences(self):
        left = self.session.places_left
        if left == 0:
            return ["La session est complète : la personne sera placée en liste d’attente et prévenue."]
        consequences = ["La personne reçoit la confirmation et une invitation pour son agenda."]
        if any(kind.capacity is not None for kind in self.session.get_ticket_types()):
            consequences.append(
                "Si son billet est complet, elle passe en liste d’attente. « Attribuer une place », sur son "
                "inscription, permet alors de dépasser la limite."
            )
        return consequences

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


class RegisterSpeakersView(CourseSessionActionView):
    """The action that gives the speakers of an event a free seat."""

    permission_required = "add"
    label = "Inscrire les intervenants"
    icon = "plus"

    def get_consequences(self):
        names = [str(person) for person in speakers.get_unregistered_speakers(self.session)]
        if not names:
            return ["Il n’y a aucun intervenant à inscrire."]
        ticket_type = speakers.get_speaker_ticket_type(self.session)
        ticket = f", avec le billet « {ticket_type} »" if ticket_type else ""
        access = "son code d’entrée" if self.session.has_on_site_slot else "le lien de connexion"
        return [
            f"Inscription gratuite{ticket} : {format_list(names)}.",
            f"Chacun reçoit par e-mail sa confirmation et {access}.",
            "Si la session est complète, des places sont ajoutées.",
        ]

    def perform(self, data):
        count = speakers.register_speakers(session=self.session, user=self.request.user)
        self.success_message = f"{format_count(count, 'intervenant inscrit')}."
        return self.session


class NotifyChangesView(CourseSessionActionView):
    """The action that e-mails the changes to a session now instead of waiting for the periodic job."""

    label = "Prévenir maintenant"
    icon = "mail"
    success_message = "les e-mails partent dans un instant."

    def get_consequences(self):
        changed = changes.get_unnotified_changes(self.session)
        news = dict.fromkeys(sentence for sentences in changed.values() for sentence in sentences)
        return [
            f"{describe_planned_emails(len(changed))}, avec la nouvelle invitation pour l’agenda.",
            *news,
            *self.describe_speakers(),
            "Si les dates ou le lieu changent, les auteurs de commandes et les payeurs qui ont reçu un "
            "document sont aussi prévenus.",
        ]

    def describe_speakers(self) -> list[str]:
        names = [
            person.formal_name for person in get_unnotified_speakers(self.session) if person.preferred_email
        ]
        return [f"Intervenants prévenus aussi : {format_list(names)}."] if names else []

    def perform(self, data):
        changes.notify_session_changes_later.enqueue(self.session.pk)
        return self.session
