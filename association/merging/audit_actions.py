"""Audit log actions of merges."""

from cms.core import audit

audit.register(
    {
        "merging.merge": "Fusion : une autre fiche a été absorbée",
        "merging.absorbed": "Fusion : absorbée par une autre fiche",
        "merging.undo": "Fusion annulée",
    }
)
