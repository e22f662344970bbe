"""Permissions and the audit log action for following other networks and importing their publications."""

from cms.backoffice.roles import Role, grant
from cms.core import audit

audit.register({"knowledge.take_over": "Repris dans un brouillon"})
grant(
    Role.EDITOR_IN_CHIEF, *(f"knowledge.{verb}_othernetwork" for verb in ("add", "change", "delete", "view"))
)
grant(Role.EDITOR_IN_CHIEF, "knowledge.view_shareditem", "knowledge.change_shareditem")
