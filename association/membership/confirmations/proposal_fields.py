"""The organisation fields that a representative may propose to change, and how to clean and format them."""

from collections.abc import Collection, Iterable, Mapping

from django.core.exceptions import ValidationError

from association.organisations.contact_details import CONTACT_DETAILS
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.rules.places import clean_postcode
from cms.core.cleaners import clean_email, clean_phone

#: Identifiers, type, status and parent organisation are managed by the network and cannot be proposed.
PROPOSABLE_FIELDS = (
    "display_name",
    "short_name",
    "street",
    "address_extra",
    "postcode",
    "city",
    *(detail.name for detail in CONTACT_DETAILS),
)
CONTACTS_FIELD_NAME = "contacts"
CONTACT_FIELDS = ("role", "name", "label", "phone", "email", "public")
CLEANER_BY_FIELD = {"postcode": clean_postcode} | {detail.name: detail.clean for detail in CONTACT_DETAILS}


#: A text, or the list of contacts. None stands for an empty value.
ProposedValue = str | list[dict] | None


def sort_field_names(names: Collection[str]) -> list[str]:
    """Return field names in form order. This is needed because PostgreSQL reorders JSON object keys."""
    return [name for name in (*PROPOSABLE_FIELDS, CONTACTS_FIELD_NAME) if name in names]


def get_proposal_field_label(name: str) -> str:
    if name == CONTACTS_FIELD_NAME:
        return "contacts"
    return str(Organisation._meta.get_field(name).verbose_name)


def get_current_field_values(organisation: Organisation) -> dict[str, str | list[dict]]:
    """Return an organisation's current values by field name, in the JSON form that proposals store."""
    values = {name: getattr(organisation, name) for name in PROPOSABLE_FIELDS}
    rows = OrganisationContact.objects.filter(organisation=organisation).order_by("sort_order", "pk")
    return values | {
        CONTACTS_FIELD_NAME: [{name: getattr(row, name) for name in CONTACT_FIELDS} for row in rows]
    }


def clean_proposed_values(values: Mapping[str, ProposedValue]) -> dict[str, str | list[dict]]:
    """Return the values normalised, by field name.

    Raises:
        ValidationError: Some values are invalid. The messages are keyed by field name.
    """
    cleaned: dict[str, str | list[dict]] = {}
    errors = {}
    for name, value in values.items():
        try:
            if name == CONTACTS_FIELD_NAME:
                cleaned[name] = _clean_contacts(value)
            else:
                cleaned[name] = _clean_text(name, value)
        except ValueError as error:
            errors[name] = str(error)
    if errors:
        raise ValidationError(errors)
    return cleaned


def format_proposal_value(name: str, value: str | list[dict]) -> list[str]:
    """Return a value as lines of text to display: none if it is empty, and one per contact for contacts."""
    if name != CONTACTS_FIELD_NAME:
        return [value] if value else []
    return [_format_contact(contact) for contact in value]


def _format_contact(contact: dict) -> str:
    role = OrganisationContact(role=contact["role"]).get_role_display()
    parts = [role, contact["name"], contact["label"], contact["phone"], contact["email"]]
    visibility = "affiché sur le site public" if contact["public"] else "réservé au réseau"
    return ", ".join([*filter(None, parts), visibility])


def _clean_text(name: str, value: str | None) -> str:
    text = " ".join((value or "").split())
    if text and name in CLEANER_BY_FIELD:
        text = CLEANER_BY_FIELD[name](text)
    max_length = Organisation._meta.get_field(name).max_length
    if len(text) > max_length:
        raise ValueError(f"Ce texte contient {len(text)} caractères : le maximum est de {max_length}.")
    if name == "display_name" and not text:
        raise ValueError("Le nom affiché ne peut pas être vide.")
    return text


def _clean_contacts(rows: Iterable[dict]) -> list[dict]:
    return [_clean_contact(row) for row in rows]


def _clean_contact(row: dict) -> dict:
    role = row.get("role") or ""
    name = " ".join((row.get("name") or "").split())
    label = " ".join((row.get("label") or "").split())
    phone = (row.get("phone") or "").strip()
    email = (row.get("email") or "").strip()
    if role not in ("", *OrganisationContact.Role.values):
        raise ValueError("Choisissez un rôle dans la liste.")
    if role and not email:
        raise ValueError("Indiquez l’adresse e-mail de ce contact.")
    if not (role or name or label) or not (phone or email):
        raise ValueError("Indiquez le nom ou le service à contacter, et un téléphone ou une adresse e-mail.")
    if max(len(name), len(label)) > OrganisationContact._meta.get_field("label").max_length:
        raise ValueError("Le nom d’un contact ou d’un service ne doit pas dépasser 120 caractères.")
    return {
        "role": role,
        "name": name,
        "label": label,
        "phone": clean_phone(phone) if phone else "",
        "email": clean_email(email) if email else "",
        "public": bool(row.get("public")),
    }
