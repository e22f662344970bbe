"""Pure functions on French words: which ones matter in a search, their stem and their sound.

They take normalized words (cms.core.words), so that a word gives the same result with or without its accents.
"""

import re
from functools import lru_cache

import Stemmer

from cms.core import words

#: Grammatical words. They are only indexed in titles, and only searched for when a query has little else.
STOP_WORDS = words.STOP_WORDS | frozenset(
    words.tokenize_text(
        "afin ainsi alors as assez aucun aucune aura aurai aurais aurait aussi autant beaucoup bonjour "
        "car ceci cela celle celui ceux chaque comme déjà depuis devoir devrais doivent donc dès encore "
        "entre été être eux ici jamais juste laquelle lequel lors lorsque même merci ni non oui parce plus "
        "pourrais pouvez pouvoir puisque quelqu quelque quelques rien serai serait seront soit souvent svp "
        "tellement toujours tous tout toute toutes trop va vers vont vraiment "
        # The same, as people type them on a telephone.
        "bcp bjr chui dc ds esk eske esque kel kelle koi mm pk pkoi pq pr qd qq qqch qqn stp tjr tjrs tjs ya"
    )
)
#: Words that say little about the subject of a search on a cancer site. They count less, and may be missing.
MINOR_WORDS = frozenset(
    words.tokenize_text(
        "cancer cancers k tumeur tumeurs maladie malade "
        "après avant chez pendant près contre sous cause côté loin quand quoi combien où "
        "aimerais aller arrive arriver avoir besoin cherche chercher choisir connaître demander dire dit "
        "existe faire fais fait font mettre obtenir passe passer prendre prends prend recherche sais sait "
        "savoir sens souhaite trouve trouver venir viens vient voir "
        "bien bon bonne meilleur normal possible grave nouveau nouvelle dernier dernière prochain prochaine "
        "liste info infos information informations cas chose gens fois temps jour jours "
        "maintenant aujourd hui mari épouse époux mère père maman papa frère sœur"
    )
)
#: Snowball would confuse these with unrelated words: « aidant » with « aide », « foie » with « fois ».
UNSTEMMED_WORDS = frozenset(
    words.tokenize_text(
        "aidant commune foie formation gens mois organe poste reine revenu selle sinus soignant support"
    )
)
#: Snowball needs the accents of these endings, which telephones leave out.
ACCENTED_ENDINGS = (("ee", "ée"), ("ite", "ité"), ("iere", "ière"))
#: A change of stemmer changes the stems, so every entry must be indexed again.
STEMMER_VERSION = Stemmer.version()


@lru_cache(maxsize=30_000)
def get_stem(word: str) -> str:
    """Return the Snowball stem of a normalized word: « vomis » and « vomissements » both give « vom »."""
    if word in STOP_WORDS or len(word) <= 3 or not word.isalpha():
        return word
    for form in (word, word.removesuffix("s")):
        if form in UNSTEMMED_WORDS:
            return form.upper()  # « support » is also the stem of « supporter ».
    word = re.sub("(?<!s)s$", "", word)  # Snowball keeps the plural of « essais » and of « chimios ».
    for ending, accented in ACCENTED_ENDINGS:
        if word.endswith(ending):
            word = word.removesuffix(ending) + accented
    return Stemmer.Stemmer("french", 0).stemWord(word)  # A stemmer cannot be shared by threads.


#: (pattern, replacement) pairs, in order, that give one spelling to each sound. Capitals are sounds.
SOUND_RULES = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        ("y", "i"),
        ("ph", "f"),
        ("ch(?=[lnr])", "k"),
        ("s?ch|sh", "C"),
        ("h", ""),
        ("s?c(?=[ei])|t(?=ion)", "s"),
        ("qu?|c", "k"),
        ("ge(?=[ao])|g(?=[ei])", "j"),
        ("gu(?=[ei])", "g"),
        ("x(?!$)", "ks"),
        ("z", "s"),
        ("w", "v"),
        ("e?au", "o"),
        ("oeu?", "e"),
        (r"(.)\1+", r"\1"),
        ("[ae]?i[nm](?![aeiou])", "I"),
        ("[ae][nm](?![aeiou])", "A"),
        ("o[nm](?![aeiou])", "O"),
        ("[ae]i", "e"),
        ("(?<=...)(er|e*[dt]?[sx]?)$", ""),
    )
)


def get_sound(word: str) -> str:
    """Return a key shared by the words that sound alike, such as « limfome » and « lymphome »."""
    for pattern, replacement in SOUND_RULES:
        word = pattern.sub(replacement, word)
    return word[: words.MAX_WORD_LENGTH]
