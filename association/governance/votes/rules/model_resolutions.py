"""Model resolutions for the usual agenda items, which are recognised by the words of their title."""

import re
from collections.abc import Sequence
from datetime import date

from association.records.names import normalize_for_search
from cms.core.french import elide, format_list, format_thousands, french_date

#: What the secretary has to fill in. Other words in brackets, as in a quotation, are part of a text.
PLACEHOLDER_PATTERN = re.compile(r"\[((?:montant|noms?)\b[^\]]*)\]")
#: An amount typed without words. « 612.000 » does not match, since its point may separate thousands.
AMOUNT_PATTERN = re.compile(r"([-\u2212]?)\s*(\d+|\d{1,3}(?:\s\d{3})+)(?:[,.](\d{1,2}))?\s*(€?)")
#: From this month on, the budget and the work programme put to the vote are those of the next year.
NEXT_YEAR_FROM_MONTH = 7
#: The texts, by the pattern to find in a title written in lower case without accents.
MODEL_RESOLUTIONS = {
    "proces.verbal": "{minutes}",
    "rapport moral": "{body} approuve le rapport moral de l’exercice {closed_year}.",
    "rapport d.?activite": "{body} approuve le rapport d’activité de l’exercice {closed_year}.",
    "arrete des comptes": "{body} arrête les comptes de l’exercice {closed_year} et décide de les soumettre "
    "à l’approbation de l’assemblée générale.",
    "approbation des comptes|comptes annuels|rapport financier": "{body}, après avoir entendu le rapport "
    "financier, approuve les comptes de l’exercice {closed_year} tels qu’ils lui sont présentés, qui font "
    "apparaître un résultat de [montant du résultat] €.",
    "quitus": "{body} donne quitus aux administrateurs de leur gestion pour l’exercice {closed_year}.",
    "affectation du resultat": "{body} décide d’affecter le résultat de l’exercice {closed_year} au report à "
    "nouveau.",
    "conventions? reglementee": "{body}, après avoir entendu le rapport sur les conventions visées à "
    "l’article L. 612-5 du code de commerce, prend acte de ce rapport et approuve, le cas échéant, les "
    "conventions qui y sont mentionnées.",
    "programme de travail": "{body} adopte le programme de travail pour l’année {budget_year}.",
    "budget": "{body} adopte le budget prévisionnel de l’exercice {budget_year}, arrêté à "
    "[montant du budget] €.",
    "cotisation": "{body} fixe les cotisations de l’année {next_year} comme suit : {dues}.",
    "cooptation": "{body} ratifie la cooptation {co_opted}, pour la durée restant à courir des mandats "
    "concernés.",
    r"\belection|renouvellement du (conseil|bureau)": "{body} élit [noms et fonctions], pour la durée "
    "prévue par les statuts.",
    "(nomination|designation|renouvellement).* commissaire": "{body} nomme [nom] commissaire aux comptes, "
    "pour six exercices.",
    "admission": "{body} admet comme membres du réseau : [noms].",
    "statuts": "{body} adopte les statuts modifiés, tels qu’ils sont annexés au procès-verbal.",
    "statuts|formalites": "{body} donne tous pouvoirs au porteur d’un extrait du procès-verbal pour "
    "accomplir les formalités de déclaration.",
}


def get_model_resolutions(
    title: str, *, body: str, day: date, minutes: str = "", dues: str = "", co_opted: Sequence[str] = ()
) -> list[str]:
    """Return the model resolutions for an agenda item. Financial years are taken to be calendar years.

    Args:
        body: The subject of the sentences, such as « Le bureau ».
        day: The day of the meeting.
        minutes: The text that approves the earlier minutes, if some await approval.
        dues: The rates of the dues in French, if there are any.
        co_opted: The names of the co-opted members who await ratification.
    """
    values = {
        "body": body,
        "closed_year": day.year - 1,
        "budget_year": day.year + 1 if day.month >= NEXT_YEAR_FROM_MONTH else day.year,
        "next_year": day.year + 1,
        "minutes": minutes or write_minutes_approval([]),
        "dues": dues or "[montant par collège]",
        "co_opted": format_list(elide("de", name) for name in co_opted) if co_opted else "de [noms]",
    }
    words = normalize_for_search(title)
    return [text.format(**values) for pattern, text in MODEL_RESOLUTIONS.items() if re.search(pattern, words)]


def get_blanks(text: str) -> list[str]:
    """Return what remains to be filled in, in order: « montant du budget »."""
    return PLACEHOLDER_PATTERN.findall(text)


def fill_blanks(text: str, values: Sequence[str]) -> str:
    """Put one value in each blank of a text, and keep the blanks whose value is empty.

    A bare amount is written the French way. The euro sign of a value is dropped if the text has its own.
    """
    remaining = iter(values)

    def fill(blank: re.Match[str]) -> str:
        value = next(remaining, "")
        if blank[1].startswith("montant"):
            value = _format_amount(value)
        if text[blank.end() :].lstrip().startswith("€"):
            value = value.removesuffix("€").rstrip()
        return value or blank[0]

    return PLACEHOLDER_PATTERN.sub(fill, text)


def _format_amount(value: str) -> str:
    """Group the thousands of a bare amount and give it a decimal comma. Any other text is left alone."""
    if not (match := AMOUNT_PATTERN.fullmatch(value)):
        return value
    minus, whole, cents, euro = match.groups()
    sign = "\N{MINUS SIGN}" if minus else ""
    decimals = f",{cents:0<2}" if cents else ""
    unit = "\N{NO-BREAK SPACE}€" if euro else ""
    return f"{sign}{format_thousands(int(''.join(whole.split())))}{decimals}{unit}"


def write_minutes_approval(days: Sequence[date]) -> str:
    """Return the text that approves the minutes of these days or, without any, those of the last meeting."""
    dates = format_list([f"du {french_date(day)}" for day in days] or ["de la séance précédente"])
    if len(days) > 1:
        return f"Les procès-verbaux {dates} sont approuvés."
    return f"Le procès-verbal {dates} est approuvé."


def read_minutes_approval(text: str, days: Sequence[date]) -> list[date] | None:
    """Return the days from which `write_minutes_approval()` wrote a text, or None if it did not write it.

    Only case, accents, spacing and punctuation may differ: the meaning of any other wording is not guessed.

    Args:
        days: The days of the earlier meetings, in order.
    """
    words = normalize_for_search(text)
    named = [day for day in days if normalize_for_search(f"du {french_date(day)}") in words]
    return named if words == normalize_for_search(write_minutes_approval(named)) else None
