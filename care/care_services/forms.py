"""The form of a care service, built from its kind, and the application form for private practitioners."""

from collections.abc import Mapping

from django import forms
from django.db.models import Q
from django.utils.text import capfirst

from association.organisations.models import SupportiveCare, TumourSite
from care.care_services.kinds import HOME_CARE, SERVICE_KINDS_BY_CODE, SUPPORT
from care.entries.forms import SUSPENSION_FIELDS, EntryForm
from care.entries.values import serialize_value
from care.models import CareService
from cms.core.cleaners import contains_url_or_email
from cms.site.pages.public_forms.form_fields import HoneypotForm

ADDRESS_FIELDS = ("street", "postcode", "city")


class ServiceForm(EntryForm):
    """The form that creates or edits a care service.

    Args:
        kind: The kind code of a new service. The kind of an existing service never changes.
    """

    model = CareService

    def __init__(self, *args, entry: CareService | None, kind: str | None = None, **kwargs) -> None:
        self.kind = SERVICE_KINDS_BY_CODE[entry.kind if entry else kind]
        self.parts = self.get_parts(entry)
        super().__init__(*args, entry=entry, **kwargs)
        self.folded_parts = [legend for legend, _ in self.parts[4:] if entry and not self.staff]
        for name, label in self.kind.fields.items():
            if label and name in self.fields:
                self.fields[name].label = capfirst(label)
        for name, model in {"care_types": SupportiveCare, "sites": TumourSite}.items():
            if name in self.fields:
                self.fields[name].queryset = model.objects.filter(
                    Q(in_use=True) | Q(pk__in=self.requested_values[name])
                )
        if not entry and self.kind.code == HOME_CARE:
            self.initial["modality"] = CareService.Modality.AT_HOME
        if entry.organisation_id if entry else self.staff:
            self.fields["phone"].help_text = "Par défaut, le site affiche le standard de l’établissement."
        for name in self.kind.required:
            self.fields[name].required = not self.staff
        self.fields["cost"].label = "Tarif, conditions"
        if "place" in self.fields:
            self.fields["place"].help_text = "Bâtiment, étage, accès sans marche."

    def get_parts(self, entry: CareService | None) -> list[tuple[str, tuple[str, ...]]]:
        """Return the fieldsets as (legend, field names)."""
        ending = [SUSPENSION_FIELDS, ("Fermeture", ("closed_on",))] if entry else []
        return [
            ("En bref", ("title", "summary", "price", "cost")),
            (self.kind.label, tuple(self.kind.fields)),
            ("Lieu et horaires", ("modality", "place", *ADDRESS_FIELDS, "hours", "access", "crisis_access")),
            ("Contacts", ("phone", "email", "website")),
            ("Pour les professionnels", ("referral", "professional_phone", "professional_email")),
            *(part for part in ending if part is SUSPENSION_FIELDS or not entry.is_private_practice),
        ]

    def _check_completeness(self, values):
        """Ignore `awaits_email_verification`, so that applicants can correct an unconfirmed request."""
        super()._check_completeness(values | {"awaits_email_verification": False})

    def values(self) -> dict[str, object]:
        return super().values() | {"kind": self.kind.code}


class PractitionerApplicationForm(HoneypotForm, ServiceForm):
    """The form with which a professional in private practice, such as a psychologist, asks to be listed."""

    agrees = forms.BooleanField(
        label="J’accepte que mon nom, mon adresse et mon téléphone professionnels soient publiés sur le "
        "site, ses dépliants et ses données ouvertes. Je peux me retirer à tout moment."
    )

    def __init__(self, *args):
        super().__init__(*args, entry=None, kind=SUPPORT, user=None, staff=False)
        for name in ("contact_email", "rpps"):
            self.fields[name] = self._field(CareService._meta.get_field(name))
        for name in ("contact_email", "phone", "postcode", "city", "care_types", "price"):
            self.fields[name].required = True
        texts = {
            "title": ("Votre nom et votre profession", "« Claire Martin, psychologue »."),
            "contact_email": (
                "Votre adresse e-mail",
                "Elle n’est pas publiée et sert à vous envoyer votre lien personnel.",
            ),
            "rpps": ("Numéro RPPS", "Il n’est pas publié et permet au réseau de vérifier votre demande."),
            "street": ("Rue", ""),
        }
        for name, (label, help_text) in texts.items():
            self.fields[name].label = label
            self.fields[name].help_text = help_text
        self.fields["cost"].help_text = "« 50 € la séance »."

    def clean_contact_email(self) -> str:
        """Validate the length again in lower case, as it is stored: « İ » then takes two characters."""
        self.fields["contact_email"].clean(self.cleaned_data["contact_email"].lower())
        return self.cleaned_data["contact_email"]

    def get_parts(self, entry):
        return [
            ("Votre identité", ("title", "contact_email", "rpps")),
            ("Votre offre", ("care_types", "summary", "price", "cost", "for_relatives")),
            ("Vos coordonnées", ("modality", *ADDRESS_FIELDS, "phone", "hours")),
            ("Votre accord", ("agrees",)),
        ]

    @staticmethod
    def values_from(data: Mapping[str, object]) -> dict[str, object]:
        """Convert cleaned data to {field: value}, in the format of care/entries/values.py."""
        values = {
            name: serialize_value(value) for name, value in data.items() if name not in ("site_web", "agrees")
        }
        return values | {"kind": SUPPORT}

    def clean_title(self) -> str:
        if contains_url_or_email(self.cleaned_data["title"]):
            raise forms.ValidationError("Écrivez votre nom et votre profession, sans adresse de site.")
        return self.cleaned_data["title"]
