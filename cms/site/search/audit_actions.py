"""Audit log actions for the pinned results of the site search."""

from cms.core import audit

audit.register(
    {"search.pin": "Résultat épinglé", "search.unpin": "Résultat désépinglé"},
    fields={"pinned_search": "recherche", "pinned_result": "résultat"},
)
