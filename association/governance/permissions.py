"""Permissions of each role on the governing bodies."""

from cms.backoffice.roles import Role, grant

MODEL_NAMES = ("body", "seat", "mandate", "ruleset", "meeting")
EDIT_VERBS = ("add", "change", "view")

# The network administrator is not listed, because that role gets the permissions of all the others.
grant(
    Role.GOVERNANCE_SECRETARY,
    *(f"governance.{verb}_{model}" for model in MODEL_NAMES for verb in EDIT_VERBS),
    *(f"governance.{verb}_resolution" for verb in EDIT_VERBS),
    *(f"governance.{verb}_prefecturedeclaration" for verb in (*EDIT_VERBS, "delete")),
    "governance.view_registerentry",
    "governance.adopt_ruleset",
    "governance.run_meeting",
)
# Membership administrators need to see who sits for each member.
grant(Role.MEMBERSHIP_ADMINISTRATOR, *(f"governance.view_{model}" for model in ("body", "seat", "mandate")))
