"""The « Mon profil » pages, where people edit their details and confirm them once a year."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from allauth.account.decorators import reauthentication_required
from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpRequest
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.decorators import method_decorator
from django.views.generic import FormView, TemplateView, View

from association.life_events.models import Step
from association.organisations.models import Organisation
from association.people.affiliation_forms import BeginAffiliationForm, EndAffiliationForm
from association.people.espace.forms import EmailForm, ProfileForm
from association.people.espace.pages import PersonalAreaMixin, locks_own_person
from association.people.espace.registry import EspacePanel, register_espace_panel
from association.people.services import affiliations, email_verification, own_profile, post_ends
from association.people.services.public_profiles import get_published_profiles
from cms.core.cleaners import normalize_text
from cms.core.dated import has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.refusals import perform_and_report, shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from association.people.models import Person


CONFIRMATION_VALIDITY = timedelta(days=365)
#: People cannot add affiliations beyond this number, ended ones included, because every page about a person
#: loads them all.
MAX_AFFILIATIONS_PER_PERSON = 40
MAX_SEARCH_RESULTS = 20


def get_selectable_organisations() -> QuerySet[Organisation]:
    """Return the organisations that people can choose as their workplace."""
    return Organisation.objects.filter(closed_on=None)


def is_confirmation_due(person: Person) -> bool:
    return (
        person.profile_confirmed_on is None or person.profile_confirmed_on + CONFIRMATION_VALIDITY <= today()
    )


@register_espace_panel(order=20)
def confirm_profile_panel(request: HttpRequest) -> EspacePanel | None:
    person = getattr(request.user, "person", None)
    if person is None or not is_confirmation_due(person):
        return None
    return EspacePanel(
        "Vérifiez votre profil",
        "Une fois par an, dites-nous si votre fonction et vos coordonnées sont exactes.",
        reverse("espace_profile"),
        action="Vérifier",
    )


class ProfileViewMixin(PersonalAreaMixin):
    title = "Mon profil"
    needs_person = True

    def get_success_url(self):
        return reverse("espace_profile")


class ProfileView(ProfileViewMixin, TemplateView):
    template_name = "association/people/espace/profile.html"

    def get_context_data(self, **kwargs):
        person = self.person
        person_affiliations = person.affiliations.select_related("organisation").order_by(
            "-main", "-start_on"
        )
        return super().get_context_data(**kwargs) | {
            "sign_in_addresses": set(email_verification.get_allauth_verified_addresses(self.request.user)),
            "emails": person.emails.all(),
            "running": [affiliation for affiliation in person_affiliations if not has_ended(affiliation)],
            "past": [affiliation for affiliation in person_affiliations if has_ended(affiliation)],
            "to_confirm": is_confirmation_due(person),
        }


class ProfileFormView(ProfileViewMixin, ConcurrentEditsMixin, FormView):
    """A form view whose perform() calls a service. A BusinessRuleError is shown as a form error."""

    template_name = "association/people/espace/form.html"
    success_message = "Vos modifications sont enregistrées."

    @locks_own_person
    @shows_refusal_on_form
    def form_valid(self, form):
        published = get_published_profiles().filter(person=self.person)
        was_published = published.exists()
        self.perform(form.cleaned_data)
        messages.success(self.request, self.success_message)
        if was_published and not published.exists():
            messages.info(
                self.request, "Votre fiche publique sera de nouveau visible après validation par le réseau."
            )
        return redirect(self.get_success_url())


class EditProfileView(ProfileFormView):
    title = "Modifier mon profil"
    form_class = ProfileForm
    edits_record = True

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"instance": self.person}

    def perform(self, data):
        own_profile.edit_own_profile(person=self.person, user=self.request.user, **data)


class ConfirmProfileView(ProfileViewMixin, View):
    @locks_own_person
    def post(self, request):
        affiliations.confirm_affiliations(person=self.person, user=request.user)
        messages.success(request, "Merci : votre profil est confirmé pour un an.")
        return redirect(self.get_success_url())


@method_decorator(reauthentication_required, name="dispatch")
class AddEmailView(ProfileFormView):
    title = "Ajouter une adresse"
    form_class = EmailForm
    success_message = "Pour confirmer cette adresse, ouvrez le lien envoyé par e-mail."

    def perform(self, data):
        email_verification.add_own_email(person=self.person, address=data["address"], user=self.request.user)


class VerifyEmailView(ProfileViewMixin, TemplateView):
    """The page behind a verification link. It requires a POST, since opening a link proves nothing."""

    title = "Confirmer une adresse"
    template_name = "association/people/espace/verify_email.html"

    @locks_own_person
    def post(self, request, token):
        try:
            email = email_verification.verify_person_email(person=self.person, token=token, user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(request, f"L’adresse {email} est confirmée.")
        return redirect(self.get_success_url())


class EmailActionView(ProfileViewMixin, View):
    """A view that prefers, removes or resends the verification link of one of the user's addresses.

    It requires reauthentication: personal links for voting and signing go to the preferred address, so an
    unattended session must not be enough to redirect them.
    """

    service = None
    success_message = ""

    @method_decorator(reauthentication_required)
    @locks_own_person
    def post(self, request, pk):
        email = get_object_or_404(self.person.emails, pk=pk)
        if is_rate_limited(request, "change_person_email"):
            return too_many_requests(request)
        perform_and_report(
            request, lambda: self.service(email=email, user=request.user), self.success_message
        )
        return redirect(self.get_success_url())


class FindOrganisationView(ProfileViewMixin, TemplateView):
    """The first step of adding an affiliation: searching for the organisation."""

    title = "Ajouter un lieu d’exercice"
    template_name = "association/people/espace/find_organisation.html"

    def get_context_data(self, **kwargs):
        query = normalize_text(self.request.GET.get("q", ""))[:100]
        matches = get_selectable_organisations().matching(query)[: MAX_SEARCH_RESULTS + 1] if query else []
        return super().get_context_data(**kwargs) | {
            "q": query,
            "organisations": matches[:MAX_SEARCH_RESULTS],
            "more": len(matches) > MAX_SEARCH_RESULTS,
        }


class BeginAffiliationView(ProfileFormView):
    title = "Ajouter un lieu d’exercice"
    form_class = BeginAffiliationForm
    success_message = "Le lieu d’exercice est ajouté."

    @property
    def organisation(self):
        return get_object_or_404(get_selectable_organisations(), pk=self.kwargs["organisation"])

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"lead": str(self.organisation)}

    def perform(self, data):
        if self.person.affiliations.count() >= MAX_AFFILIATIONS_PER_PERSON:
            raise BusinessRuleError(
                "Vous avez atteint le nombre maximal de lieux d’exercice : contactez le réseau."
            )
        affiliations.begin_affiliation(
            person=self.person,
            organisation=self.organisation,
            source="Mon espace",
            user=self.request.user,
            **data,
        )


class EndAffiliationView(ProfileFormView):
    title = "Je n’y travaille plus"
    form_class = EndAffiliationForm
    success_message = "La date de fin est enregistrée."

    @property
    def affiliation(self):
        return get_object_or_404(self.person.affiliations, pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"lead": str(self.affiliation)}

    def perform(self, data):
        event = post_ends.report_post_end(post=self.affiliation, on=data["on"], user=self.request.user)
        if event.steps.filter(state=Step.State.TO_DECIDE).exists():
            self.success_message += " Le réseau va examiner les fonctions et inscriptions liées à ce poste."
