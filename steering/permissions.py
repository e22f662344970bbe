"""Which role may do what with what the direction follows."""

from cms.backoffice.roles import Role, grant


def keeps(role, *models, verbs=("add", "change", "delete", "view")):
    grant(role, *(f"steering.{verb}_{model}" for model in models for verb in verbs))


KEPT = ("add", "change", "view")

keeps(Role.GOVERNANCE_SECRETARY, "agreement", "project", "call")
keeps(Role.GOVERNANCE_SECRETARY, "readinground", verbs=KEPT)
keeps(Role.OBSERVATORY_MANAGER, "project", "disclosure", verbs=KEPT)
for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NEWSLETTER_MANAGER):
    keeps(role, "routine", "watchitem")
keeps(Role.OBSERVATORY_MANAGER, "routine")
