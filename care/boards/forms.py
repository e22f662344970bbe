"""The form of a tumour board."""

from __future__ import annotations

from django import forms
from django.db.models import Q, QuerySet
from django.utils.text import capfirst

from association.organisations.models import Organisation, TumourSite
from association.people.models import Affiliation, Person, User
from care.boards.querysets import get_managed_organisation_ids
from care.boards.rules.quorum import PRESENT, WRITTEN, Specialty
from care.entries.forms import CONTACT_FIELDS, SUSPENSION_FIELDS, EntryForm
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.facilities.centres import get_centre_id
from care.models import BoardCode, CentreAttachment, TumorBoard

QUORUM_SLOT_CHOICES = [
    ("", "Non requise"),
    (f"1 {PRESENT}", "1 médecin présent"),
    (f"2 {PRESENT}", "2 médecins présents"),
    (f"3 {PRESENT}", "3 médecins présents"),
    (f"1 {WRITTEN}", "Avis écrit"),
]
FUTURE_SCHEDULE_HELP = (
    "Pour un changement à venir : « jeudi, 17 h 30, jusqu’au 31/08/2027 ; mardi, 8 h, à partir du "
    "01/09/2027 »."
)
DEFAULT_QUORUM = [
    [specialty, 1, PRESENT] for specialty in (Specialty.ONCOLOGY, Specialty.RADIOTHERAPY, Specialty.SURGERY)
]


def get_allowed_organisers(user: User) -> QuerySet[Organisation]:
    """Return the organisations for which a user may add a board: their facilities, 3Cs and 3C facilities."""
    # The IDs are fetched first, because SQLite cannot parse subqueries nested this deeply.
    managed_ids, attachments = (
        [row["pk"] for row in get_managed_organisation_ids(user)],
        CentreAttachment.objects.active(),
    )
    own = Organisation.objects.filter(Q(pk__in=managed_ids) | Q(parent__in=managed_ids))
    return Organisation.objects.open().filter(
        Q(pk__in=own.authorised().values("pk"))
        | Q(pk__in=own.filter(type__code=CENTRE_TYPE_CODE).values("pk"))
        | Q(
            pk__in=attachments.filter(Q(centre__in=managed_ids) | Q(facility__in=managed_ids)).values(
                "facility"
            )
        )
    )


class BoardForm(EntryForm):
    model = TumorBoard
    parts = (
        (
            "Nom, établissements, type et localisations",
            ("title", "organisation", "centre", "co_organisers", "kind", "recourse_until", "code", "sites"),
        ),
        ("Horaires et lieu", ("schedule", "modality", "place")),
        ("Présenter un dossier", ("cutoff_hours", "access", "required_documents", "cost", "uses_dcc")),
        ("Contacts", ("secretariat", *CONTACT_FIELDS, "coordinator")),
        ("Quorum", tuple(f"quorum_{specialty}" for specialty in Specialty.values)),
        ("Charte", ("charter_version", "charter_signed_on")),
        SUSPENSION_FIELDS,
        ("Fermeture", ("closed_on",)),
        ("Informations internes", ("notes",)),
    )

    #: The fieldsets that are expanded when an existing board is edited.
    frequently_changed_fields = ("Horaires et lieu", "Contacts")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for specialty in Specialty:
            self.fields[f"quorum_{specialty}"] = forms.ChoiceField(
                label=capfirst(specialty.label), choices=QUORUM_SLOT_CHOICES, required=False
            )
        slots = self.requested_values["quorum"] if self.entry else DEFAULT_QUORUM
        self.initial |= {f"quorum_{specialty}": f"{count} {mode}" for specialty, count, mode in slots}
        self.fields["access"].help_text = "Indiquez comment un médecin inscrit un dossier."
        if self.entry:
            self.fields["schedule"].help_text += f" {FUTURE_SCHEDULE_HELP}"
        self.fields["modality"].choices = [
            choice for choice in TumorBoard.Modality.choices if choice[0] != TumorBoard.Modality.AT_HOME
        ]
        self._offer("code", BoardCode.objects.filter(in_use=True, ended_on=None))
        self._offer("sites", TumourSite.objects.filter(in_use=True))
        if not self.entry:
            for name in (*SUSPENSION_FIELDS[1], "closed_on"):
                del self.fields[name]
        self.set_field_choices()

    def set_field_choices(self) -> None:
        """Limit a directory contact's choices to their facilities and to the people who work there."""
        organisers = get_allowed_organisers(self.user)
        self._offer("organisation", organisers)
        self._offer("co_organisers", organisers.exclude(type__code=CENTRE_TYPE_CODE))
        affiliations = Affiliation.objects.active().filter(organisation__in=organisers.values("pk"))
        self._offer("coordinator", Person.objects.filter(pk__in=affiliations.values("person"), to_confirm=""))
        self.fields["coordinator"].help_text += " Si son nom n’est pas dans la liste, signalez-le au réseau."
        self.fields["code"].required = not self.entry or bool(self.requested_values["code"])
        del self.fields["centre"], self.fields["recourse_until"]

    def _offer(self, name: str, records: QuerySet) -> None:
        """Set a field's choices to these records plus the board's current values."""
        current_ids = (
            self.requested_values[name]
            if isinstance(self.requested_values[name], list)
            else [self.requested_values[name] or 0]
        )
        self.fields[name].queryset = records.model.objects.filter(
            Q(pk__in=records.values("pk")) | Q(pk__in=current_ids)
        )

    def values(self) -> dict[str, object]:
        slots = {
            specialty: self.cleaned_data[f"quorum_{specialty}"].split() for specialty in Specialty.values
        }
        values = super().values()
        values["quorum"] = [[specialty, int(slot[0]), slot[1]] for specialty, slot in slots.items() if slot]
        changes_organisation = values["organisation"] != self.requested_values["organisation"]
        if values.get("centre") is None and ("centre" in values or changes_organisation):
            values["centre"] = get_centre_id(self.cleaned_data["organisation"])
        return values
