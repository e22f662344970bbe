"""The article that « Dr » and « Pr » take inside a French sentence."""

CONTRACTIONS = {"de": "du", "à": "au"}


def add_article(name: str, preposition: str = "") -> str:
    """Return a name after its preposition, if any: « le Dr Martin », « du Pr Roux », « à Mme Petit »."""
    if name.startswith(("Dr ", "Pr ")):
        preposition = CONTRACTIONS.get(preposition, f"{preposition} le")
    return f"{preposition} {name}".strip()
