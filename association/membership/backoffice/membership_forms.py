"""The forms of the membership actions."""

from typing import cast

from django import forms
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.membership.imports.colleges import create_college
from association.membership.joining.services.similar_organisations import find_similar_organisations
from association.membership.models import Application, College, FoundingText, Membership
from association.membership.rules.lifecycle import Status
from association.membership.services.new_members import add_member
from association.membership.uploads import StaffScanField
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.services.contacts import add_contact
from association.organisations.territory import find_department
from association.people.backoffice.fields import OrganisationField, PersonField, validate_not_impostor
from association.people.backoffice.new_person import FollowUpForm
from association.people.models import Person, User
from association.people.services.new_people import STAFF_ENTRY_SOURCE, create_person
from association.records.names import normalize_for_search
from cms.backoffice.fields import DatePickerField
from cms.core import audit
from cms.core.cleaners import INVALID_NAME_MESSAGE, canonical_email, is_invalid_name, normalize_line
from cms.core.errors import BusinessRuleError


class EffectiveDateForm(forms.Form):
    """The base form, with the date on which the action takes effect."""

    on = DatePickerField("Date", initial=timezone.localdate)


class ReasonForm(EffectiveDateForm):
    reason = forms.CharField(label="Motif", widget=forms.Textarea(attrs={"rows": 3}))


class OptionalReasonForm(EffectiveDateForm):
    reason = forms.CharField(label="Motif", required=False, widget=forms.Textarea(attrs={"rows": 3}))


class OptionalDecisionForm(forms.Form):
    decision = forms.CharField(
        label="Décision", max_length=200, required=False, help_text="Instance, date et numéro."
    )


class RefusalForm(OptionalDecisionForm, ReasonForm):
    """A required reason and an optional decision, used both to refuse and to suspend."""


class ReinstatementForm(OptionalDecisionForm, OptionalReasonForm):
    """The form for lifting a suspension, in which only the date is required."""


class AdmissionForm(OptionalDecisionForm, EffectiveDateForm):
    """The date of an admission and, if staff have it at hand, its decision."""


class ResignationLetterForm(forms.Form):
    letter = StaffScanField("Lettre numérisée")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["letter"].required = True


def format_with_town(organisation: Organisation) -> str:
    return ", ".join(filter(None, (str(organisation), organisation.city)))


class PersonInPlaceForm(FollowUpForm):
    """The base of the forms in which a person is either chosen on file or typed in place."""

    NEW_PERSON_FIELDS = ("title", "first_name", "last_name", "email")

    person = PersonField("Personne déjà enregistrée", required=False, validators=[validate_not_impostor])
    title = forms.ChoiceField(label="Civilité", choices=[("", "—"), *Person.Title.choices], required=False)
    first_name = forms.CharField(label="Prénom", max_length=80, required=False)
    last_name = forms.CharField(label="Nom", max_length=80, required=False)
    email = forms.EmailField(label="Adresse e-mail", max_length=254, required=False)
    function = forms.CharField(label="Fonction", max_length=120, required=False)

    def clean_email(self) -> str:
        return canonical_email(self.cleaned_data["email"])

    def check_typed_name(self, *, is_required: bool) -> None:
        """Validate the name of a person who is not chosen on file."""
        data = self.cleaned_data
        if data.get("person") or "person" in self.errors:
            return
        for name in ("first_name", "last_name"):
            data[name] = normalize_line(data.get(name, ""))
            if is_invalid_name(data[name]):
                self.add_error(name, INVALID_NAME_MESSAGE)
        is_started = any(data.get(name) for name in self.NEW_PERSON_FIELDS)
        if (is_required or is_started) and not data.get("last_name") and "last_name" not in self.errors:
            self.add_error("last_name", "Indiquez son nom, ou choisissez une personne déjà enregistrée.")

    def ask_about_person(self, organisation: Organisation | None, email: str) -> None:
        """Ask whether the typed person is on file under a similar name or with `email`, and select them."""
        data = self.cleaned_data
        if data["person"] or not data["last_name"]:
            return
        data["person"] = self.resolve_existing_person(data | {"organisation": organisation, "email": email})
        if data["person"] and data["person"].may_be_impostor:
            self.add_error("same_person", data["person"].unverified_identity_message)

    def save_person(self, user: User) -> Person | None:
        """Return the person on file, or create the typed one. Return None if there is neither."""
        data = self.cleaned_data
        if data["person"] or not data["last_name"]:
            return data["person"]
        identity = {name: data[name] for name in self.NEW_PERSON_FIELDS}
        return create_person(source=STAFF_ENTRY_SOURCE, user=user, **identity)


class AddMemberForm(PersonInPlaceForm, AdmissionForm):
    """A new member: its organisation, college and representative, each on file or typed in place."""

    NEW_ORGANISATION_FIELDS = ("name", "street", "postcode", "city", "siret", "finess")

    organisation = OrganisationField("Organisation déjà enregistrée", required=False)
    name = forms.CharField(label="Nom de l’organisation", max_length=200, required=False)
    street = forms.CharField(label="Adresse", max_length=200, required=False)
    postcode = Organisation._meta.get_field("postcode").formfield()
    city = forms.CharField(label="Commune", max_length=100, required=False)
    siret = Organisation._meta.get_field("siret").formfield()
    finess = Organisation._meta.get_field("finess").formfield()
    college = forms.ModelChoiceField(
        label="Collège",
        queryset=College.objects.filter(in_use=True),
        required=False,
        empty_label="Nouveau collège…",
    )
    college_name = forms.CharField(
        label="Nom du nouveau collège",
        max_length=120,
        required=False,
        help_text="Une catégorie d’adhérents de vos statuts, par exemple « Établissements publics ».",
    )
    college_voting_right = forms.ChoiceField(
        label="Ce collège vote-t-il en assemblée ?",
        choices=College.VotingRight,
        required=False,
        widget=forms.RadioSelect,
    )
    contact_name = forms.CharField(label="Prénom et nom du correspondant", max_length=120, required=False)
    contact_email = forms.EmailField(label="E-mail du correspondant", max_length=254, required=False)
    status = forms.ChoiceField(
        label="Statut",
        choices=[
            (Status.ADMITTED.value, "Admission décidée"),
            (Status.CANDIDATE.value, "Candidature à examiner"),
        ],
        initial=Status.ADMITTED.value,
        widget=forms.RadioSelect,
    )

    def __init__(self, *args, can_admit: bool = True, **kwargs):
        super().__init__(*args, **kwargs)
        self.has_organisations = Organisation.objects.exists()
        self.has_people = Person.objects.in_address_book().exists()
        self.has_colleges = College.objects.filter(in_use=True).exists()
        if not can_admit:
            status = cast(forms.ChoiceField, self.fields["status"])
            status.choices = [(Status.CANDIDATE.value, "Candidature à examiner")]
            status.initial = Status.CANDIDATE.value

    def clean(self):
        data = super().clean()
        if data.get("organisation"):
            for name in self.NEW_ORGANISATION_FIELDS:
                self.errors.pop(name, None)
        elif not data.get("name") and "name" not in self.errors:
            self.add_error("name", "Indiquez le nom de l’organisation.")
        if not data.get("college") and "college_name" not in self.errors:
            data["college"] = self.find_named_college(data["college_name"])
        if data.get("contact_name") and data.get("contact_email") == "":
            self.add_error("contact_email", "Indiquez l’adresse e-mail du correspondant.")
        self.check_typed_name(is_required=False)
        if not self.errors:
            data["organisation"] = data["organisation"] or self.resolve_organisation()
            on_file = data["organisation"] if data["organisation"].pk else None
            self.ask_about_person(on_file, data["email"])
        return data

    def find_named_college(self, name: str) -> College | None:
        """Return the college that already has the typed name, whatever its case and accents."""
        if not name:
            self.add_error("college_name", "Indiquez le collège de l’organisation.")
            return None
        for college in College.objects.all():
            if normalize_for_search(name) in map(normalize_for_search, (college.name, college.short_name)):
                if not college.in_use:
                    self.add_error("college_name", f"Le collège « {college} » n’est plus en vigueur.")
                return college
        if not self.cleaned_data.get("college_voting_right"):
            self.add_error("college_voting_right", "Indiquez la voix que vos statuts donnent à ce collège.")
        return None

    def resolve_organisation(self) -> Organisation:
        """Return the similar organisation that staff say is the typed one, or else a new, unsaved one."""
        values = {name: self.cleaned_data[name] for name in self.NEW_ORGANISATION_FIELDS}
        organisation = Organisation(source=STAFF_ENTRY_SOURCE, **values)
        try:
            organisation.clean_fields(exclude=["slug", "search_text"])
        except forms.ValidationError as error:
            self.add_error(None, error)
            return organisation
        organisation.department = find_department(organisation.postcode)
        typed = Application(**{name: getattr(organisation, name) or "" for name in values})
        matches = {match.organisation.pk: match.organisation for match in find_similar_organisations(typed)}
        matches |= Organisation.objects.filter(display_name__iexact=organisation.name).in_bulk()
        key = self.ask_if_duplicate(
            "same_organisation",
            "Est-ce une organisation déjà enregistrée ?",
            {pk: format_with_town(match) for pk, match in matches.items()},
            "Non, c’est une autre organisation",
        )
        if key:
            return matches[key]
        for name in ("siret", "finess"):
            number = getattr(organisation, name)
            owner = Organisation.objects.filter(**{name: number}).first() if number else None
            if owner:
                self.add_error(name, f"Ce numéro est déjà celui de « {owner} ».")
        return organisation

    def save_college(self, user: User) -> College:
        if not user.has_perm("membership.add_college"):
            raise BusinessRuleError("Vos rôles ne permettent pas de créer un collège.")
        return create_college(self.cleaned_data["college_name"], self.cleaned_data["college_voting_right"])

    @transaction.atomic
    def save(self, user: User) -> Membership:
        """Create what was typed, then the membership."""
        data = self.cleaned_data
        organisation = data["organisation"]
        if organisation.pk is None:
            organisation.save()
            audit.record(organisation, "wagtail.create", user=user)
        if data["contact_email"]:
            add_contact(
                organisation=organisation,
                role=OrganisationContact.Role.CORRESPONDENT,
                email=data["contact_email"],
                name=data["contact_name"],
            )
        return add_member(
            organisation=organisation,
            college=data["college"] or self.save_college(user),
            on=data["on"],
            is_admitted=data["status"] == Status.ADMITTED,
            decision=data["decision"],
            holder=self.save_person(user),
            function=data["function"],
            user=user,
        )


class SignatureForm(forms.Form):
    text = forms.ModelChoiceField(label="Texte signé", queryset=FoundingText.objects.all())
    signed_on = DatePickerField("Signé le", initial=timezone.localdate)
    signatory = forms.CharField(
        label="Signataire", max_length=120, required=False, help_text="Prénom et nom."
    )
    capacity = forms.CharField(
        label="Qualité",
        max_length=120,
        required=False,
        help_text="Par exemple : directrice générale, président…",
    )
    nobody_knows = forms.BooleanField(
        label="Signataire inconnu (signature antérieure à ce site)", required=False
    )
    scan = StaffScanField("Exemplaire signé")

    def __init__(self, *args, membership, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["text"].queryset = FoundingText.objects.exclude(signatures__membership=membership)
        self.fields["text"].help_text = format_html(
            'S’il n’est pas dans la liste, <a href="{}">ajoutez d’abord ce texte</a>.',
            reverse("foundingtext:add"),
        )

    def clean(self):
        data = super().clean()
        if not data.pop("nobody_knows"):
            for name in ("signatory", "capacity"):
                if not data.get(name):
                    self.add_error(name, "Remplissez ce champ, ou cochez « Signataire inconnu ».")
        return data


class EntryNetworkForm(forms.Form):
    territorial_network = forms.CharField(
        label="Réseau territorial",
        max_length=200,
        required=False,
        help_text="Laissez vide pour une adhésion directe.",
    )
