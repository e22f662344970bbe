"""A participant's page for their own registration, shared by Mon espace and the e-mailed link."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.contrib import messages
from django.db.models import QuerySet, prefetch_related_objects
from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404

from cms.backoffice.uploaded_documents import document_response
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from cms.core.primary_keys import parse_pk
from cms.documents.qr_codes import qr_code_data_url
from cms.mail.calendar import make_download_response
from training.billing.models import Fee
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course, SessionMaterial
from training.registration.forms import ColleagueForm, ParticipantNeedsForm
from training.registration.models import Registration
from training.registration.question_fields import QuestionFields
from training.registration.rules.lifecycle import State
from training.registration.services import (
    cancelling,
    order_amendments,
    order_claims,
    registering,
    replacing,
    waiting_list,
)
from training.registration.services.attendance import EXPECTED_STATES
from training.registration.services.feedback import get_open_questionnaire
from training.registration.services.invitations import get_calendar_events
from training.registration.services.links import get_badge_url
from training.registration.services.notifications import get_cancellation_deadline
from training.registration.services.options import change_choices
from training.registration.services.terms import get_sign_up_terms

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


CancellationReason = Registration.CancellationReason
PARTICIPANT_REASONS = (
    CancellationReason.WORK,
    CancellationReason.PERSONAL,
    CancellationReason.OTHER_DATE,
    CancellationReason.MISTAKE,
)
SUCCESS_MESSAGES = {
    "accept": "Votre place est réservée.",
    "decline": "Vous avez refusé cette place.",
    "take": "Votre place est réservée.",
    "cancel": "Votre inscription est annulée.",
    "say": "Vos informations sont enregistrées.",
    "choose": "Vos choix sont enregistrés.",
    "join_order": "Votre place fait maintenant partie de cette commande.",
    "stay_apart": "Votre inscription reste à part, telle quelle.",
    "replace": "Votre place a été transférée à {first_name} {last_name}, qui recevra un e-mail.",
}


class CancelRegistrationForm(forms.Form):
    reason = forms.ChoiceField(
        label="Motif", choices=[(reason.value, reason.label) for reason in PARTICIPANT_REASONS]
    )


class RegistrationActionsMixin:
    """A TemplateView mixin that shows a registration and handles the participant's actions on POST.

    The view must set `self.registration` and define done(), which returns the response after a successful
    action.
    """

    request: HttpRequest
    registration: Registration
    refused = ""

    def get(self, request, *args, **kwargs):
        """Show the page, or download a day's calendar file (`?agenda=1`) or slides (`?support=12`)."""
        if "support" in request.GET:
            material = get_object_or_404(self.get_materials(), pk=parse_pk(request.GET["support"]))
            return document_response(material.file, material.title)
        if "agenda" not in request.GET:
            return super().get(request, *args, **kwargs)
        for number, event in enumerate(get_calendar_events(self.registration), 1):
            if request.GET["agenda"] == str(number):
                return make_download_response(event)
        raise Http404

    def get_materials(self) -> QuerySet[SessionMaterial]:
        """Return the files of the session, which are for those who had a seat."""
        materials = SessionMaterial.objects.filter(session=self.registration.session)
        return materials if self.registration.state in EXPECTED_STATES else materials.none()

    def get_context_data(self, **kwargs):
        registration = self.registration
        session = registration.session
        prefetch_related_objects([session], "slots", "course__ticket_types")
        terms = get_sign_up_terms(session.course)
        is_confirmed = registration.state == State.CONFIRMED
        can_cancel = registration.state in State.upcoming() and cancelling.can_cancel_online(registration)
        is_late = cancelling.is_late_for_refund(registration)
        cancel_before = get_cancellation_deadline(registration)
        certificate = registration.certificates.filter(revoked_at=None).first()
        questionnaire = get_open_questionnaire(registration)
        can_add_to_calendar = is_confirmed and not session.has_ended()
        # An offered seat has its own button to decline it.
        is_cancel_form_useful = not session.has_started() and registration.state != State.OFFERED
        shows_deadline = is_confirmed and cancel_before is not None and not is_late
        forms_by_operation = self.get_forms()
        context = {
            "registration": registration,
            "session": session,
            "course_title": session.course.public_title(),
            "timetable": registration.timetable,
            "connections": session.connections if is_confirmed else {},
            "replay_url": session.replay_url if registration.state in EXPECTED_STATES else "",
            "materials": self.get_materials() if session.has_started() else [],
            "course_address": self._get_course_url(session),
            "over": session.has_started(),
            "ended": session.has_ended(),
            "rank": self._get_waiting_rank(registration),
            "claims": order_claims.get_claims_on(registration),
            "rule": terms.get_priority_display(),
            "can_add_to_calendar": can_add_to_calendar,
            "has_buttons": bool(certificate or questionnaire or can_add_to_calendar),
            "may_cancel": can_cancel,
            "is_cancel_form_useful": is_cancel_form_useful,
            "shows_deadline": shows_deadline,
            "is_late": is_late,
            "cancel_before": cancel_before,
            "certificate": certificate,
            "questionnaire": questionnaire,
            "badge": qr_code_data_url(get_badge_url(registration)) if registration.has_entry_code else "",
            "others": self._get_other_participant_names(registration, session),
            "refused": self.refused,
            "must_choose": self._lacks_required_choice(forms_by_operation["choose"]),
            "forms": forms_by_operation,
        }
        return super().get_context_data(**kwargs) | context

    def get_forms(self) -> dict[str, forms.Form | None]:
        """Return the form of each operation that has one, or None where it is not offered any more.

        The submitted one is bound. The general public is not asked for their needs, because the answers could
        reveal a patient's health.
        """
        registration = self.registration
        session = self.registration.session
        data = {self.request.POST.get("operation"): self.request.POST}
        is_open = registration.state in State.upcoming()
        needs = ParticipantNeedsForm(
            data.get("say"),
            terms=get_sign_up_terms(session.course),
            initial={name: getattr(registration, name) for name in ("needs", "diet", "shares_name")},
        )
        if registration.is_remote:
            needs.fields.pop("diet", None)
        choices = QuestionFields(data.get("choose"), session=session, registration=registration)
        can_state_needs = is_open and not session.course.is_for_general_public
        can_choose = is_open and bool(choices.fields) and not session.has_started()
        can_transfer = replacing.can_transfer_own_seat(registration)
        return {
            "cancel": CancelRegistrationForm(data.get("cancel")),
            "say": needs if can_state_needs else None,
            "choose": choices if can_choose else None,
            "replace": ColleagueForm(data.get("replace")) if can_transfer else None,
        }

    def _lacks_required_choice(self, form: forms.Form | None) -> bool:
        """Return whether a required question has no answer, as after its workshop was withdrawn."""
        if form is None or self.registration.is_remote:
            return False
        return any(field.required and not field.initial for field in form.fields.values())

    @staticmethod
    def _get_waiting_rank(registration: Registration) -> int | None:
        """Return the position on the waiting list, starting at 1, or None for somebody who is not on it."""
        if registration.state != State.WAITING:
            return None
        waiting = waiting_list.get_waiting_registrations(registration.session)
        if registration.ticket_type and registration.ticket_type.capacity is not None:
            waiting = waiting.filter(ticket_type=registration.ticket_type)
        waiting_ids = list(waiting.values_list("pk", flat=True))
        return waiting_ids.index(registration.pk) + 1 if registration.pk in waiting_ids else None

    @staticmethod
    def _get_other_participant_names(registration: Registration, session: CourseSession) -> list[str]:
        """Return the names of the other participants who agreed to share them."""
        if registration.state not in State.holding():
            return []
        others = session.registrations.holding().filter(shares_name=True, person__isnull=False)
        others = others.exclude(pk=registration.pk).select_related("person").order_by("person__search_text")
        return [other.person.formal_name for other in others]

    @staticmethod
    def _get_course_url(session: CourseSession) -> str:
        """Return the URL of the course page, or "" if it has none."""
        has_page = Course.objects.filter(pk=session.course_id).with_page().exists()
        return f"{get_catalogue_url()}{session.course.slug}/" if has_page else ""

    def post(self, request, *args, **kwargs):
        action = request.POST.get("operation", "")
        form = self.get_forms().get(action, forms.Form({}))
        if form is None or action not in SUCCESS_MESSAGES:
            self.refused = "Cette action n’est plus possible en ligne : écrivez au contact de la formation."
        elif form.is_valid():
            try:
                outcome = self.perform(action, form)
            except BusinessRuleError as error:
                self.refused = str(error)
                self.registration.refresh_from_db()
            else:
                message = SUCCESS_MESSAGES[action].format(**form.cleaned_data)
                messages.success(request, f"{message} {outcome}".strip())
                return self.done()
        return self.render_to_response(self.get_context_data())

    def _answer_claim(self, *, accept: bool) -> None:
        """Answer the order that the form names. After a double click, it no longer awaits an answer."""
        for claim in order_claims.get_claims_on(self.registration):
            if str(claim.pk) == self.request.POST.get("claim"):
                order_amendments.answer_claim(claim=claim, accept=accept, user=self.account)

    @property
    def account(self) -> User | None:
        """The logged-in user, or None for an anonymous visitor who followed an e-mailed link."""
        return self.request.user if self.request.user.is_authenticated else None

    def perform(self, action: str, form: forms.Form) -> str:
        """Perform an action, and return what the success message must add, if anything."""
        registration = self.registration
        user = self.account
        if action == "cancel":
            cancelling.cancel(registration=registration, reason=form.cleaned_data["reason"], user=user)
        elif action == "say":
            registering.update_preferences(registration=registration, **form.get_registration_values())
        elif action == "choose":
            return self._change_choices(form.get_choices())
        elif action == "replace":
            replacing.replace_by_colleague(registration=registration, newcomer=form.newcomer, user=user)
        elif action in ("join_order", "stay_apart"):
            self._answer_claim(accept=action == "join_order")
        elif action == "take":
            registering.claim_seat(registration=registration, user=user)
        elif action == "accept":
            cancelling.accept(registration=registration, user=user)
        elif action == "decline":
            cancelling.decline(registration=registration, user=user)
        return ""

    def _change_choices(self, choices: dict) -> str:
        """Save the choices, and say what they cost. Only who pays alone reads about the documents."""
        previous_price = self.registration.agreed_price
        reissue = change_choices(registration=self.registration, user=self.account, **choices)
        fee = Fee.objects.filter(registration=self.registration).first()
        if fee is None or fee.price == previous_price:
            return ""
        sentences = [f"Le prix passe de {euros(previous_price)} à {euros(fee.price)}."]
        sentences += reissue.for_person(self.registration.participant.pk).describe_own_balance()
        return " ".join(sentences)
