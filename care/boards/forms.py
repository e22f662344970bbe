"""The form of a board, and that of the review of its year."""

from django import forms
from django.db.models import Q
from django.utils.text import capfirst

from association.organisations.models import Organisation, TumourSite
from association.people.models import Affiliation, Person
from care.boards.querysets import organisations_kept_by
from care.boards.rules.quorum import PRESENT, WRITTEN, Specialty
from care.entries.forms import CONTACTS, SUSPENSION, EntryForm
from care.entries.models.keepers import CENTRE
from care.facilities.centres import centre_of
from care.models import BoardCode, CentreAttachment, TumorBoard, YearlyReview

SLOTS = [
    ("", "Non requise"),
    (f"1 {PRESENT}", "1 médecin présent"),
    (f"2 {PRESENT}", "2 médecins présents"),
    (f"3 {PRESENT}", "3 médecins présents"),
    (f"1 {WRITTEN}", "Avis écrit"),
]
FROM_A_DAY = (
    "Pour changer plus tard\u00a0: «\u00a0jeudi, 17 h 30, jusqu’au 31/08/2027\u00a0; mardi, 8 h, à partir du "
    "01/09/2027\u00a0»."
)
USUAL_QUORUM = [[one, 1, PRESENT] for one in (Specialty.ONCOLOGY, Specialty.RADIOTHERAPY, Specialty.SURGERY)]


def organisers_for(user):
    """For whom an account may declare a board: its 3Cs and their facilities, or its own."""
    # Keys, not a subquery: SQLite cannot read those that would stand in one another.
    mine, attachments = [row["pk"] for row in organisations_kept_by(user)], CentreAttachment.objects.active()
    own = Organisation.objects.filter(Q(pk__in=mine) | Q(parent__in=mine))
    return Organisation.objects.open().filter(
        Q(pk__in=own.authorised().values("pk"))
        | Q(pk__in=own.filter(type__code=CENTRE).values("pk"))
        | Q(pk__in=attachments.filter(Q(centre__in=mine) | Q(facility__in=mine)).values("facility"))
    )


class BoardForm(EntryForm):
    model = TumorBoard
    parts = (
        (
            "Nom, établissements, type et localisations",
            ("title", "organisation", "centre", "co_organisers", "kind", "recourse_until", "code", "sites"),
        ),
        ("Quand et où", ("rhythm", "modality", "place")),
        ("Présenter un dossier", ("cutoff_hours", "access", "papers", "cost", "uses_dcc")),
        ("Contacts", ("secretariat", *CONTACTS, "coordinator")),
        ("Quorum", tuple(f"quorum_{specialty}" for specialty in Specialty.values)),
        ("Charte", ("charter_version", "charter_signed_on")),
        SUSPENSION,
        ("Fermeture", ("closed_on",)),
        ("Pour l’équipe du réseau", ("notes",)),
    )

    #: The parts that are unfolded when a board is corrected.
    often_changed = ("Quand et où", "Contacts")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for specialty in Specialty:
            self.fields[f"quorum_{specialty}"] = forms.ChoiceField(
                label=capfirst(specialty.label), choices=SLOTS, required=False
            )
        slots = self.wished["quorum"] if self.entry else USUAL_QUORUM
        self.initial |= {f"quorum_{specialty}": f"{count} {how}" for specialty, count, how in slots}
        self.fields["access"].help_text = "Comment un médecin inscrit un dossier."
        if self.entry:
            self.fields["rhythm"].help_text += f" {FROM_A_DAY}"
        self.fields["modality"].choices = [
            choice for choice in TumorBoard.Modality.choices if choice[0] != TumorBoard.Modality.AT_HOME
        ]
        self._offer("code", BoardCode.objects.filter(in_use=True, ended_on=None))
        self._offer("sites", TumourSite.objects.filter(in_use=True))
        if not self.entry:
            for name in (*SUSPENSION[1], "closed_on"):
                del self.fields[name]
        self.offer_records()

    def offer_records(self):
        """A keeper chooses among the facilities they keep, and the people known to work there."""
        organisers = organisers_for(self.user)
        self._offer("organisation", organisers)
        self._offer("co_organisers", organisers.exclude(type__code=CENTRE))
        posts = Affiliation.objects.active().filter(organisation__in=organisers.values("pk"))
        self._offer("coordinator", Person.objects.filter(pk__in=posts.values("person"), to_confirm=""))
        self.fields["coordinator"].help_text += " Absent de la liste\u00a0? Donnez son nom au réseau."
        self.fields["code"].required = not self.entry or bool(self.wished["code"])
        del self.fields["centre"], self.fields["recourse_until"]

    def _offer(self, name, records):
        """These choices, and what the board has already."""
        has = self.wished[name] if isinstance(self.wished[name], list) else [self.wished[name] or 0]
        self.fields[name].queryset = records.model.objects.filter(
            Q(pk__in=records.values("pk")) | Q(pk__in=has)
        )

    def values(self):
        typed = {
            specialty: self.cleaned_data[f"quorum_{specialty}"].split() for specialty in Specialty.values
        }
        values = super().values()
        values["quorum"] = [[specialty, int(slot[0]), slot[1]] for specialty, slot in typed.items() if slot]
        moves = values["organisation"] != self.wished["organisation"]
        if values.get("centre") is None and ("centre" in values or moves):
            values["centre"] = centre_of(self.cleaned_data["organisation"])
        return values


class ReviewForm(forms.ModelForm):
    class Meta:
        model = YearlyReview
        fields = ["quorum_met", "rhythm_kept", "guidelines", "difficulties"]
        widgets = {"difficulties": forms.Textarea({"rows": 4})}
