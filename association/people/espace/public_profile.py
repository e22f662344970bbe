"""The « Ma fiche publique » page, where people choose which details are public and preview them."""

from django.contrib import messages
from django.db.models import Model
from django.forms import BaseForm
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import FormView

from association.people.espace.forms import PublicProfileForm
from association.people.espace.pages import PersonalAreaMixin, locks_own_person
from association.people.models import ConsentPurpose, PublicProfile
from association.people.public_profile import get_profile_lines
from association.people.services.consents import has_consented
from association.people.services.public_profiles import VISIBILITY_FIELDS, set_public_profile
from cms.forms.views import ConcurrentEditsMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests


class PublicProfileView(PersonalAreaMixin, ConcurrentEditsMixin, FormView):
    title = "Ma fiche publique"
    needs_person = True
    template_name = "association/people/espace/public_profile.html"
    form_class = PublicProfileForm
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.person

    @property
    def profile(self) -> PublicProfile | None:
        return PublicProfile.objects.filter(person=self.person).first()

    def get_initial(self):
        profile = self.profile
        if profile is None:
            return {}
        return {name: getattr(profile, name) for name in (*VISIBILITY_FIELDS, "published", "presentation")}

    def get_context_data(self, **kwargs):
        profile = self.profile
        return super().get_context_data(**kwargs) | {
            "profile": profile,
            "lines": get_profile_lines(profile) if profile else [],
        }

    @locks_own_person
    def form_valid(self, form):
        if (
            form.cleaned_data["published"]
            and not has_consented(self.person, ConsentPurpose.PUBLIC_PROFILE)
            and is_rate_limited(self.request, "give_consent")
        ):
            return too_many_requests(self.request)
        # The form leaves out the boxes of a module that is off, which keep their value.
        values = form.initial | form.cleaned_data
        profile = set_public_profile(person=self.person, user=self.request.user, **values)
        message = "Votre fiche est publiée." if profile.published else "Votre fiche n’est pas publiée."
        if profile.published and self.person.needs_staff_confirmation:
            message = (
                "Votre fiche est prête : elle sera publiée quand le réseau aura confirmé votre identité."
            )
        messages.success(self.request, message)
        return redirect(reverse("espace_public_profile"))
