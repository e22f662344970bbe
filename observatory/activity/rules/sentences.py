"""A verdict in words."""

from cms.french import enumeration
from observatory.activity.rules.fortnights import YEAR, last_day, working_days
from observatory.activity.rules.verdicts import Level

#: More 3Cs than these are counted, not named.
MOST_NAMED = 3


def figure(number):
    return f"{round(number):,}".replace(",", "\u202f")


def change(now, before, digits=1):
    """« +15,3 % », « −21 % », « stable » where it rounds to zero; empty without anything before."""
    if not before:
        return ""
    text = f"{(now / before - 1) * 100:+.{digits}f}"
    return "stable" if not float(text) else f"{text.replace('-', '−').replace('.', ',')}\u00a0%"


def whose(names):
    """« du 3C Sud et de « Hôpital Nord » », « de 5 centres »."""
    if len(names) > MOST_NAMED:
        return f"de {len(names)} centres"
    return enumeration(
        [f"du {name}" if name.startswith("3C") else f"de «\u00a0{name}\u00a0»" for name in names]
    )


def headline(comparison, unit, late, estimate=None):
    """The variation in one sentence, for anybody. unit: « dossiers ». late: the names of who did not deliver.

    estimate: what the boards of both years should come to once every sheet is typed.
    """
    if not comparison.boards:
        return "Aucun chiffre n’est déposé."
    same = change(comparison.same if estimate is None else estimate, comparison.same_before)
    if estimate is not None and same:
        same = f"{same} (estimé)"
    if late:
        compared = f", {same} à périmètre constant" if same else ""
        raw = change(comparison.total, comparison.total_before, 0)
        return f"{raw[0].upper()}{raw[1:]}\u00a0: données manquantes {whose(late)}{compared}."
    counted = f"{figure(comparison.total)} {unit}"
    if not same:
        return f"{counted}, sans chiffre comparable un an plus tôt."
    a_year = comparison.fortnight - comparison.reference == YEAR
    when = "sur un an" if a_year else f"par rapport à {last_day(comparison.reference).year}"
    perimeter = (comparison.total, comparison.total_before) != (comparison.same, comparison.same_before)
    return f"{counted}\u00a0: {same} {when}{', à périmètre constant' if perimeter else ''}."


def missing_remark(comparison, unit):
    """What the two figures of a headline with missing data are; empty for any other."""
    if not (comparison.missing and comparison.boards):
        return ""
    return (
        f"Le total est incomplet\u00a0: {figure(comparison.total)} {unit}, contre "
        f"{figure(comparison.total_before)} pour la quinzaine de référence. Le second pourcentage ne compare "
        "que les RCP qui ont déposé."
    )


def calendar_remark(comparison):
    """« 9 jours ouvrés, contre 10… »; empty where both have as many."""
    now, before = working_days(comparison.fortnight), working_days(comparison.reference)
    if now == before or not comparison.same_before:
        return ""
    return f"Cette quinzaine compte {now} jours ouvrés, celle de référence {before}."


def judgement(verdict):
    """What staff read below the headline: the gap to what was expected, or why it is not judged."""
    gap, comparison = verdict.gap, verdict.comparison
    if verdict.level in (Level.NORMAL, Level.WATCH, Level.ALERT):
        said = (
            f"{verdict.level.label}\u00a0: {figure(comparison.same)} pour {figure(gap.expected)} attendus "
            f"({change(comparison.same, gap.expected)}), d’après les jours ouvrés et la tendance des "
            "derniers mois."
        )
        if verdict.level != gap.level:
            said += " La baisse dure depuis deux quinzaines au moins."
        return said + ("" if comparison.same else " Aucune séance, ou aucune donnée\u00a0?")
    if verdict.level == Level.MISSING:
        return (
            f"Pas de verdict\u00a0: les RCP qui ont déposé pesaient {int(comparison.coverage * 100)}\u00a0% "
            "du total."
        )
    return {
        Level.PROVISIONAL: "Pas encore de verdict\u00a0: des fiches arrivent encore.",
        Level.TOO_FEW: "Pas de verdict\u00a0: sur de si petits nombres, le hasard suffit à faire un écart.",
    }.get(verdict.level, "")
