"""The allow-list of words in an uploaded file: built-in words and those of the board directory.

Any other word could be a person's name.
"""

import re
from collections.abc import Iterable, Sequence

from association.records.names import normalize_for_search
from observatory.uploads.rules import headings
from observatory.uploads.rules.identifiers import FIRST_YEAR, find_cell_identifier
from observatory.uploads.rules.patient_data_words import find_forbidden_word, make_word_set
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule

#: Words used in board names. A prefix of three letters or more is also accepted (« DIG », « URO »).
BOARD_NAME_WORDS = make_word_set(
    """rcp reunion concertation pluridisciplinaire comite staff oncologie cancerologie digestive digestif
    digestives sein senologie mammaire urologie urologique thorax thoracique pneumologie poumon gynecologie
    gynecologique orl cmf vads hematologie lymphomes myelome leucemies dermatologie melanome neurologie neuro
    sarcomes pediatrie pediatrique thyroide endocrinien endocrinologie tne hepatique foie pancreas colorectal
    prostate moleculaire oncogeriatrie geriatrie genetique metastases osseuses peritoine aja polyvalente
    generaliste recours regionale interregionale tumeurs rares cancers support palliatifs test formation
    """
)
GENERAL_WORDS = make_word_set(
    """et sur sous pour aux st ste saint sainte ch chu chr chi clcc gcs ght hopital hospitalier clinique
    polyclinique institut nord sud est ouest lundi mardi mercredi jeudi vendredi samedi dimanche matin soir
    midi janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre activite export
    extraction requete dcc dossier communicant tableau bord bilan statistiques stats comptes comptage
    quinzaine trimestre region regional feuille feuil sheet onglet page donnees synthese recap recapitulatif
    resultats tcd colonnes valeurs source edite presentiel visioconference mixte distance place h er tous
    toutes modele
    """
)
ABBREVIATIONS = frozenset(word[:length] for word in BOARD_NAME_WORDS for length in range(3, len(word) + 1))
#: These words mark a dummy board, used to train people on the software.
TEST_BOARD_WORDS = {"test", "formation"}
#: Matches a directory reference, a worksheet name, a time of day or « 1er ».
CODED_WORD_PATTERN = re.compile(r"r\d{5,9}|(?:feuil|feuille|sheet|rcp|t|s)\d{1,2}|\d{1,2}h(?:\d\d)?|1er")
DATE_PATTERN = re.compile(
    r"\b\d{1,2}[/.-]\d{1,2}[/.-]\d{2}(?:\d{2})?\b|\b\d{4}-\d\d-\d\d\b|\b\d\d?:\d\d(?::\d\d)?\b"
)
#: Initials and small numbers could identify a patient, so a text may contain only a few.
MAX_INITIALS, MAX_SMALL_NUMBERS, MAX_TEXT_LENGTH = 1, 2, 200


class WordAllowList:
    """The words that the texts of an uploaded file may use.

    A text may take directory words from one board only, because the saints' names of two clinics could form a
    patient's name.

    Args:
        boards: For each board, its names and those of its organisations and town.
        aliases: Board names that users have declared.
    """

    def __init__(self, boards: Sequence[Sequence[str]] = (), aliases: Sequence[str] = ()) -> None:
        self.boards = [_split_words(names) for names in boards]
        self.common = (
            GENERAL_WORDS
            | headings.HEADING_WORDS
            | ABBREVIATIONS
            | _split_words(aliases).difference(*self.boards)
        )
        self._passed = {(name, RejectionRule.UNKNOWN_BOARD) for names in (*boards, aliases) for name in names}

    def check(self, text: str, where: str, rule: RejectionRule = RejectionRule.FREE_TEXT) -> None:
        """Raise FileRejectedError unless a text has only allowed words. Free text may also contain dates."""
        if (text, rule) in self._passed:
            return
        if len(text) > MAX_TEXT_LENGTH:
            raise FileRejectedError(rule, where)
        if find_cell_identifier(text):
            raise build_rejection(text, rule, where)
        words = normalize_for_search(
            DATE_PATTERN.sub(" ", text) if rule == RejectionRule.FREE_TEXT else text
        ).split()
        others = {word for word in words if word not in self.common and not _is_code_or_year(word)}
        unknown = min((others - board for board in self.boards if others & board), key=len, default=others)
        letters = [word for word in unknown if len(word) == 1 and "a" <= word <= "z"]
        digits = 2 if rule == RejectionRule.FREE_TEXT else 1  # In a board name, two digits could be an age.
        numbers = [word for word in unknown if len(word) <= digits and word.isdecimal()]
        if (
            len(letters) > MAX_INITIALS
            or len(numbers) > MAX_SMALL_NUMBERS
            or len(letters + numbers) < len(unknown)
        ):
            raise build_rejection(text, rule, where)
        self._passed.add((text, rule))


def _split_words(texts: Iterable[str]) -> set[str]:
    return {word for text in texts for word in normalize_for_search(text).split()}


def _is_code_or_year(word: str) -> bool:
    return bool(CODED_WORD_PATTERN.fullmatch(word)) or (
        len(word) == 4 and word.isdecimal() and FIRST_YEAR <= int(word) <= 2100
    )


def build_rejection(text: str, rule: RejectionRule, where: str) -> FileRejectedError:
    """Return the error that rejects a text, with a more specific reason than `rule` if one applies."""
    if hint := find_cell_identifier(text[: 5 * MAX_TEXT_LENGTH]):
        return FileRejectedError(RejectionRule.IDENTIFIER, f"{where} : {hint}")
    if word := find_forbidden_word(text):
        return FileRejectedError(RejectionRule.FORBIDDEN_WORD, f"{where} : « {word} »")
    return FileRejectedError(rule, where)


def is_test_board(label: str) -> bool:
    words = normalize_for_search(label).split()
    return not TEST_BOARD_WORDS.isdisjoint(words) and not CODED_WORD_PATTERN.fullmatch(words[0])
