"""Why a file is refused. What is said never quotes the file."""

from django.db.models import TextChoices


class Rule(TextChoices):
    UNREADABLE = "unreadable", "Fichier illisible ou trop lourd"
    PIVOT_CACHE = "pivot_cache", "Tableau croisé dynamique, qui emporte ses lignes d’origine"
    HIDDEN_SHEET = "hidden_sheet", "Feuille masquée"
    EXTRA_PART = "extra_part", "Commentaire, image, graphique ou lien vers un autre fichier"
    FORBIDDEN_WORD = "forbidden_word", "Information sur des patients"
    IDENTIFIER = "identifier", "Valeur qui peut désigner une personne"
    UNKNOWN_HEADING = "unknown_heading", "Colonne inconnue"
    UNKNOWN_BOARD = "unknown_board", "Nom de RCP ou de lieu qui contient un mot inconnu"
    FREE_TEXT = "free_text", "Texte libre"
    WRONG_VALUE = "wrong_value", "Valeur qui n’est ni un nombre de 0 à 500, ni une date, ni oui ou non"
    LINE_PER_FILE = "line_per_file", "Une ligne par dossier"
    TOO_MANY_NAMES = "too_many_names", "Bien plus de noms qu’il n’y a de RCP"
    NO_TABLE = "no_table", "Aucun tableau de comptes par RCP et par date"
    LONG_PERIODS = "long_periods", "Totaux à cheval sur plusieurs quinzaines"


COPY = "Copiez les valeurs dans un classeur neuf, ou enregistrez la feuille en CSV."
COUNT = "Passez l’export par le compteur, qui n’en garde que des nombres, et déposez son résultat."
REMEDIES = {
    Rule.UNREADABLE: "",
    Rule.PIVOT_CACHE: COPY,
    Rule.HIDDEN_SHEET: COPY,
    Rule.EXTRA_PART: COPY,
    Rule.UNKNOWN_HEADING: "Donnez-lui un titre du modèle ou une date, sinon supprimez-la.",
    Rule.UNKNOWN_BOARD: "Si c’est bien une RCP, notez ce nom dans «\u00a0Autres noms des RCP\u00a0».",
    Rule.FREE_TEXT: "Il pourrait nommer quelqu’un\u00a0: effacez-le, ou ne gardez que le tableau, en CSV.",
    Rule.WRONG_VALUE: "Corrigez-la, ou laissez la case vide si elle n’est pas connue.",
    Rule.NO_TABLE: "Il faut au moins trois colonnes\u00a0: Date, RCP, Nombre de dossiers.",
    Rule.LONG_PERIODS: "Il faut une ligne par séance, ou des totaux qui tiennent chacun dans une quinzaine.",
}


class Refused(Exception):
    """where: a line, a column, or a word of our own lists; never anything of the file."""

    def __init__(self, rule, where=""):
        self.rule, self.where = rule, where
        place = f" ({where})" if where else ""
        super().__init__(f"{rule.label}{place}. {REMEDIES.get(rule, COUNT)}".strip())

    def __reduce__(self):
        """How it comes back from the process that read the file."""
        return Refused, (self.rule, self.where)


def cell_name(line, column):
    """« ligne 12, colonne AB ». Both count from 1."""
    letters = ""
    while column:
        column, rest = divmod(column - 1, 26)
        letters = chr(65 + rest) + letters
    return f"ligne {line}, colonne {letters}"
