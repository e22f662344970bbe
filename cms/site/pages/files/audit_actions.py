"""Audit log actions for public links."""

from cms.core import audit

audit.register(
    {"pages.create_public_link": "Lien public activé", "pages.withdraw_public_link": "Lien public retiré"}
)
