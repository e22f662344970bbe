"""The audit log actions for the suppression list."""

from cms.core import audit

audit.register({
    "audiences.suppress": "Adresse bloquée",
    "audiences.take_back": "Adresse débloquée à la demande de la personne",
})  # fmt: skip
