"""The deny-list of words that reveal patient data in an uploaded file, such as « prénom » or « IPP »."""

from itertools import pairwise

from association.records.names import normalize_for_search


def make_word_set(text: str) -> frozenset[str]:
    return frozenset(text.split())


FORBIDDEN_WORDS = make_word_set(
    """prenom prenoms patronyme naissance ddn ne nee age sexe civilite nir nss secu ins ipp iep nda adresse
    domicile commune cp tel telephone mail email deces diagnostic cim10 cim adicap histologie tnm stade
    traitement avis proposition conclusion commentaire commentaires observation observations referent identite
    initiales
    """
)
WORDS_ALLOWED_AFTER_NOM = {"rcp", "reunion", "etablissement", "site", "3c", "centre"}
#: After one of these words, « patients » is a count rather than a person.
COUNTING_WORDS = {"nb", "nbr", "nbre", "nombre", "total", "somme", "nouveau", "nouveaux"}
FRENCH_ARTICLES = {"de", "d", "du", "des", "la", "le", "l"}


def find_forbidden_word(text: str) -> str:
    """Return the first deny-listed word that suggests patient data in a text, or ""."""
    words = [word for word in normalize_for_search(text).split() if word not in FRENCH_ARTICLES]
    for word, after in pairwise([*words, ""]):
        if word in FORBIDDEN_WORDS or (word == "nom" and after not in WORDS_ALLOWED_AFTER_NOM):
            return word
    for before, word in pairwise(["", *words]):
        if word in ("patient", "patients") and before not in COUNTING_WORDS:
            return word
    return ""
