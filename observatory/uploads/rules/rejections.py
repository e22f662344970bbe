"""Reasons for rejecting an uploaded file. The messages never quote its content."""

from __future__ import annotations

from django.db.models import TextChoices


class RejectionRule(TextChoices):
    UNREADABLE = "unreadable", "Fichier illisible ou trop lourd"
    PIVOT_CACHE = "pivot_cache", "Tableau croisé dynamique, qui contient ses données d’origine"
    HIDDEN_SHEET = "hidden_sheet", "Feuille masquée"
    EXTRA_PART = "extra_part", "Commentaire, image, graphique ou lien vers un autre fichier"
    FORBIDDEN_WORD = "forbidden_word", "Information sur des patients"
    IDENTIFIER = "identifier", "Valeur qui peut désigner une personne"
    UNKNOWN_HEADING = "unknown_heading", "Colonne inconnue"
    UNKNOWN_BOARD = "unknown_board", "Nom de RCP ou de lieu qui contient un mot inconnu"
    FREE_TEXT = "free_text", "Texte libre"
    WRONG_VALUE = "wrong_value", "Valeur qui n’est ni un nombre de 0 à 500, ni une date, ni oui ou non"
    LINE_PER_FILE = "line_per_file", "Une ligne par dossier"
    TOO_MANY_NAMES = "too_many_names", "Trop de noms différents par rapport au nombre de RCP"
    NO_TABLE = "no_table", "Aucun tableau de chiffres par RCP et par date"
    LONG_PERIODS = "long_periods", "Totaux à cheval sur plusieurs quinzaines"


COPY_VALUES_ADVICE = "Copiez les valeurs dans un nouveau classeur, ou enregistrez la feuille en CSV."
USE_COUNTER_ADVICE = (
    "Ouvrez l’export dans le compteur, qui n’en garde que les totaux, puis importez le fichier obtenu."
)
REMEDY_BY_RULE = {
    RejectionRule.UNREADABLE: "",
    RejectionRule.PIVOT_CACHE: COPY_VALUES_ADVICE,
    RejectionRule.HIDDEN_SHEET: COPY_VALUES_ADVICE,
    RejectionRule.EXTRA_PART: COPY_VALUES_ADVICE,
    RejectionRule.UNKNOWN_HEADING: "Renommez cette colonne avec un titre du modèle ou une date, "
    "ou supprimez-la.",
    RejectionRule.UNKNOWN_BOARD: "Si c’est bien une RCP, ajoutez ce nom dans « Autres noms des RCP ».",
    RejectionRule.FREE_TEXT: "Ce texte pourrait identifier une personne : effacez-le, ou ne gardez "
    "que le tableau, en CSV.",
    RejectionRule.WRONG_VALUE: "Corrigez-la, ou laissez la case vide si elle n’est pas connue.",
    RejectionRule.NO_TABLE: "Il faut au moins trois colonnes : Date, RCP, Nombre de dossiers.",
    RejectionRule.LONG_PERIODS: "Il faut une ligne par séance, ou des totaux qui tiennent "
    "chacun dans une quinzaine.",
}


class FileRejectedError(Exception):
    """The rejection of an uploaded file.

    Attributes:
        where: A row, a column or a word from the application's own lists. It is never text from the file.
    """

    def __init__(self, rule: RejectionRule, where: str = "") -> None:
        self.rule, self.where = rule, where
        place = f" ({where})" if where else ""
        super().__init__(f"{rule.label}{place}. {REMEDY_BY_RULE.get(rule, USE_COUNTER_ADVICE)}".strip())

    def __reduce__(self) -> tuple[type[FileRejectedError], tuple[RejectionRule, str]]:
        """Support pickling, so that the error can be sent back by the subprocess that reads the file."""
        return FileRejectedError, (self.rule, self.where)


def format_cell_position(line: int, column: int) -> str:
    """Format a position as « ligne 12, colonne AB ». Both arguments start at 1."""
    letters = ""
    while column:
        column, rest = divmod(column - 1, 26)
        letters = chr(65 + rest) + letters
    return f"ligne {line}, colonne {letters}"
