"""Audit log actions for newsletters."""

from cms.core import audit

audit.register({"issues.model": "Modèle de la newsletter enregistré"})
