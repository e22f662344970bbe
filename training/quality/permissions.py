"""Permissions of each role in the quality app."""

from cms.backoffice.roles import Role, grant

# The network administrator gets these permissions too, as that role has those of every other role.
for model in ("complaint", "improvement", "welcomedocument", "addedproof", "trainerdocument"):
    grant(Role.TRAINING_MANAGER, *(f"quality.{verb}_{model}" for verb in ("add", "change", "view")))
# Evidence added by mistake can be deleted. Complaints cannot.
grant(
    Role.TRAINING_MANAGER,
    "quality.delete_addedproof",
    "quality.delete_trainerdocument",
    "quality.change_partneropinion",
    "quality.view_partneropinion",
)
