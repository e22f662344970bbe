"""The « S’inscrire » page, where users register themselves for a session."""

from django.contrib import messages
from django.http import Http404
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import FormView

from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.site_sections import require_section_access
from training.catalogue.models import CataloguePage, CourseSession
from training.catalogue.rules import SessionStatus
from training.registration.forms import SignUpForm
from training.registration.rules.deadlines import compute_cancellation_deadline
from training.registration.rules.lifecycle import State
from training.registration.services.registering import CLOSED_SESSION_MESSAGES, register
from training.registration.services.seats import is_online
from training.registration.services.terms import get_sign_up_terms

SUCCESS_MESSAGES = {
    State.PENDING: "Votre demande a bien été reçue. Vous recevrez un e-mail dès sa validation.",
    State.CONFIRMED: (
        "Votre place est réservée. Vous allez recevoir un e-mail avec une invitation pour votre agenda."
    ),
    State.WAITING: "La session est complète : vous êtes sur la liste d’attente.",
}


class RegisterForSessionView(PersonalAreaMixin, FormView):
    title = "S’inscrire à une formation"
    template_name = "registration/espace/register.html"
    form_class = SignUpForm
    needs_person = True

    @cached_property
    def session(self) -> CourseSession:
        require_section_access(self.request, CataloguePage)
        sessions = CourseSession.objects.dated().filter(course__provider__is_network=True)
        session = sessions.filter(pk=self.kwargs["pk"]).select_related("course__sign_up_terms").first()
        if session is None:
            raise Http404
        return session

    @cached_property
    def terms(self):
        return get_sign_up_terms(self.session.course)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {
            "person": self.person,
            "terms": self.terms,
            "session": self.session,
        }

    def get_context_data(self, **kwargs):
        session, status = self.session, self.session.status()
        if not is_online(session):
            raise Http404
        existing = session.registrations.not_withdrawn().filter(person=self.person).first()
        deadline = compute_cancellation_deadline(session.starts_at, self.terms.deadline_settings)
        return super().get_context_data(**kwargs) | {
            "session": session,
            "course_title": session.course.public_title(),
            "timetable": session.timetable,
            "known": existing,
            "closed": "" if status.accepts_registrations else CLOSED_SESSION_MESSAGES[status],
            "full": status == SessionStatus.FULL and not self.terms.is_moderated,
            "is_moderated": self.terms.is_moderated,
            "represents": Organisation.objects.represented_by(self.request.user).exists(),
            "cancel_before": deadline if deadline > timezone.now() else None,
        }

    def form_valid(self, form):
        if is_rate_limited(self.request, "training_registration"):
            return too_many_requests(self.request)
        try:
            registration, created = register(
                session=self.session,
                person=self.person,
                user=self.request.user,
                **form.get_registration_values(),
            )
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.form_invalid(form)
        if created:
            messages.success(self.request, SUCCESS_MESSAGES[registration.state])
        else:
            messages.info(
                self.request, "Vous avez déjà une inscription à cette session. Elle n’a pas été modifiée."
            )
        return redirect("espace_registration", pk=registration.pk)
