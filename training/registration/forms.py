"""Registration forms: employer, profession, the course's own questions and accessibility needs."""

from django import forms

from association.organisations.models import Organisation
from association.people.models import Profession
from cms.core.cleaners import INVALID_NAME_MESSAGE, is_invalid_name, normalize_line
from cms.core.dated import active_on_q
from training.billing.payer_fields import FIRST_PERSON_PAYER_CHOICES
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.registration.question_fields import QuestionAndPayerFields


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
        return texts | {"shares_name": data["shares_name"]}


class ColleagueForm(forms.Form):
    """The details of a colleague whom the user registers."""

    last_name = forms.CharField(label="Nom", max_length=80)
    first_name = forms.CharField(label="Prénom", max_length=80, required=False)
    email = forms.EmailField(label="Adresse e-mail professionnelle", max_length=254)
    profession = forms.ModelChoiceField(
        label="Profession", queryset=Profession.objects.filter(in_use=True), empty_label="Choisir"
    )

    def clean_last_name(self):
        return self.name("last_name")

    def clean_first_name(self):
        return self.name("first_name")

    def name(self, field: str) -> str:
        """Return a name field on one line, or raise ValidationError if it is not a plausible name."""
        name = normalize_line(self.cleaned_data[field])
        if is_invalid_name(name):
            raise forms.ValidationError(INVALID_NAME_MESSAGE)
        return name

    @property
    def newcomer(self) -> dict | None:
        """The details entered for a new person, or None if no last name was entered."""
        names = ("last_name", "first_name", "email", "profession")
        typed = {name: self.cleaned_data[name] for name in names}
        return typed if typed["last_name"] else None


class ColleagueOrKnownForm(ColleagueForm):
    """A form to enter a new person or choose a known one, in the field named by the `known` attribute."""

    known = "person"

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name in ("last_name", "email", "profession"):
            self.fields[name].required = False

    def clean(self):
        data = super().clean()
        typed = [data.get(name) for name in ("last_name", "email", "profession")]
        if self.errors:
            return data
        if (any(typed) or data["first_name"]) and not all(typed):
            raise forms.ValidationError(
                "Pour une nouvelle personne, indiquez son nom, son adresse e-mail et sa profession."
            )
        if not any(typed) and not data[self.known]:
            raise forms.ValidationError("Choisissez au moins une personne.")
        return data


class SignUpForm(QuestionAndPayerFields, ParticipantNeedsForm):
    """The registration form for one person, with their employers as choices and the course's questions."""

    profession = forms.ModelChoiceField(
        label="Profession", queryset=Profession.objects.filter(in_use=True), empty_label="Choisir"
    )
    organisation = forms.ModelChoiceField(
        label="Établissement", queryset=None, required=False, empty_label="À titre individuel"
    )
    payers = FIRST_PERSON_PAYER_CHOICES
    field_order = ("profession", "organisation", *PAYER_DETAIL_FIELDS)

    def __init__(self, *args, person, terms, **kwargs):
        super().__init__(*args, terms=terms, **kwargs)
        affiliations = (
            person.affiliations.filter(active_on_q()).order_by("-main", "pk").values("organisation")
        )
        self.fields["organisation"].queryset = Organisation.objects.filter(pk__in=affiliations)
        # The initial values are callables, so that they query the database only for an unbound form.
        self.fields["organisation"].initial = affiliations.values_list("organisation", flat=True).first
        self.fields["profession"].initial = person.professions.first

    def get_registration_values(self) -> dict:
        """Return the cleaned answers as keyword arguments for the registration service."""
        data = self.cleaned_data
        return super().get_registration_values() | {
            "profession": data["profession"],
            "organisation": data["organisation"],
            "fee": self.fee(),
            **self.get_choices(),
        }
