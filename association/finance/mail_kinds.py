"""The kinds of e-mail that the ledger sends."""

from cms.mail import kinds

for code, label in (
    ("invoice", "Facture, appel de cotisation ou avoir"),
    ("reminder", "Relance d’un impayé"),
):
    kinds.register(
        f"finance.{code}",
        label,
        permission="finance.view_invoice",
        resend_advice="Renvoyez le document depuis sa fiche.",
    )
