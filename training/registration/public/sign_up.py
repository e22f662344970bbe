"""The views that show and receive the sign-up form, and the page where a guest confirms it."""

from django.contrib import messages
from django.http import HttpRequest, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.utils import timezone
from django.utils.datastructures import MultiValueDict
from django.utils.decorators import method_decorator
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt, csrf_protect
from django.views.decorators.http import require_safe
from django.views.generic import TemplateView

from association.people.espace.pages import get_linked_person
from cms.core import shared_cache
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from cms.security import cookies
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.site.pages.sections.site_sections import require_section_access
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.availability import count_available_seats
from training.catalogue.models import CataloguePage, CourseSession
from training.catalogue.rules import SessionStatus
from training.registration.forms import build_sign_up_form, get_form_data
from training.registration.models import Registration, SignUpRequest
from training.registration.order_forms import OrderForm
from training.registration.rules.lifecycle import State
from training.registration.rules.seats import HOLD_DURATION
from training.registration.services import guests, orders, seats
from training.registration.services.links import RegistrationLink
from training.registration.services.registering import CLOSED_SESSION_MESSAGES, register
from training.registration.services.terms import get_sign_up_terms
from training.registration.workplace import suggest_workplaces

SUCCESS_MESSAGES = {
    State.PENDING: "Votre demande a bien été reçue. Vous recevrez un e-mail dès sa validation.",
    State.CONFIRMED: (
        "Votre place est réservée. Vous allez recevoir un e-mail avec une invitation pour votre agenda."
    ),
    State.WAITING: "C’est complet : vous êtes sur la liste d’attente.",
}
#: This cookie names the request that a guest has just sent, so that they can correct its e-mail address.
SENT_REQUEST_COOKIE = cookies.add_secure_prefix("sign_up")


def get_public_catalogue_url() -> str:
    """Return the URL of the catalogue, or "" if it is not public, usually without a query."""
    return shared_cache.cached("registration.catalogue_url", get_catalogue_url)


def get_public_session_or_404(request: HttpRequest, pk: int) -> CourseSession:
    """Return a dated session of the network that this visitor may see on the site.

    The instance comes from a cache. The services reload it under a lock.
    """
    if not get_public_catalogue_url():
        require_section_access(request, CataloguePage)

    def load() -> CourseSession:
        sessions = CourseSession.objects.online().dated().filter(course__provider__is_network=True)
        sessions = sessions.select_related("course__sign_up_terms").prefetch_related("course__ticket_types")
        return get_object_or_404(sessions, pk=pk)

    return shared_cache.cached(f"registration.session.{pk}.{timezone.localdate()}", load)


class SignUpPage(TemplateView):
    """The base of the pages that show a sign-up form under the facts of `self.session`."""

    session: CourseSession

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "session": self.session,
            "course_title": self.session.course.public_title(),
            "timetable": self.session.timetable,
            "available_seats": lambda: count_available_seats(self.session),
            "closed": CLOSED_SESSION_MESSAGES.get(self.session.status()),
        }

    def render_form(self, form, error=None):
        """Render the page with a form, and with the BusinessRuleError that refused it, if any."""
        if error:
            form.add_error(None, str(error))
        return self.render_to_response(self.get_context_data(form=form))

    def add_result_message(self, registration, created):
        if created:
            messages.success(self.request, SUCCESS_MESSAGES[registration.state])
        elif order := registration.order:
            messages.info(
                self.request,
                f"{order.ordered_by} a déjà commandé votre place à cette session. Si vous ne voulez pas de "
                "cette commande, annulez cette inscription, puis inscrivez-vous de nouveau.",
            )
        else:
            messages.info(
                self.request, "Vous avez déjà une inscription à cette session. Elle n’a pas été modifiée."
            )


@method_decorator([csrf_exempt, never_cache], name="dispatch")
class SignUpView(SignUpPage):
    """The sign-up form of one session, on a page of its own.

    The guest form has no CSRF token, because a cached landing page may show it. It needs none: it
    never acts for the signed-in user, and only sends a link to the address typed.
    """

    template_name = "training/registration/sign_up.html"

    def dispatch(self, request, pk):
        self.session = get_public_session_or_404(request, pk)
        return super().dispatch(request)

    def get_request_to_correct(self) -> SignUpRequest | None:
        """With `?corriger=1`, return the unconfirmed request that this browser has just sent."""
        if "corriger" not in self.request.GET:
            return None
        pk = self.request.get_signed_cookie(SENT_REQUEST_COOKIE, default=None, max_age=HOLD_DURATION)
        return SignUpRequest.objects.filter(guests.UNCONFIRMED, pk=pk, session=self.session).first()

    def start_order(self, data):
        person = get_linked_person(self.request.user)
        return self.render_form(OrderForm.start(data, session=self.session, person=person))

    def get(self, request):
        if sent := self.get_request_to_correct():
            data = MultiValueDict(sent.form_data)
            if sent.ordered_by:
                return self.render_form(OrderForm(data, session=self.session))
            return self.render_form(build_sign_up_form(self.session, None, data))
        return self.start_order(request.POST) if "plusieurs" in request.GET else self.render_form(None)

    def post(self, request):
        data = request.POST
        is_order = "line_keys" in request.POST
        if "add" in data and not is_order:
            return self.start_order(data)
        person = None if is_order or "email" in data else get_linked_person(request.user)
        if is_order:
            form = OrderForm(data, session=self.session)
        else:
            form = build_sign_up_form(self.session, person, data)
        if (is_order and form.is_draft) or not form.is_valid():
            return self.render_form(form)
        try:
            return self.register_user(request, person, form) if person else self.email_guest(request, form)
        except BusinessRuleError as error:
            return self.render_form(form, error)

    @method_decorator(csrf_protect)
    def register_user(self, request, person, form):
        if is_rate_limited(request, "training_registration"):
            return too_many_requests(request)
        registration, created = register(
            session=self.session, person=person, user=request.user, **form.get_registration_values()
        )
        self.add_result_message(registration, created)
        return redirect("espace_registration", pk=registration.pk)

    def email_guest(self, request, form):
        ordered_by = form.cleaned_data.get("ordered_by", "")
        email = form.cleaned_data["orderer_email" if ordered_by else "email"]
        purchase = "commande" if ordered_by else "inscription"
        message = f"Dernière étape : ouvrez l’e-mail envoyé à {email} et confirmez votre {purchase}."
        catalogue_url = get_public_catalogue_url()
        url = f"{catalogue_url}{self.session.course.slug}/" if catalogue_url else request.path
        response = redirect(f"{url}?envoye={self.session.pk}")
        if not form.is_honeypot_filled:
            sign_up = guests.request_sign_up(
                session=self.session,
                email=email,
                ordered_by=ordered_by,
                ticket_type=None
                if ordered_by
                else form.get_ticket_type(form.cleaned_data.get("organisation")),
                form_data=get_form_data(form, *getattr(form, "lines", ())),
                ip_key=get_ip_key(request),
                replaces=self.get_request_to_correct(),
            )
            if ordered_by and orders.get_own_orders(request.user).contains(sign_up):
                return redirect(guests.OrderLink(sign_up).path)  # The account has proved this address.
            response.set_signed_cookie(
                SENT_REQUEST_COOKIE,
                sign_up.pk,
                max_age=HOLD_DURATION,
                path=request.path,
                **cookies.get_secure_options(),
            )
            if sign_up.holds_seat(timezone.now()):
                message += f" Votre place est retenue pendant {HOLD_DURATION.seconds // 60} minutes."
        messages.info(request, message)
        return response


class ConfirmSignUpView(PersonalLinkMixin, SignUpPage):
    """The page of the e-mailed link. It shows a button until the guest confirms, then their registration."""

    template_name = "training/registration/confirm_sign_up.html"
    link_class = guests.SignUpLink
    target_name = "sign_up"
    invalid_link_template = "training/registration/invalid_link.html"

    @property
    def session(self):
        return self.sign_up.session

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        form = context["form"]
        is_full = form.is_valid() and form.is_chosen_ticket_full
        context["will_wait"] = is_full and not get_sign_up_terms(self.session.course).is_moderated
        future_seat = Registration(session=self.session, ticket_type=form.chosen_ticket_type)
        context["timetable"] = future_seat.timetable
        if self.sign_up.holds_seat(timezone.now()):
            context["available_seats"] = None  # The guest has a seat, even if there is none for others.
            if self.session.status() == SessionStatus.CLOSED:
                context["closed"] = None
        return context

    def get_form(self):
        """Return the guest form, with the answers corrected on this page or else the stored ones."""
        is_corrected = "last_name" in self.request.POST
        data = self.request.POST.copy() if is_corrected else MultiValueDict(self.sign_up.form_data).copy()
        data["email"] = self.sign_up.email
        open_seats = None
        if self.sign_up.ticket_type_id and self.sign_up.holds_seat(timezone.now()):
            open_seats = seats.count_free_seats(self.session, with_holds=False)
        form = build_sign_up_form(self.session, None, data, open_seats=open_seats)
        form.fields["email"].widget.attrs["readonly"] = True
        return form

    def get(self, request, token):
        if registration := self.personal_link.get_registration():
            return redirect(RegistrationLink(registration).path)
        return self.render_form(self.get_form())

    def post(self, request, token):
        if self.sign_up.registration_id:
            return self.get(request, token)
        form = self.get_form()
        if not form.is_valid():
            return self.render_form(form)
        names = {name: form.cleaned_data[name] for name in ("last_name", "first_name")}
        try:
            registration, created = guests.confirm_sign_up(
                sign_up_request=self.sign_up, **names, **form.get_registration_values()
            )
        except BusinessRuleError as error:
            return self.render_form(form, error)
        self.add_result_message(registration, created)
        return redirect(RegistrationLink(registration).path)


@require_safe
def workplace_suggestions(request: HttpRequest, pk: int) -> JsonResponse:
    """Return the workplaces that match ?q=, for site-search.js, to those who may see the session."""
    get_public_session_or_404(request, pk)
    labels = suggest_workplaces(request.GET.get("q", ""))
    return JsonResponse({"suggestions": [{"title": label} for label in labels]})


urlpatterns = [
    path("formation/session/<int:pk>/", SignUpView.as_view(), name="session_sign_up"),
    path("formation/session/<int:pk>/lieux/", workplace_suggestions, name="workplace_suggestions"),
    path("inscription/confirmer/<str:token>/", ConfirmSignUpView.as_view(), name="sign_up_confirm"),
]
