"""The « Remplacer » page, where a member's representative transfers a seat to another employee."""

from django import forms
from django.contrib import messages
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import FormView

from association.people.espace.pages import PersonalAreaMixin
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from training.registration.forms import ColleagueOrKnownForm
from training.registration.models import Registration
from training.registration.services import replacing


class ReplaceParticipantForm(ColleagueOrKnownForm):
    person = forms.ModelChoiceField(
        label="Un de vos professionnels", queryset=None, required=False, empty_label="Choisir"
    )

    def __init__(self, *args, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["person"].queryset = people


class ReplaceParticipantView(PersonalAreaMixin, FormView):
    title = "Remplacer un inscrit"
    template_name = "training/registration/espace/replace.html"
    form_class = ReplaceParticipantForm

    @cached_property
    def registration(self) -> Registration:
        registrations = Registration.objects.sent_by_organisations_of(self.request.user).select_related(
            "session__course__sign_up_terms", "person", "organisation"
        )
        registration = get_object_or_404(registrations, pk=self.kwargs["pk"])
        if not replacing.can_employer_transfer_seat(registration, self.request.user):
            raise Http404
        return registration

    def get_form_kwargs(self):
        signed_up = self.registration.session.registrations.holding()
        signed_up = signed_up.filter(organisation=self.registration.organisation).values("person")
        people = Person.objects.verified_working_at(self.registration.organisation)
        people = people.exclude(pk__in=signed_up.filter(person__isnull=False))
        return super().get_form_kwargs() | {"people": people}

    def get_context_data(self, **kwargs):
        session = self.registration.session
        return super().get_context_data(**kwargs) | {
            "replaced": self.registration.person,
            "session": session,
            "course_title": session.course.public_title(),
            "when": format_list(session.timetable.days),
            "back": self.get_back_url(),
        }

    def get_back_url(self) -> str:
        return reverse("session_sign_up_others", args=[self.registration.session_id])

    def form_valid(self, form):
        try:
            replacement = replacing.replace_by_colleague(
                registration=self.registration,
                person=form.cleaned_data["person"],
                newcomer=form.newcomer,
                user=self.request.user,
            )
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.form_invalid(form)
        messages.success(self.request, f"La place a été transférée à {replacement.person}.")
        return redirect(self.get_back_url())
