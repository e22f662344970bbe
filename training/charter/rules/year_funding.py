"""The funding of a course over a year, across all the signed versions of its charter.

A new version never hides what an earlier version of the same year published. A removed line stays, marked as
withdrawn. A funder signed as a company remains one. An amount counts until the amount actually received is
confirmed.
"""

from collections.abc import Mapping
from decimal import Decimal

#: The keys of a line that describe the funder as signed. They stay as they are if the Funder is edited later.
FUNDER_KEYS = ("payer", "siren", "kind", "industry")


def merge_earlier_lines(lines: list[dict], earlier: Mapping[str, dict]) -> list[dict]:
    """Merge the funding lines of a version with those of the earlier published versions of its year.

    A funder keeps the details it was first signed with, unless it has since become an industry funder.

    Args:
        lines: The lines in their signed format (docs/funding-charter.md).
        earlier: This function's result for the previous version, by line reference.

    Returns:
        The lines, each with `withdrawn` (it is not in this version) and `highest` (the highest amount
        signed).
    """
    merged = []
    for line in lines:
        before = earlier.get(line["reference"], line)
        became_industry = line["industry"] and not before["industry"]
        signed_funder = {} if became_industry else {name: before[name] for name in FUNDER_KEYS}
        highest = max(line["amount"], before.get("highest", before["amount"]), key=Decimal)
        merged.append(line | signed_funder | {"withdrawn": line.get("withdrawn", False), "highest": highest})
    current_references = {line["reference"] for line in lines}
    removed = [line for reference, line in earlier.items() if reference not in current_references]
    return merged + [line | {"withdrawn": True} for line in removed]


def get_counted_amount(line: dict, received: Decimal | str | None = None) -> Decimal:
    """Return the euros that a line counts for in the totals.

    This is the highest amount signed until two users have confirmed the amount received. After that, it is
    the amount received or the amount still promised, whichever is greater.

    Args:
        line: A line returned by merge_earlier_lines().
        received: The confirmed amount in euros, or None if it is not known yet.
    """
    if received is None:
        return Decimal(line["highest"])
    promised = Decimal(0) if line["withdrawn"] else Decimal(line["amount"])
    return max(promised, Decimal(received))
