"""Spreadsheet imports for tumour boards (RCP)."""

import re
from collections.abc import Collection
from typing import Any

from django.apps import apps
from django.db.models import Q
from django.utils.functional import cached_property
from import_export import resources

from association.organisations.models import Organisation, TumourSite
from association.people.imports.shared_columns import organisation_columns
from association.people.models import Affiliation, Person
from association.people.rules.names import matches_short_name
from care.boards.rules.quorum import MIN_SPECIALTIES, format_quorum, parse_quorum
from care.boards.rules.schedule import clean_schedule, keep_as_text
from care.boards.rules.sites import Dedication, find_site_codes, propose_dedication, propose_official_code
from care.entries.imports import EntriesFormat, EntryReader, EntryReference
from care.facilities.centres import get_centre_id
from care.models import BoardCode, TumorBoard
from cms.core.cleaners import clean_email, clean_phone_with_extension
from cms.imports.columns import SKIP_CELL_MARKER, Column, normalise_label
from cms.imports.formats import INFO, LineResult
from cms.imports.models import ImportEffect
from cms.imports.records import to_json_value
from cms.imports.widgets import (
    NO_WORDS,
    CellWidget,
    ChoiceCellWidget,
    DateCellWidget,
    LookupCellWidget,
    MultilineTextCellWidget,
    MultipleLookupCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
    YesNoCellWidget,
    split_cell_values,
)

KIND_SYNONYMS = {"proximité": "standard", "de proximité": "standard", "de recours": "recours"}
DEDICATION_SYNONYMS = {"oncogériatrie": "personne-agee", "aja": "jeune-adulte", "pédiatrie": "enfant"}
MODALITY_SYNONYMS = {
    "présentiel": "sur-place",
    "distanciel": "visio",
    "visioconférence": "visio",
    "hybride": "mixte",
    "présentiel + visio": "mixte",
    "présentiel et visio": "mixte",
}
NEW_BOARD_ANSWER = "nouvelle"
LINK_PATTERN = re.compile(r"https?://[^\s<>]+")

# The columns of a 3C's spreadsheet, which has one board per row.


class BoardReference(EntryReference):
    """A board's reference, or the answer that a row is a new board, which is cleaned to 0."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> int:
        return 0 if value == NEW_BOARD_ANSWER else super().clean(value)


class HoursWidget(CellWidget):
    """A cell that holds a number of hours, written as « 48 », « 48 h » or « 2 jours »."""

    is_essential = True

    def clean(self, value, row=None, **kwargs):
        match = re.fullmatch(r"([0-9]{1,3})\s*(h|heures?|j|jours?)?(?: avant)?", value.lower())
        hours = None
        if match:
            number, unit = match.groups(default="h")
            hours = int(number) * 24 if unit.startswith("j") else int(number)
        if hours is None or hours > 720:
            raise ValueError("Indiquez des heures ou des jours, trente jours au plus : 48 h, 2 jours.")
        return hours

    def render(self, value, obj=None, **kwargs):
        return "" if value is None else f"{value} h"


class QuorumWidget(CellWidget):
    is_essential = True

    def clean(self, value, row=None, **kwargs):
        return parse_quorum(value)

    def render(self, value, obj=None, **kwargs):
        return format_quorum(value or [])


class SitesWidget(MultipleLookupCellWidget):
    """Tumour sites, under their labels or their usual names: « ORL », « Uro », « Sein / Gynéco »."""

    is_essential = True

    def clean(self, value, row=None, **kwargs):
        codes = [
            code
            for name in split_cell_values(re.sub(r"[,/+]", ";", value))
            for code in ([name] if self.find(name) else find_site_codes(name) or [name])
        ]
        return super().clean(";".join(codes))


class CoordinatorWidget(TextCellWidget):
    """A name or a reference such as « P00012 », which BoardReader replaces with the person's id."""

    def render(self, value, obj=None, **kwargs):
        return f"P{value:05d}" if value else ""


def rewrite_hour(text: str) -> str:
    """Reword a time cell (« 17:30:00 ») or a bare number (« 17 », « 17.30 ») as a time."""
    return re.sub(r"^0?(\d{1,2})(?:[:.,](?:00|(\d\d)))?(?::00)?$", r"\1 h \2", text).strip()


class BoardResource(resources.Resource):
    entry = Column(
        "Référence",
        widget=BoardReference("R"),
        help="Exemple : R00012. Sans référence, la RCP est identifiée par son nom et son établissement.",
    )
    title = Column(
        "Nom",
        widget=TextCellWidget(120),
        required=True,
        example="RCP digestive",
        aliases=("rcp", "nom de la rcp", "intitulé"),
    )
    reference, finess, siret, rna, organisation, city = organisation_columns()
    code = Column(
        "Code officiel",
        widget=LookupCellWidget(
            BoardCode,
            ("code", "label"),
            missing="« {} » n’est pas un code de RCP (table TRE_R211).",
        ),
        help="Code du répertoire national (ROR), ou son libellé. À défaut, il est déduit de la localisation.",
        example="202",
        aliases=("code", "code ror"),
    )
    sites = Column(
        "Localisations",
        widget=SitesWidget(TumourSite, ("code", "label"), ask_if_unknown=True),
        help="Une ou plusieurs, séparées par un point-virgule. À défaut, elles sont déduites du nom.",
        example="Digestif",
        aliases=("localisation", "spécialité", "organe"),
    )
    kind = Column(
        "Type",
        widget=ChoiceCellWidget(TumorBoard.Kind, synonyms=KIND_SYNONYMS, ask_if_unknown=True),
        help="« Standard » par défaut.",
        example="Standard",
    )
    dedicated_to = Column(
        "Réservée aux",
        widget=ChoiceCellWidget(Dedication, synonyms=DEDICATION_SYNONYMS, ask_if_unknown=True),
        help="Pour une RCP qui ne reçoit pas tous les patients. À défaut, cela est déduit du nom.",
    )
    schedule = Column(
        "Rythme",
        widget=TextCellWidget(300),
        help="Jour de la séance, suivi de l’heure si le fichier n’a pas de colonne « Heure ».",
        example="1er et 3e mardi, 17 h 30",
        aliases=("jour", "jour et heure"),
    )
    frequency = Column("Fréquence", widget=TextCellWidget(200), aliases=("périodicité",))
    hour = Column("Heure", widget=TextCellWidget(40, rewrite_hour), aliases=("horaire", "heure de début"))
    modality = Column(
        "Modalité",
        widget=ChoiceCellWidget(TumorBoard.Modality, synonyms=MODALITY_SYNONYMS, ask_if_unknown=True),
        example="Sur place",
    )
    place = Column("Lieu", widget=TextCellWidget(1000), aliases=("salle",))
    video_url = Column(
        "Visio",
        widget=TextCellWidget(1000),
        help="Le lien de la réunion, réservé aux professionnels ; ou oui, non.",
        aliases=("lien visio", "lien de la visio", "visioconférence", "lien teams", "lien de connexion"),
    )
    coordinator = Column(
        "Coordonnateur",
        widget=CoordinatorWidget(200),
        help="Nom d’une personne qui travaille dans l’établissement, ou sa référence (P00012).",
        aliases=("coordinateur", "médecin coordonnateur", "médecin coordinateur", "responsable"),
    )
    cutoff_hours = Column(
        "Clôture des inscriptions",
        widget=HoursWidget(),
        help="Délai avant la séance : 48 h par défaut.",
        example="48 h",
    )
    access = Column("Comment inscrire un dossier", widget=MultilineTextCellWidget(1000))
    required_documents = Column("Pièces à joindre", widget=MultilineTextCellWidget(1000))
    quorum = Column(
        "Quorum",
        widget=QuorumWidget(),
        help="Des spécialités séparées par une virgule, suivies au besoin de (2) ou de (avis écrit).",
        example="oncologie médicale, radiothérapie, chirurgie, radiologie (avis écrit)",
    )
    secretariat = Column("Secrétariat", widget=TextCellWidget(120))
    phone = Column("Téléphone public", widget=ValidatedCellWidget(clean_phone_with_extension))
    email = Column("E-mail public", widget=ValidatedCellWidget(clean_email))
    # A phone or e-mail column is treated as public only if its heading says so.
    professional_phone = Column(
        "Téléphone des professionnels",
        widget=ValidatedCellWidget(clean_phone_with_extension),
        aliases=("téléphone", "tél", "tél secrétariat", "téléphone secrétariat", "téléphone du secrétariat"),
    )
    professional_email = Column(
        "E-mail des professionnels",
        widget=ValidatedCellWidget(clean_email),
        aliases=("e-mail", "mail", "courriel"),
    )
    charter_version = Column("Version de la charte", widget=TextCellWidget(40))
    charter_signed_on = Column("Charte signée le", widget=DateCellWidget())
    uses_dcc = Column("DCC", widget=YesNoCellWidget(), example="Oui")
    notes = Column(
        "Notes internes",
        widget=MultilineTextCellWidget(1700),
        aliases=("observations", "remarques", "commentaires"),
    )


# The required fields, with the error shown when each is missing.

REQUIRED_FIELD_ERRORS = {"title": "Indiquez le nom de la RCP.", "schedule": "Indiquez le jour et l’heure."}


class BoardsFormat(EntriesFormat):
    name = "boards"
    label = "RCP (tableur d’un 3C)"
    description = (
        "Une RCP par ligne. Son établissement doit déjà être enregistré ; son 3C de rattachement est "
        "repris. Les nouvelles RCP et les modifications de l’offre sont soumises à l’autorité de tutelle."
    )
    icon = "group"
    model = TumorBoard
    resource_class = BoardResource
    singular_noun = "RCP"
    plural_noun = "RCP"
    lookup_columns = (*EntriesFormat.lookup_columns, "frequency", "hour")

    def get_reader(self, headings):
        return BoardReader(self.entries(), BoardResource(), headings)

    def entries(self):
        return TumorBoard.objects.select_related("organisation").prefetch_related(
            "sites", "co_organisers", "changes"
        )

    def new_values(self, row):
        return row.values | {"centre": get_centre_id(Organisation.objects.get(pk=row.values["organisation"]))}

    def changed_by_hand(self, keys: Collection[int]) -> set[int]:
        return set(
            TumorBoard.objects.filter(pk__in=keys, sessions__is_manual=True).values_list("pk", flat=True)
        )

    def get_undo_blockers(self, effects: list[ImportEffect]) -> list[str]:
        """Also refuse to delete a board whose activity the observatory has counted."""
        reasons = super().get_undo_blockers(effects)
        lines = {effect.object_id: effect.row.line for effect in effects if effect.before is None}
        counted = apps.get_model("observatory.FortnightTotal").objects.values("board")
        for board in TumorBoard.objects.filter(pk__in=lines).filter(pk__in=counted).order_by("pk"):
            reasons.append(
                f"Ligne {lines[board.pk]} : l’activité de « {board} » est déjà enregistrée. Annulez d’abord "
                "ses imports d’activité, dans l’observatoire."
            )
        return reasons

    def exported_values(self, entry: TumorBoard) -> dict[str, object]:
        return super().exported_values(entry) | {"frequency": "", "hour": ""}


class BoardReader(EntryReader):
    @cached_property
    def codes(self) -> dict[int, BoardCode]:
        return BoardCode.objects.select_related("successor").in_bulk()

    @cached_property
    def site_codes(self) -> dict[int, str]:
        return dict(TumourSite.objects.filter(in_use=True).values_list("pk", "code"))

    def compare_one(self, line_result, cells, owner, board, requested):
        self._clean_schedule_cell(line_result, cells)
        self._clean_video_cell(line_result, cells, requested)
        if cells.get("coordinator"):
            self._clean_coordinator_cell(line_result, cells, owner, requested)
        values = {
            name: self.empty[name] if value is None else to_json_value(value)
            for name, value in cells.items()
            if name not in BoardsFormat.lookup_columns
        }
        if not (board and board.validated_on):
            values |= self._propose_missing_values(line_result, requested | values, is_new=board is None)
        merged = requested | values
        for name, message in REQUIRED_FIELD_ERRORS.items():
            if not merged[name]:
                line_result.add_error(message, self.heading(name))
        code = self.codes.get(merged["code"])
        if code and code.retirement_error and merged["code"] != requested["code"]:
            line_result.add_error(code.retirement_error, self.heading("code"), code.code)
        if board is None and cells.get("entry") is None:
            self._ask_if_renamed(line_result, owner, merged)
        self.settle(line_result, values, requested, owner, board)
        self.add_validation_messages(line_result, TumorBoard.get_publication_errors(merged, code), board)

    def _ask_if_renamed(self, line_result: LineResult, owner: Organisation, values: dict[str, Any]) -> None:
        """Ask whether a new name is that of a board with the same facility, tumour site and schedule."""
        choices = [
            (other.reference, f"Oui : renommer « {other.title} » ({other.reference})")
            for other in self.by_title[owner.pk].values()
            if other.schedule == values["schedule"]
            and any(site.pk in values["sites"] for site in other.sites.all())
        ]
        if choices:
            line_result.add_question(
                "Une RCP de cet établissement a déjà cette localisation et ce rythme. Est-ce la même ?",
                self.heading("entry"),
                [*choices, (NEW_BOARD_ANSWER, "Non : en créer une autre")],
                value=values["title"],
            )

    def _clean_schedule_cell(self, line_result, cells):
        """Join the frequency, day and time into the schedule cell. What is not understood is kept as text."""
        if cells.get("schedule") or cells.get("frequency"):
            text = ", ".join(filter(None, map(cells.get, ("frequency", "schedule", "hour"))))
            try:
                cells["schedule"] = clean_schedule(text)
            except ValueError as error:
                cells["schedule"] = keep_as_text(text)
                line_result.add_warning(
                    f"Ce rythme est gardé en texte, sans dates de séance. {error}",
                    self.heading("schedule"),
                    text,
                )

    def _clean_video_cell(self, line_result, cells, requested):
        """Keep only the link of the video cell, and infer the modality if the row gives none.

        A link written as the place is moved too, because the place is public.
        """
        text = cells.get("video_url") or ""
        place = cells.get("place") or ""
        if link := LINK_PATTERN.search(f"{text} {place}"):
            cells["video_url"] = link[0]
        elif text:
            del cells["video_url"]
        if LINK_PATTERN.search(place):
            cells["place"] = LINK_PATTERN.sub("", place).strip(" -–,:")
        if len(cells.get("place") or "") > TumorBoard._meta.get_field("place").max_length:
            line_result.add_error("Ce texte est trop long.", self.heading("place"), place)
        has_video = link or (text and normalise_label(text) not in NO_WORDS)
        if has_video and requested["modality"] == TumorBoard.Modality.ON_SITE:
            cells.setdefault("modality", TumorBoard.Modality.BOTH.value)

    def _clean_coordinator_cell(self, line_result, cells, owner, requested):
        """Replace the coordinator's name with their id. An unknown name goes to the internal notes.

        A coordinator may edit the board, so the user must confirm a person who has an account.
        """
        name = cells.pop("coordinator")
        heading = self.heading("coordinator")
        if reference := re.match(r"P([0-9]{5,9})\b", name):
            people = list(Person.objects.filter(pk=reference[1]))
        else:
            posts = Affiliation.objects.active().filter(
                Q(organisation__in=(owner.pk, owner.parent_id)) | Q(organisation__parent=owner)
            )
            staff = Person.objects.filter(pk__in=posts.values("person"), to_confirm="", departed_on=None)
            people = [person for person in staff if matches_short_name(person, name)]
        if len(people) == 1 and (
            reference or not people[0].user_id or people[0].pk == requested["coordinator"]
        ):
            cells["coordinator"] = people[0].pk
            line_result.add_message(INFO, f"Coordonnateur : {people[0]}.")
        elif people:
            choices = [(f"{person.reference} – {person}",) * 2 for person in people]
            choices.append((SKIP_CELL_MARKER, "Aucune de ces personnes"))
            line_result.add_question("De qui s’agit-il ?", heading, choices, value=name, is_likely=False)
        else:
            notes = cells.get("notes", requested["notes"]) or ""
            cells["notes"] = notes if name in notes else f"{notes}\nCoordonnateur : {name}".strip()
            line_result.add_message(
                INFO,
                "Cette personne n’est pas enregistrée dans l’établissement : son nom est gardé dans les "
                "notes internes.",
                heading,
                name,
            )

    def _find_usable_code(self, number: str) -> BoardCode | None:
        return next(
            (code for code in self.codes.values() if code.code == number and not code.retirement_error), None
        )

    def _propose_missing_values(self, line_result, values, *, is_new):
        """Return and report the sites, patients, official code and minimum quorum that a draft lacks."""
        named = find_site_codes(values["title"])
        sites = values["sites"] or sorted(pk for pk, code in self.site_codes.items() if code in named)
        site_codes = [self.site_codes.get(pk) for pk in sites]
        dedication = values["dedicated_to"]
        if is_new and not dedication:
            dedication = propose_dedication(values["title"], site_codes)
        given_code = self.codes.get(values["code"])
        code = given_code or self._find_usable_code(propose_official_code(site_codes, dedication))
        quorum_code = given_code or self._find_usable_code(propose_official_code(site_codes))
        quorum = parse_quorum(quorum_code.required.replace(" ", ",")) if quorum_code else []
        proposals = {
            "dedicated_to": dedication,
            "sites": sites,
            "code": code.pk if code else None,
            "quorum": quorum if len(quorum) >= MIN_SPECIALTIES else None,
        }
        proposals = {name: value for name, value in proposals.items() if value and not values[name]}
        for name, value in proposals.items():
            label = "Minimum commun, à compléter selon l’organe" if name == "quorum" else "Valeur proposée"
            line_result.add_message(
                INFO, f"{label} : {self.columns[name].display(value)}.", self.heading(name)
            )
        return proposals
