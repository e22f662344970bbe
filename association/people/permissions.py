"""The permissions of each role on people and their reference data. Only superusers can edit accounts."""

from cms.backoffice.roles import Role, grant

EDITING_ACTIONS = ("add", "change", "view")

for model in ("profession", "specialty", "person"):
    grant(Role.MEMBERSHIP_ADMINISTRATOR, *(f"people.{verb}_{model}" for verb in EDITING_ACTIONS))
grant(Role.MEMBERSHIP_ADMINISTRATOR, "people.merge_person")
for role in (Role.GOVERNANCE_SECRETARY, Role.TRAINING_MANAGER, Role.NEWSLETTER_MANAGER):
    grant(role, "people.view_person")
# Roles that select people in forms can add a missing person, but cannot edit existing records.
for role in (Role.GOVERNANCE_SECRETARY, Role.TRAINING_MANAGER):
    grant(role, "people.add_person")
for role in (Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY):
    grant(role, "people.add_interestdeclaration", "people.view_interestdeclaration")
for role in (Role.GOVERNANCE_SECRETARY, Role.NETWORK_ADMINISTRATOR):
    grant(role, "people.view_interestdeclaration", "people.read_interestdeclaration")
