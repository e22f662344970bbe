"""The page where a member's representative registers known employees or a new person."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import FormView

from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin
from association.people.models import Person
from cms.backoffice.search import search_words
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from training.billing.models import Fee
from training.billing.payer_fields import PayerFields
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.catalogue.models import CourseSession
from training.registration.forms import ColleagueOrKnownForm
from training.registration.public.sign_up import get_public_session_or_404
from training.registration.services import colleagues, replacing
from training.registration.services.registering import CLOSED_SESSION_MESSAGES
from training.registration.services.terms import get_sign_up_terms

#: The number of people listed. Beyond it, the user searches by name.
MAX_PEOPLE_LISTED = 40
MAX_PEOPLE_PER_REQUEST = 30


class RegisterColleaguesForm(PayerFields, ColleagueOrKnownForm):
    known = "people"

    organisation = forms.ModelChoiceField(label="Établissement", queryset=None, empty_label=None)
    people = forms.ModelMultipleChoiceField(
        label="Professionnels à inscrire", queryset=None, required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args, organisations, people, shown, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["organisation"].queryset = organisations
        self.fields["people"].queryset = people
        self.fields["people"].choices = [(person.pk, person.formal_name) for person in shown]
        if "payer" in self.fields:
            self.fields["payer"].initial = Fee.Payer.EMPLOYER

    def payer_fields(self):
        return [self[name] for name in PAYER_DETAIL_FIELDS if name in self.fields]

    def clean_people(self):
        people = self.cleaned_data["people"]
        if len(people) > MAX_PEOPLE_PER_REQUEST:
            raise forms.ValidationError(f"Inscrivez au plus {MAX_PEOPLE_PER_REQUEST} personnes à la fois.")
        return people


class RegisterColleaguesView(PersonalAreaMixin, FormView):
    title = "Inscrire des collègues"
    template_name = "training/registration/espace/colleagues.html"
    form_class = RegisterColleaguesForm
    needs_person = True

    @cached_property
    def session(self) -> CourseSession:
        return get_public_session_or_404(self.request, self.kwargs["pk"])

    @cached_property
    def organisations(self) -> QuerySet[Organisation]:
        represented = Organisation.objects.represented_by(self.request.user)
        if not represented.exists():
            raise Http404
        return represented

    @cached_property
    def people(self) -> QuerySet[Person]:
        """The people known to work at the organisations that the user represents."""
        organisations = list(self.organisations)
        employees = Person.objects.none()
        for organisation in organisations:
            employees = employees | Person.objects.verified_working_at(organisation)
        return employees.distinct()

    def get_form_kwargs(self):
        kwargs = super().get_form_kwargs()
        self.asked = normalize_text(self.request.GET.get("q", ""))[:80]
        shown = search_words(self.people, ("search_text",), self.asked) if self.asked else self.people
        kwargs |= {
            "organisations": self.organisations,
            "people": self.people,
            "shown": shown[:MAX_PEOPLE_LISTED],
        }
        kwargs["price"] = self.session.course.price
        kwargs["is_variable"] = self.session.course.has_member_price
        if self.request.method == "POST":
            # On POST, every eligible person is a choice, whatever the search displayed.
            kwargs["shown"] = self.people
        return kwargs

    def get_context_data(self, **kwargs):
        registrations = self.session.registrations.not_withdrawn().filter(organisation__in=self.organisations)
        registrations = (
            registrations.filter(person__isnull=False)
            .select_related("person", "fee")
            .order_by("person__search_text")
        )
        return super().get_context_data(**kwargs) | {
            "asked": self.asked,
            "many": self.people.count() > MAX_PEOPLE_LISTED,
            "session": self.session,
            "timetable": self.session.timetable,
            "closed": CLOSED_SESSION_MESSAGES.get(self.session.status()),
            "is_moderated": get_sign_up_terms(self.session.course).is_moderated,
            "replaceable": [
                registration.pk
                for registration in registrations
                if replacing.can_employer_transfer_seat(registration, self.request.user)
            ],
            "sent": registrations,
        }

    def form_valid(self, form):
        data = form.cleaned_data
        try:
            result = colleagues.sign_up(
                session=self.session,
                organisation=data["organisation"],
                people=list(data["people"]),
                newcomer=form.newcomer,
                fee=form.fee(),
                user=self.request.user,
            )
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.form_invalid(form)
        messages.success(self.request, str(result))
        return redirect(self.request.path)
