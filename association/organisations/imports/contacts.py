"""The contacts in the spreadsheets of organisations and of members: one for each role on a line.

A staged contact is a dictionary of CONTACT_FIELDS, stored under the name of its role.
"""

from __future__ import annotations

import hashlib
import re
from collections import defaultdict
from collections.abc import Collection
from contextlib import suppress

from association.organisations.models import Organisation, OrganisationContact
from association.organisations.services.contacts import add_contact
from association.records.names import is_placeholder_name
from cms.core.cleaners import canonical_email, clean_email, clean_phone
from cms.imports.columns import Column
from cms.imports.formats import LineResult
from cms.imports.widgets import CellWidget, TextCellWidget, ValidatedCellWidget

Role = OrganisationContact.Role
CONTACT_FIELDS = ("name", "label", "email", "phone")
#: What spreadsheets call the contact of each role, alone or after « Mail » or « Tél ».
ROLE_ALIASES = {
    Role.CORRESPONDENT: (
        *("correspondante", "assistante", "assistant", "assistante de direction", "assistant de direction"),
        *("secrétariat de direction", "secrétaire de direction", "secrétariat", "secrétaire"),
        "contact administratif",
    ),
    Role.BILLING: (
        *("contact facturation", "comptabilité", "compta", "contact comptabilité", "comptable"),
        *("facturation / comptabilité", "service financier"),
    ),
    Role.TRAINING: ("contact formation", "responsable formation", "référent formation", "service formation"),
}
EMAIL_HELP = {
    Role.CORRESPONDENT: "Secrétariat de direction : en copie de ce que reçoit le représentant.",
    Role.BILLING: "Reçoit les appels de cotisation, les factures et les relances.",
    Role.TRAINING: "Suit les inscriptions aux formations.",
}
EMAIL_IN_TEXT_PATTERN = re.compile(r"[^\s<>(),;:]+@[^\s<>(),;]+")
PHONE_IN_TEXT_PATTERN = re.compile(r"(?:\+33 ?|0)?\d(?:[ .-]?\d\d){4}")


class ContactColumn(Column):
    """The column of one field of the contact that has a role. An export gives the first such contact."""

    def __init__(self, role: Role, field: str, heading: str, **options) -> None:
        super().__init__(heading, f"{role}_{field}", **options)
        self.role = role
        self.field = field

    def export(self, instance, **kwargs):
        contacts = (contact for contact in instance.contacts.all() if contact.role == self.role)
        return getattr(next(contacts, None), self.field, "")


def build_contact_columns() -> dict[str, Column]:
    """Return the columns for the name, e-mail address and phone number of each role, by attribute."""
    columns = []
    for role, aliases in ROLE_ALIASES.items():
        subjects = (role.label, *aliases)
        email_heading = "E-mail de facturation" if role == Role.BILLING else f"{role.label} : e-mail"
        columns += [
            ContactColumn(
                role,
                "name",
                f"{role.label} : nom",
                widget=TextCellWidget(300),
                help="Prénom et nom. Un contact n’est importé qu’avec son adresse e-mail.",
                aliases=subjects if role == Role.CORRESPONDENT else aliases,
            ),
            ContactColumn(
                role,
                "email",
                email_heading,
                widget=ValidatedCellWidget(clean_email),
                help=EMAIL_HELP[role],
                aliases=[f"{word} {subject}" for word in ("mail", "e-mail") for subject in subjects],
            ),
            ContactColumn(
                role,
                "phone",
                f"{role.label} : téléphone",
                widget=ValidatedCellWidget(clean_phone),
                aliases=[f"tél {subject}" for subject in subjects],
            ),
        ]
    return {column.attribute: column for column in columns}


class StagedContactWidget(CellWidget):
    """The widget that shows a staged contact in the preview and in the history."""

    def render(self, value, obj=None, **kwargs):
        return ", ".join(filter(None, map((value or {}).get, CONTACT_FIELDS)))


def pop_contacts(values: dict, line_result: LineResult) -> dict[str, dict]:
    """Remove the cells of the contacts from a cleaned line, and return role → the fields that it fills in.

    The cell of the name may also hold the e-mail address and the phone number.
    """
    contacts = {}
    for role in Role:
        text = values.pop(f"{role}_name", None) or ""
        given = {field: values.pop(f"{role}_{field}", None) for field in ("email", "phone")}
        contact = _split_contact_cell(text) | {field: value for field, value in given.items() if value}
        if "email" in contact:
            contacts[role.value] = contact | {"email": canonical_email(contact["email"])}
        elif contact:
            line_result.add_warning(
                "Sans adresse e-mail, ce contact n’est pas importé.", f"{role.label} : nom", text
            )
    return contacts


def _split_contact_cell(text: str) -> dict[str, str]:
    """Return the fields that a cell such as « Léa Roux (lea@example.org) » gives."""
    contact = {}
    for field, pattern, clean in (
        ("email", EMAIL_IN_TEXT_PATTERN, clean_email),
        ("phone", PHONE_IN_TEXT_PATTERN, clean_phone),
    ):
        if match := pattern.search(text):
            with suppress(ValueError):
                contact[field] = clean(match[0])
                text = pattern.sub("", text)
    name = re.sub(r"[(<][\s,;/–-]*[)>]", "", text).strip(" ,;:/–-")
    if not is_placeholder_name(name):
        contact["name"] = name[:120]
    return contact


def compare_contact(organisation: Organisation, role: str, imported: dict) -> list[dict | None]:
    """Return [the recorded contact that an imported one completes or replaces, or None; what it becomes].

    A new address replaces the first contact of the role, as any cell replaces the value of its field.
    """
    contacts = [contact for contact in organisation.contacts.all() if contact.role == role]
    same = [contact for contact in contacts if canonical_email(contact.email) == imported["email"]]
    if not contacts:
        return [None, imported]
    old = {field: getattr((same or contacts)[0], field) for field in CONTACT_FIELDS}
    return [old, old | imported | {"email": old["email"]} if same else imported]


def replace_contact(organisation: Organisation, role: str, old: dict | None, new: dict | None) -> None:
    """Put a staged contact in the place of another. Either may be None, to add or to remove one."""
    contacts = OrganisationContact.objects.filter(organisation=organisation, role=role)
    replaced = contacts.filter(email__iexact=old["email"]) if old else contacts.none()
    if old and new and old["email"] == new["email"]:
        replaced.update(**new)
        return
    rank = replaced.values_list("sort_order", flat=True).first()
    replaced.delete()
    if new:
        contact = add_contact(organisation=organisation, role=role, **new)
        if rank is not None:
            contacts.filter(pk=contact.pk).update(sort_order=rank)


def get_contact_digests(organisation_pks: Collection[int]) -> dict[int, str]:
    """Return a text that changes with the contacts of an organisation, for those that have some."""
    rows = defaultdict(list)
    contacts = OrganisationContact.objects.filter(organisation__in=organisation_pks)
    for pk, *fields in contacts.values_list("organisation", "role", *CONTACT_FIELDS):
        rows[pk].append(fields)
    return {pk: hashlib.sha256(repr(sorted(fields)).encode()).hexdigest() for pk, fields in rows.items()}
