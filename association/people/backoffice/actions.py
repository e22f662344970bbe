"""Back-office actions on a person: confirming their identity, affiliations and consents."""

from django import forms
from django.db.models import Q
from django.utils import timezone

from association.people.affiliation_forms import BeginAffiliationForm
from association.people.backoffice.fields import OrganisationField
from association.people.models import Affiliation, Consent, ConsentPurpose, Person, PersonEmail
from association.people.services import affiliations, consents, duplicates, public_profiles
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.dated import ends_after_q, today
from cms.core.french import elide

#: {query parameter: the form field that it fills in}.
PRESELECTED_FIELDS = {"poste": "affiliation", "adresse": "email", "finalite": "purpose"}


class StaffBeginAffiliationForm(BeginAffiliationForm):
    field_order = ["organisation"]

    organisation = OrganisationField()
    main = forms.BooleanField(label="Poste principal", required=False)


class ChooseAffiliationForm(forms.Form):
    """A form to choose one of the person's open-ended affiliations."""

    affiliation = forms.ModelChoiceField(label="Poste", queryset=Affiliation.objects.none())

    def __init__(self, *args, person: Person, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        open_ended = person.affiliations.filter(end_on=None).select_related("organisation")
        self.fields["affiliation"].queryset = open_ended
        if open_ended.count() == 1:
            self.fields["affiliation"].initial = open_ended.first()


class ConsentForm(forms.Form):
    purpose = forms.ChoiceField(label="Finalité", choices=ConsentPurpose)
    given = forms.TypedChoiceField(
        label="Réponse",
        choices=[("yes", "Oui"), ("no", "Non")],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
    )
    source = forms.ChoiceField(
        label="Recueillie par",
        choices=[(source.value, source.label) for source in (Consent.Source.PAPER, Consent.Source.SPOKEN)],
    )
    on = DatePickerField("Date", initial=today)


class PersonActionView(TransitionView):
    """The base view for an action on a person who has not died, left or been erased."""

    guard = staticmethod(Person.check_not_departed)

    def get_form_kwargs(self):
        kwargs = super().get_form_kwargs()
        if issubclass(self.form_class, ChooseAffiliationForm):
            kwargs["person"] = self.object
        return kwargs

    def get_initial(self):
        """Preselect the row from whose line the action was opened."""
        query = self.request.GET
        return {field: query[name] for name, field in PRESELECTED_FIELDS.items() if name in query}


class ConfirmIdentityForm(forms.Form):
    seen = forms.CharField(widget=forms.HiddenInput, required=False)


class ConfirmIdentityView(PersonActionView):
    slug = "reconnaitre"
    label = "Confirmer son identité"
    icon = "check"
    is_primary = True
    service = staticmethod(public_profiles.confirm_identity)
    service_argument = "person"
    guard = staticmethod(public_profiles.check_awaits_confirmation)
    form_class = ConfirmIdentityForm
    success_message = "son identité est confirmée."

    def get_initial(self):
        return {"seen": self.object.updated_at.isoformat()}

    def get_consequences(self):
        person = self.object
        # Include self-declared affiliations that have ended: one may have been used to register on behalf of
        # its organisation.
        needs_check = ends_after_q(today()) | Q(source=PersonEmail.FROM_SPACE)
        work_details = (person.professions, person.specialties, person.affiliations.filter(needs_check))
        declared_details = [person.formal_name, *(str(item) for rows in work_details for item in rows.all())]
        namesakes = Person.objects.filter(pk__in=duplicates.get_namesake_ids(person)[:3])
        third_party_addresses = [
            item.address for item in person.emails.all() if item.is_unverified_third_party
        ]
        consequences = [
            f"Informations déclarées par cette personne : {', '.join(declared_details)}. "
            "Vérifiez-les d’abord."
        ]
        if person.user_id:
            consequences.append(f"Vérifiez aussi que {person.user.email} est bien son adresse.")
        for address in third_party_addresses:
            consequences.append(
                f"L’adresse {address} a été donnée par un tiers. Vérifiez que c’est la sienne : toute "
                "personne ayant accès à cette boîte pourra créer un compte à son nom."
            )
        for namesake in namesakes:
            consequences.append(
                f"La fiche {namesake.reference} est déjà celle {elide('de', namesake)} : il peut s’agir "
                "d’une usurpation d’identité. Demandez-lui, à une adresse que le réseau connaît, si c’est "
                "bien son compte."
            )
        consequences.append(
            "Si la personne a demandé une fiche publique, celle-ci est publiée et la personne en est "
            "prévenue."
        )
        return consequences


class BeginAffiliationView(PersonActionView):
    slug = "affilier"
    label = "Ajouter un poste"
    icon = "plus"
    form_class = StaffBeginAffiliationForm
    success_message = "le poste est enregistré."

    def perform(self, data):
        return affiliations.begin_affiliation(person=self.object, user=self.request.user, **data).person


class MainAffiliationView(PersonActionView):
    slug = "affiliation-principale"
    label = "Choisir le poste principal"
    icon = "pick"
    form_class = ChooseAffiliationForm
    success_message = "le poste principal est enregistré."

    def perform(self, data):
        return affiliations.set_main_affiliation(
            affiliation=data["affiliation"], user=self.request.user
        ).person


class RecordConsentView(PersonActionView):
    slug = "consentement"
    label = "Enregistrer un consentement"
    icon = "check"
    form_class = ConsentForm
    success_message = "la réponse est enregistrée."
    consequences = [
        "La réponse vaut pour le texte en vigueur ce jour-là. Gardez le document signé, s’il existe."
    ]

    def perform(self, data):
        # Use the end of the day, so that this answer overrides one given online earlier that day.
        end_of_day = timezone.datetime.combine(data.pop("on"), timezone.datetime.max.time())
        at = min(timezone.make_aware(end_of_day), timezone.now())
        return consents.record_consent(person=self.object, user=self.request.user, at=at, **data).person
