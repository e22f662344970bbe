"""Audit log actions and field labels for billing."""

from cms.core import audit

audit.register(
    {
        "billing.correct_fee": "Prix ou payeur d’une place",
        "billing.issue": "Document établi",
        "billing.agree": "Accord reçu",
        "billing.join_signed": "Exemplaire signé joint",
    },
    fields={
        "total": "montant",
        "agreed_on": "accord reçu le",
        "agreed_by": "accord donné par",
        "price": "prix convenu",
        "options_price": "dont options",
        "payer": "payeur",
        "siret": "n° SIRET",
        "billed_to": "nom et adresse",
        "fund": "financeur",
        "order_number": "référence de commande",
        "billing_email": "adresse e-mail",
    },
)
