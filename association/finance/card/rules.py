"""Pure rules that read the refunds of a payment, as HelloAsso's API describes it. Amounts are in cents."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Refund:
    """One refund that HelloAsso has carried out."""

    #: What the network has given back so far, this refund included.
    cumulative_cents: int
    #: An ISO 8601 instant, or "" if HelloAsso gives none.
    made_at: str


def list_refunds(paid: Mapping[str, Any], price: int) -> list[Refund]:
    """Return the completed refunds of a payment, oldest first, without the contribution to HelloAsso.

    A partial refund leaves the payment authorised, so only its operations show it. The API's description does
    not say whether amounts include the contribution: those of the refunds are read like that of the payment.

    Args:
        price: What the network received.
    """
    operations = sorted(paid.get("refundOperations") or (), key=lambda operation: operation["id"])
    is_refunded = paid["state"] == "Refunded"
    if is_refunded and not operations:
        return [Refund(price, "")]
    includes_tip = paid["amount"] > price
    refunds = []
    total = 0
    for operation in operations:
        if operation["status"] != "Processed":
            continue
        tip = operation.get("amountTip") or 0
        is_whole = is_refunded and operation["amount"] >= price
        total += operation["amount"]
        if includes_tip and not is_whole:
            total -= tip
        meta = operation.get("meta") or {}
        refunds.append(Refund(min(total, price), meta.get("createdAt") or ""))
    return refunds
