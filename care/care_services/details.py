"""The details of a care service as shown on its page, to its directory contact and in the open data."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.text import capfirst

from care.care_services.areas import format_area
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
    street, postcode, town = service.postal_address
    return ", ".join(filter(None, (street, f"{postcode} {town}".strip())))


def get_kind_specific_details(service: CareService) -> list[tuple[str, str]]:
    """Return (label, text) for the non-empty fields that are specific to the service's kind."""
    details = []
    for name, label in service.kind_definition.fields.items():
        if name not in SPECIALLY_FORMATTED_FIELDS:
            field = service._meta.get_field(name)
            value = getattr(service, name)
            text = (
                ", ".join(map(str, value.all()))
                if field.many_to_many
                else format_entry_value(service, name, value)
            )
            text = format_area(text) if name == "towns_served" else text
            details.append((capfirst(label or field.verbose_name), text))
    for label, names in GROUPED_FLAGS.items():
        if ticked := [
            flag_label
            for name, flag_label in names.items()
            if service.has_field(name) and getattr(service, name)
        ]:
            details.append((label, capfirst(format_list(ticked)) + " le traitement" * (label == "Quand")))
    return [detail for detail in details if detail[1]]


def get_service_details(service: CareService, *, professional: bool) -> list[tuple[str, str, str]]:
    """Return the non-empty details of a service as (label, text, kind); kind is "phone", "email" or "".

    Args:
        professional: Whether to include the details reserved for professionals. This flag is their only
            protection on the service's page.
    """
    location = (service.get_modality_display(), service.place, format_postal_address(service))
    details = [
        ("Lieu", "\n".join(filter(None, location)), ""),
        ("Jours et heures", service.hours, ""),
        ("Prix", " : ".join(filter(None, (service.get_price_display(), service.cost))), ""),
        ("Marche à suivre", service.access, ""),
        *((label, text, "") for label, text in get_kind_specific_details(service)),
        ("Traitements", describe_home_chemotherapy(service, professional=professional), ""),
        ("Téléphone", service.phone, "phone"),
        ("E-mail", service.email, "email"),
        ("Pour adresser un patient", service.referral if professional else "", ""),
        ("Ligne des professionnels", service.professional_phone if professional else "", "phone"),
        ("E-mail des professionnels", service.professional_email if professional else "", "email"),
    ]
    return [detail for detail in details if detail[1]]
