"""The permissions of each role on guidelines, drugs and the library."""

from cms.backoffice.roles import Role, grant
from cms.core import audit

RECORD_MODEL_NAMES = ("drug", "resource")
#: These roles can view the status of guidelines, because they work with the groups that write them.
READ_ONLY_ROLES = (Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY, Role.TRAINING_MANAGER)

# The network administrator has the permissions of every role.
audit.register_app("knowledge")

# A communication officer prepares guidelines. The editor in chief closes reviews, validates, publishes and
# sends them.
for role in READ_ONLY_ROLES:
    grant(role, "knowledge.view_guidelinelifecycle")
preparing = (
    "knowledge.view_guidelinelifecycle",
    "knowledge.submit_guidelinelifecycle",
    "knowledge.view_guidelinefeedback",
    "knowledge.change_guidelinefeedback",
)
grant(Role.COMMUNICATION_OFFICER, *preparing)
grant(
    Role.EDITOR_IN_CHIEF,
    *preparing,
    "knowledge.decide_guidelinelifecycle",
    "knowledge.dispatch_guidelinelifecycle",
)


# Page editors manage library resources and earlier document versions. Validated drug sheets show the names of
# their drug, so only the role that can publish them can change a drug.
for role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF):
    grant(role, *(f"knowledge.{verb}_{name}" for name in RECORD_MODEL_NAMES for verb in ("add", "view")))
    grant(role, "knowledge.change_resource")
    grant(role, "knowledge.view_documentversion", "knowledge.restore_documentversion")
grant(Role.EDITOR_IN_CHIEF, "knowledge.change_drug")
