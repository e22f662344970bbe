"""Audit log actions of the ledger."""

from cms.core import audit

audit.register(
    {
        "finance.issue": "Émission",
        "finance.credit": "Avoir",
        "finance.readdress": "Adresse des relances modifiée",
        "finance.resend": "Nouvel envoi",
        "finance.remind": "Relance",
        "finance.write_off": "Passage en perte",
        "finance.reverse_write_off": "Passage en perte annulé",
        "finance.chorus_pro": "Références ou dépôt Chorus Pro",
        "finance.reject": "Rejet sur Chorus Pro",
        "finance.record": "Saisie",
        "finance.allocate": "Paiement",
        "finance.deallocate": "Paiement retiré",
        "finance.keep_refund_owed": "Montant remboursé, de nouveau dû",
        "finance.cancel": "Paiement annulé",
        "finance.export": "Export comptable",
        "finance.close_year": "Clôture de l’exercice",
        "finance.reopen_year": "Réouverture de l’exercice",
        "finance.confirm_last_number": "Dernier numéro confirmé",
        "finance.import_statement": "Import du relevé",
        "finance.reconcile": "Rapprochement",
        "finance.ignore_line": "Opération ignorée",
        "finance.reopen_line": "Remise à rapprocher",
    },
    fields={"amount": "montant", "reason": "motif", "seller_siret": "SIRET du réseau"},
)
