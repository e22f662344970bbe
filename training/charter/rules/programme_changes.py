"""The differences between two signed programmes, worded for the registered participants."""

from collections import defaultdict
from decimal import Decimal


def describe_programme_changes(before: dict, after: dict) -> list[str]:
    """Return one French sentence per change to the title, objectives, team or funding.

    `before` and `after` are signed charter contents (services/content.py).
    """
    sentences = []
    if before["title"] != after["title"]:
        sentences.append(f"Le titre devient « {after['title']} ».")
    if before["objectives"] != after["objectives"]:
        sentences.append(f"Les objectifs deviennent : {', '.join(after['objectives'])}.")
    old_team = {member["name"] for member in before["team"]}
    new_team = {member["name"] for member in after["team"]}
    sentences += [f"{name} n’intervient plus." for name in sorted(old_team - new_team)]
    sentences += [f"{name} rejoint les intervenants." for name in sorted(new_team - old_team)]
    return sentences + describe_funder_changes(before, after)


def describe_funder_changes(before: dict, after: dict) -> list[str]:
    """Return one French sentence per funder who came, left, or gives another amount."""
    old_totals = _total_by_funder(before)
    new_totals = _total_by_funder(after)
    sentences = [
        f"{payer} rejoint les financeurs." for payer in sorted(new_totals.keys() - old_totals.keys())
    ]
    sentences += [
        f"{payer} ne fait plus partie des financeurs."
        for payer in sorted(old_totals.keys() - new_totals.keys())
    ]
    return sentences + [
        f"Le financement de {payer} a changé."
        for payer in sorted(new_totals.keys() & old_totals.keys())
        if old_totals[payer] != new_totals[payer]
    ]


def _total_by_funder(content: dict) -> dict[str, Decimal]:
    """Return the total in euros for each funder's name, without withdrawn lines."""
    sums: dict[str, Decimal] = defaultdict(Decimal)
    for line in content["funding"]:
        if line.get("withdrawn"):
            continue
        sums[line["payer"]] += Decimal(line["amount"])
    return sums
