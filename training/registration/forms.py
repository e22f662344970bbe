"""Registration forms: employer, profession, the course's own questions and accessibility needs."""

from functools import partial
from typing import Any

from django import forms
from django.utils.datastructures import MultiValueDict

from association.organisations.models import Organisation
from association.people.models import Person, Profession
from cms.core import shared_cache
from cms.core.cleaners import INVALID_NAME_MESSAGE, canonical_email, is_invalid_name, normalize_line
from cms.core.dated import active_on_q
from cms.site.pages.public_forms.form_fields import HoneypotForm
from training.billing.payer_fields import FIRST_PERSON_PAYER_CHOICES
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.catalogue.models import CourseSession
from training.registration.question_fields import QuestionAndPayerFields
from training.registration.services.terms import get_sign_up_terms
from training.registration.workplace import WorkplaceField


class ParticipantNeedsForm(forms.Form):
    """A participant's accessibility needs, diet and name-sharing choice, which they can change later."""

    needs = forms.CharField(
        label="Besoin d’aménagement",
        max_length=300,
        required=False,
        help_text=(
            "Accès, interprète, place réservée… Cette information est supprimée un mois après la session."
        ),
    )
    diet = forms.CharField(
        label="Régime alimentaire",
        max_length=120,
        required=False,
        help_text="Pour le repas. Cette information est supprimée après la session.",
    )
    shares_name = forms.BooleanField(label="Les autres inscrits peuvent voir mon nom", required=False)

    def __init__(self, *args, terms, **kwargs):
        super().__init__(*args, **kwargs)
        if not terms.asks_diet:
            del self.fields["diet"]

    def get_registration_values(self) -> dict:
        """Return the cleaned answers, keyed by Registration field name."""
        data = self.cleaned_data
        texts = {name: normalize_line(data[name]) for name in ("needs", "diet") if name in data}
        return texts | {"shares_name": data.get("shares_name", False)}


class NameField(forms.CharField):
    """A name on one line. It is e-mailed to other people, so it must not hold an address or a message."""

    def clean(self, value) -> str:
        name = normalize_line(super().clean(value))
        if is_invalid_name(name):
            raise forms.ValidationError(INVALID_NAME_MESSAGE)
        return name


class CanonicalEmailField(forms.EmailField):
    """An address that is normalized before it is validated, because lowercasing can lengthen it."""

    def to_python(self, value) -> str:
        return canonical_email(super().to_python(value))


class ProfessionField(forms.ModelChoiceField):
    """The choice of a profession in use. The chosen one is read without a query, until the list changes."""

    def __init__(self) -> None:
        super().__init__(Profession.objects.filter(in_use=True), label="Profession", empty_label="Choisir")

    def to_python(self, value) -> Profession | None:
        return shared_cache.cached(f"registration.profession.{value!r}", partial(super().to_python, value))


class ColleagueForm(forms.Form):
    """The details of a person to register."""

    first_name = NameField(label="Prénom", max_length=80)
    last_name = NameField(label="Nom", max_length=80)
    email = CanonicalEmailField(label="Adresse e-mail", max_length=254)
    profession = ProfessionField()

    @property
    def newcomer(self) -> dict:
        """The cleaned last_name, first_name, email and profession."""
        return {name: self.cleaned_data.get(name) for name in ColleagueForm.base_fields}


class SignUpForm(QuestionAndPayerFields, ParticipantNeedsForm):
    """The registration form for one person, with their employers as choices and the course's questions.

    A person who has no employer on record, or a guest (`person` is None), types their workplace.
    """

    profession = ProfessionField()
    organisation = WorkplaceField(required=False)
    #: The typed workplace, once cleaned, if it is not a known organisation.
    workplace = ""
    folded_fields = ("needs", "diet", "shares_name")
    payers = FIRST_PERSON_PAYER_CHOICES
    field_order = ("profession", "organisation", *PAYER_DETAIL_FIELDS)

    def __init__(self, *args, person, terms, **kwargs):
        super().__init__(*args, terms=terms, **kwargs)
        if terms.course.is_for_general_public:
            # Patients register here too, so nothing is asked that could reveal their health.
            for name in ("profession", "organisation", *self.folded_fields):
                self.fields.pop(name, None)
        elif person:
            self._prefill(person)
        else:
            self.fields["organisation"].required = True

    def _prefill(self, person: Person) -> None:
        # The initial value is a callable, so that it queries the database only for an unbound form.
        self.fields["profession"].initial = person.professions.first
        affiliations = person.affiliations.filter(active_on_q()).order_by("-main", "pk")
        if employer_ids := list(affiliations.values_list("organisation", flat=True)):
            self.fields["organisation"] = forms.ModelChoiceField(
                Organisation.objects.filter(pk__in=employer_ids),
                label="Établissement",
                required=False,
                empty_label="À titre individuel",
                initial=employer_ids[0],
            )

    def clean_organisation(self) -> Organisation | None:
        workplace = self.cleaned_data["organisation"]
        if isinstance(workplace, str):
            self.workplace = workplace
            return None
        return workplace

    def get_registration_values(self) -> dict:
        """Return the cleaned answers as keyword arguments for the registration service."""
        data = self.cleaned_data
        return super().get_registration_values() | {
            "profession": data.get("profession"),
            "organisation": data.get("organisation"),
            "workplace": self.workplace,
            "fee": self.fee(),
            **self.get_choices(),
        }


class GuestSignUpForm(ColleagueForm, HoneypotForm, SignUpForm):
    """The registration form of a visitor who is not signed in."""

    field_order = ("first_name", "last_name", "email", *SignUpForm.field_order)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name, purpose in (("first_name", "given-name"), ("last_name", "family-name"), ("email", "email")):
            self.fields[name].widget.attrs["autocomplete"] = purpose


def build_sign_up_form(
    session: CourseSession, person: Person | None, data: MultiValueDict | None = None, **kwargs: Any
) -> SignUpForm:
    """Return the form with which a person, or a guest if `person` is None, registers for a session."""
    form_class = SignUpForm if person else GuestSignUpForm
    return form_class(data, person=person, session=session, terms=get_sign_up_terms(session.course), **kwargs)


def get_form_data(*bound_forms: forms.Form) -> dict[str, list[str]]:
    """Return what was typed in some forms of one page, as SignUpRequest.form_data stores it."""
    names = {field.html_name for form in bound_forms for field in form}
    return {name: values for name, values in bound_forms[0].data.lists() if name in names}
