"""The details of a care service as shown on its page, to its directory contact and in the open data."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.text import capfirst

from care.care_services.areas import format_area
from care.entries.details import Detail
from care.entries.values import format_entry_value
from cms.core.french import format_list

if TYPE_CHECKING:
    from care.care_services.models import CareService


#: Boolean fields that are displayed together on one line: {label: {field: text shown when it is true}}.
GROUPED_FLAGS = {
    "Quand": {"before_treatment": "avant", "during_treatment": "pendant", "after_treatment": "après"},
    "Pour": {"for_women": "les femmes", "for_men": "les hommes", "for_children": "les enfants"},
}
SPECIALLY_FORMATTED_FIELDS = (
    "chemo_trained_on",
    "chemo_authorised_on",
    *(name for names in GROUPED_FLAGS.values() for name in names),
)


def describe_home_chemotherapy(service: CareService, *, professional: bool) -> str:
    """Return the French label for home chemotherapy, or an empty string.

    Only professionals are shown that a team is trained but not yet authorised.
    """
    if service.gives_chemotherapy:
        return "Chimiothérapie à domicile"
    return (
        "Chimiothérapie : formée, autorisation attendue" if professional and service.chemo_trained_on else ""
    )


def format_postal_address(service: CareService) -> str:
    address = service.postal_address
    town_line = f"{address.postcode} {address.town}".strip()
    return ", ".join(filter(None, (address.street, town_line)))


def get_kind_specific_details(service: CareService) -> list[Detail]:
    """Return the non-empty details that are specific to the service's kind."""
    details = []
    for name, label in service.kind_definition.fields.items():
        if name not in SPECIALLY_FORMATTED_FIELDS:
            field = service._meta.get_field(name)
            value = getattr(service, name)
            if field.many_to_many:
                text = ", ".join(map(str, value.all()))
            else:
                text = format_entry_value(service, name, value)
            if name == "towns_served":
                text = format_area(text)
            details.append(Detail(capfirst(label or str(field.verbose_name)), text))
    for label, names in GROUPED_FLAGS.items():
        ticked = [
            flag_label
            for name, flag_label in names.items()
            if service.has_field(name) and getattr(service, name)
        ]
        if ticked:
            suffix = " le traitement" if label == "Quand" else ""
            details.append(Detail(label, capfirst(format_list(ticked)) + suffix))
    return [detail for detail in details if detail.text]


def get_service_details(service: CareService, *, professional: bool) -> list[Detail]:
    """Return the non-empty details of a service.

    Args:
        professional: Whether to include the details reserved for professionals. This flag is their only
            protection on the service's page.
    """
    location = (service.get_modality_display(), service.place, format_postal_address(service))
    details = [
        Detail("Lieu", "\n".join(filter(None, location))),
        Detail("Jours et heures", service.hours),
        Detail("Prix", " : ".join(filter(None, (service.get_price_display(), service.cost)))),
        Detail("Marche à suivre", service.access),
        *get_kind_specific_details(service),
        Detail("Traitements", describe_home_chemotherapy(service, professional=professional)),
        Detail("Téléphone", service.phone, "phone"),
        Detail("E-mail", service.email, "email"),
        Detail("Pour adresser un patient", service.referral, is_reserved=True),
        Detail("Ligne des professionnels", service.professional_phone, "phone", is_reserved=True),
        Detail("E-mail des professionnels", service.professional_email, "email", is_reserved=True),
    ]
    return [detail for detail in details if detail.is_shown(professional=professional)]
