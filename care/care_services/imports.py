"""Spreadsheet import of care services, with one service per row and one CareService field per column."""

from __future__ import annotations

from functools import partial

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import QuerySet
from django.utils.text import capfirst
from import_export import resources

from association.people.imports.shared_columns import organisation_columns
from care.care_services.kinds import KIND_SPECIFIC_FIELDS, SERVICE_KINDS_BY_CODE, KindChoices
from care.entries.imports import ORGANISATION_LOOKUP_COLUMNS, EntriesFormat, EntryReader, EntryReference
from care.entries.services import changes
from care.models import CareService
from cms.core.cleaners import clean_email
from cms.imports.columns import Column
from cms.imports.records import to_json_value
from cms.imports.widgets import (
    CellWidget,
    ChoiceCellWidget,
    DateCellWidget,
    MultilineTextCellWidget,
    MultipleLookupCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
    YesNoCellWidget,
)

#: The column of the service's own `city`. The column named "city" is that of its organisation.
SERVICE_CITY_COLUMN = "own_city"
COMMON_COLUMNS = (
    "summary",
    "price",
    "cost",
    "modality",
    "place",
    "street",
    "postcode",
    SERVICE_CITY_COLUMN,
    "hours",
    "access",
    "crisis_access",
    "phone",
    "email",
    "website",
    "referral",
    "professional_phone",
    "professional_email",
    "contact_email",
)
COLUMN_HEADINGS = {
    SERVICE_CITY_COLUMN: "Commune de l’offre",
    "postcode": "Code postal de l’offre",
    "street": "Rue de l’offre",
}
#: A phone or e-mail column is treated as public only if its heading says so.
HEADING_ALIASES = {
    "professional_phone": ("téléphone", "tél"),
    "professional_email": ("e-mail", "mail", "courriel"),
}


def _clean_with_field(field: models.Field, text: str) -> object:
    try:
        return field.clean(text, None)
    except ValidationError as error:
        raise ValueError(" ".join(error.messages)) from None


def _build_widget(field: models.Field) -> CellWidget:
    if field.many_to_many:
        return MultipleLookupCellWidget(field.related_model, ("code", "label"), ask_if_unknown=True)
    if field.choices:
        members = [(f"CHOICE_{rank}", choice) for rank, choice in enumerate(field.choices)]
        return ChoiceCellWidget(models.TextChoices("Choices", members), ask_if_unknown=True)
    if isinstance(field, models.EmailField):
        return ValidatedCellWidget(clean_email)
    if hasattr(field, "cleaner"):
        return ValidatedCellWidget(partial(_clean_with_field, field))
    if isinstance(field, (models.BooleanField, models.DateField)):
        return YesNoCellWidget() if isinstance(field, models.BooleanField) else DateCellWidget()
    return (MultilineTextCellWidget if isinstance(field, models.TextField) else TextCellWidget)(
        field.max_length
    )


def _build_column(name: str) -> Column:
    field = CareService._meta.get_field("city" if name == SERVICE_CITY_COLUMN else name)
    kinds = [kind.label for kind in SERVICE_KINDS_BY_CODE.values() if name in kind.fields]
    return Column(
        COLUMN_HEADINGS.get(name) or capfirst(field.verbose_name),
        widget=_build_widget(field),
        # Without its cost, its conditions or its towns, a service would be offered to the wrong patients.
        essential=not name.endswith(("phone", "email", "website")),
        help=f"Pour : {', '.join(kinds)}." if kinds else str(field.help_text),
        aliases=HEADING_ALIASES.get(name, ()),
    )


IMPORT_COLUMNS = {
    "entry": Column(
        "Référence",
        widget=EntryReference("S"),
        help="Exemple : S00012. Sans référence, l’offre est identifiée par son nom et son établissement.",
    ),
    "title": Column(
        "Nom",
        widget=TextCellWidget(120),
        required=True,
        example="Consultation de psychologie",
        aliases=("intitulé",),
    ),
    "kind": Column(
        "Nature",
        widget=ChoiceCellWidget(KindChoices, ask_if_unknown=True),
        example="Soins de support",
        aliases=("type", "annuaire"),
    ),
    **dict(zip(ORGANISATION_LOOKUP_COLUMNS, organisation_columns(), strict=True)),
    **{
        name: _build_column(name)
        for name in dict.fromkeys(
            (*COMMON_COLUMNS, *(name for kind in SERVICE_KINDS_BY_CODE.values() for name in kind.fields))
        )
    },
}
ServiceResource = type("ServiceResource", (resources.Resource,), dict(IMPORT_COLUMNS))


class ServicesFormat(EntriesFormat):
    name = "services"
    label = "Offres de soins"
    description = (
        "Soins de support, hospitalisation à domicile, fertilité… : une offre par ligne, avec les "
        "seules colonnes "
        "qui la concernent. Son établissement doit déjà être enregistré. Les nouvelles offres attendent la "
        "validation de l’autorité. Un professionnel de ville s’inscrit lui-même, sur le site."
    )
    icon = "help"
    model = CareService
    resource_class = ServiceResource
    singular_noun = "offre"
    plural_noun = "offres"

    def get_reader(self, headings):
        return ServiceReader(self.entries(), ServiceResource(), headings)

    def entries(self) -> QuerySet[CareService]:
        services = CareService.objects.exclude(organisation=None).select_related("organisation")
        return services.prefetch_related("care_types", "sites", "changes")

    def get_column_for_field(self, name: str) -> str:
        return SERVICE_CITY_COLUMN if name == "city" else name

    def exported_values(self, entry: CareService) -> dict[str, object]:
        values = super().exported_values(entry) | {
            SERVICE_CITY_COLUMN: changes.get_requested_values(entry)["city"]
        }
        return values | dict.fromkeys(KIND_SPECIFIC_FIELDS - entry.kind_definition.fields.keys())


class ServiceReader(EntryReader):
    def heading(self, name: str) -> str:
        return super().heading(SERVICE_CITY_COLUMN if name == "city" else name)

    def compare_one(self, line_result, cells, owner, service, requested):
        kind = SERVICE_KINDS_BY_CODE.get(requested["kind"] or cells.get("kind"))
        if kind is None or (cells.get("kind") or kind.code) != kind.code:
            line_result.add_error(
                "La nature d’une offre ne peut pas être modifiée." if kind else "Indiquez sa nature.",
                self.heading("kind"),
            )
            return
        values = {"kind": kind.code}
        for column, value in cells.items():
            name = "city" if column == SERVICE_CITY_COLUMN else column
            if name in KIND_SPECIFIC_FIELDS and name not in kind.fields:
                if value:
                    line_result.add_warning(
                        f"« {self.heading(name)} » ne concerne pas cette nature d’offre : ignoré."
                    )
            elif column not in (*ServicesFormat.lookup_columns, "kind"):
                values[name] = self.empty[name] if value is None else to_json_value(value)
        if not (requested | values)["title"]:
            line_result.add_error("Indiquez le nom de l’offre.", self.heading("title"))
        self.settle(line_result, values, requested, owner, service)
        self.add_validation_messages(
            line_result, CareService.get_submission_errors(requested | line_result.values), service
        )
