"""Audit log actions for newsletters."""

from cms.core import audit

audit.register({"letters.model": "Modèle de la newsletter enregistré"})
