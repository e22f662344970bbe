"""The only words a file may hold: ours, and those of the directory. Any other could be somebody's name."""

import re

from association.records.names import folded
from observatory.deposits.rules import headings
from observatory.deposits.rules.headings import words_of
from observatory.deposits.rules.identifiers import FIRST_YEAR, identifier_in
from observatory.deposits.rules.refusals import Refused, Rule

#: What boards are called; three letters of one are enough (« DIG », « URO »).
OF_BOARDS = words_of(
    """rcp reunion concertation pluridisciplinaire comite staff oncologie cancerologie digestive digestif
    digestives sein senologie mammaire urologie urologique thorax thoracique pneumologie poumon gynecologie
    gynecologique orl cmf vads hematologie lymphomes myelome leucemies dermatologie melanome neurologie neuro
    sarcomes pediatrie pediatrique thyroide endocrinien endocrinologie tne hepatique foie pancreas colorectal
    prostate moleculaire oncogeriatrie geriatrie genetique metastases osseuses peritoine aja polyvalente
    generaliste recours regionale interregionale tumeurs rares cancers support palliatifs test formation
    """
)
OTHERS = words_of(
    """et sur sous pour aux st ste saint sainte ch chu chr chi clcc gcs ght hopital hospitalier clinique
    polyclinique institut nord sud est ouest lundi mardi mercredi jeudi vendredi samedi dimanche matin soir
    midi janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre activite export
    extraction requete dcc dossier communicant tableau bord bilan statistiques stats comptes comptage
    quinzaine trimestre region regional feuille feuil sheet onglet page donnees synthese recap recapitulatif
    resultats tcd colonnes valeurs source edite presentiel visioconference mixte distance place h er tous
    toutes modele
    """
)
ABBREVIATIONS = frozenset(word[:length] for word in OF_BOARDS for length in range(3, len(word) + 1))
#: A board for training people on the software.
TRIALS = {"test", "formation"}
#: A reference of the directory, a sheet's name, an hour, « 1er ».
CODED = re.compile(r"r\d{5,9}|(?:feuil|feuille|sheet|rcp|t|s)\d{1,2}|\d{1,2}h(?:\d\d)?|1er")
DAY = re.compile(r"\b\d{1,2}[/.-]\d{1,2}[/.-]\d{2}(?:\d{2})?\b|\b\d{4}-\d\d-\d\d\b|\b\d\d?:\d\d(?::\d\d)?\b")
#: Initials and small numbers could tell a patient: a text has few.
MOST_LETTERS, MOST_NUMBERS, LONGEST = 1, 2, 200


class Vocabulary:
    """boards: for each, its names and those of its organisations and town. aliases: names declared by hand.

    A text may take words from one board only: two saints of two clinics make a patient.
    """

    def __init__(self, boards=(), aliases=()):
        self.boards = [_words(names) for names in boards]
        self.common = OTHERS | headings.WORDS | ABBREVIATIONS | _words(aliases).difference(*self.boards)
        self._passed = {(name, Rule.UNKNOWN_BOARD) for names in (*boards, aliases) for name in names}

    def check(self, text, where, rule=Rule.FREE_TEXT):
        """Raises Refused unless a text is made of known words; outside names of boards, of days too."""
        if (text, rule) in self._passed:
            return
        if len(text) > LONGEST:
            raise Refused(rule, where)
        if identifier_in(text):
            raise explained(text, rule, where)
        words = folded(DAY.sub(" ", text) if rule == Rule.FREE_TEXT else text).split()
        others = {word for word in words if word not in self.common and not _is_coded(word)}
        left = min((others - board for board in self.boards if others & board), key=len, default=others)
        letters = [word for word in left if len(word) == 1 and "a" <= word <= "z"]
        digits = 2 if rule == Rule.FREE_TEXT else 1  # beside a board, two could be an age
        numbers = [word for word in left if len(word) <= digits and word.isdecimal()]
        if len(letters) > MOST_LETTERS or len(numbers) > MOST_NUMBERS or len(letters + numbers) < len(left):
            raise explained(text, rule, where)
        self._passed.add((text, rule))


def _words(texts):
    return {word for text in texts for word in folded(text).split()}


def _is_coded(word):
    return CODED.fullmatch(word) or (len(word) == 4 and word.isdecimal() and FIRST_YEAR <= int(word) <= 2100)


def explained(text, rule, where):
    """The refusal of a text by a rule, or by what tells better why."""
    if hint := identifier_in(text[: 5 * LONGEST]):
        return Refused(Rule.IDENTIFIER, f"{where}\u00a0: {hint}")
    if word := headings.forbidden_word(text):
        return Refused(Rule.FORBIDDEN_WORD, f"{where}\u00a0: «\u00a0{word}\u00a0»")
    return Refused(rule, where)


def is_trial(label):
    words = folded(label).split()
    return not TRIALS.isdisjoint(words) and not CODED.fullmatch(words[0])
