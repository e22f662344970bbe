"""Audit log actions of the ledger."""

from cms.core import audit

audit.register(
    {
        "finance.issue": "Émission",
        "finance.credit": "Avoir",
        "finance.resend": "Nouvel envoi",
        "finance.remind": "Relance",
        "finance.write_off": "Passage en perte",
        "finance.reverse_write_off": "Passage en perte annulé",
        "finance.record": "Saisie",
        "finance.allocate": "Paiement",
        "finance.deallocate": "Paiement retiré",
        "finance.cancel": "Paiement annulé",
    },
    fields={"amount": "montant", "reason": "motif"},
)
