"""Privacy declarations for organisations, whose contacts and notes may name a person."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.organisations.models import Organisation
from cms.privacy.mentions import REDACTED_PLACEHOLDER, Mentions
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PROCESSING_PURPOSE = "Tenir le registre des adhérents et connaître les interlocuteurs de chaque organisation"


def erase_from_organisations(rows: QuerySet, subject: Subject) -> None:
    Mentions(subject).redact_rows(rows, "notes", "source", "custom_values")
    for pk, values in rows.values_list("pk", "custom_values"):
        # The placeholder is not a valid number, so a value that was only a mention is removed.
        remaining = {key: value for key, value in values.items() if value != REDACTED_PLACEHOLDER}
        rows.filter(pk=pk).update(custom_values=remaining)
    rows.filter(email__in=subject.emails).update(email="")


declare_table(
    "organisations.OrganisationContact",
    "Contacts d’une organisation à votre nom ou à votre adresse",
    purpose=PROCESSING_PURPOSE,
    retention="Tant que l’organisation les indique",
    erasure=Erasure.DELETE,
    texts=("name", "label", "email"),
    outlives_purge=True,
    identities=(IdentityColumns("email", name=("name",)),),
)
declare_table(
    "organisations.Organisation",
    "Adresse ou notes d’une organisation qui citent la personne",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que l’organisation est connue du réseau",
    erasure=Erasure.ANONYMISE,
    texts=("email", "notes", "source", "custom_values"),
    export_columns={
        "Organisation": str,
        "Adresse": "email",
        "Notes": "notes",
        "Source": "source",
        "Champs personnalisés": Organisation.format_custom_values,
    },
    erase=erase_from_organisations,
    outlives_purge=True,
)
declare_no_personal_data(
    "organisations",
    CancerActivity="a vocabulary",
    Department="a vocabulary",
    FinessCategory="a vocabulary",
    OrganisationType="a vocabulary",
    SupportiveCare="a vocabulary",
    TumourSite="a vocabulary",
)
