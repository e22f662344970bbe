"""The funding of a course over a year, across all the signed versions of its charter.

A new version never hides what an earlier version of the same year published. A removed line stays, marked as
withdrawn. A funder signed as a company remains one. An amount counts until the line is invoiced, or the
amount actually received is confirmed.
"""

from collections.abc import Mapping
from dataclasses import dataclass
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


@dataclass(frozen=True)
class LedgerAmounts:
    """What the ledger says of the invoices of one line, in euros including tax.

    Attributes:
        invoiced: Their total, less credit notes.
        to_refund: What was paid for a part that a credit note cancels, and that the network still holds.
    """

    invoiced: Decimal
    paid: Decimal
    outstanding: Decimal
    to_refund: Decimal


def get_received_amount(noted: Decimal | str | None, ledger: LedgerAmounts | None) -> Decimal | None:
    """Return the euros that the network has received for a line, or None if that is not known yet.

    The ledger alone answers for what is invoiced. A total typed by hand only adds what exceeds the invoices,
    so money that is in both places counts once.

    Args:
        noted: The total that was typed by hand and confirmed, if any.
        ledger: None if the line was never invoiced.
    """
    if ledger is None:
        return None if noted is None else Decimal(noted)
    without_invoice = max(Decimal(noted or 0) - ledger.invoiced - ledger.to_refund, Decimal(0))
    return ledger.paid + ledger.to_refund + without_invoice


def get_counted_amount(
    line: dict, noted: Decimal | str | None = None, ledger: LedgerAmounts | None = None
) -> Decimal:
    """Return the euros that a line counts for in the totals.

    This is the highest amount signed until the amount received is known. After that, it is what is received
    or owed on an invoice, or the amount still promised, whichever is greater.

    Args:
        line: A line returned by merge_earlier_lines().
        noted: See get_received_amount(), as for `ledger`.
    """
    received = get_received_amount(noted, ledger)
    if received is None:
        return Decimal(line["highest"])
    promised = Decimal(0) if line["withdrawn"] else Decimal(line["amount"])
    owed = ledger.outstanding if ledger else Decimal(0)
    return max(promised, received + owed)
