"""Which role may do what with the observatory."""

from cms.backoffice.roles import Role, grant

VERBS = {
    "extract": "add view",
    "alert": "change view",
    "excludedperiod": "add change delete view",
    "sentinel": "add change view",
    "cycle": "add change view",
    "difficulty": "change view",
    "lesson": "add change delete view",
    "indicator": "add change view",
    "collection": "add change view",
    "practiceaudit": "add change view",
    "report": "add change view",
    "edition": "add change view",
    "highlight": "add",
    "observatorysettings": "change",
}

grant(
    Role.OBSERVATORY_MANAGER,
    *(f"observatory.{verb}_{model}" for model, verbs in VERBS.items() for verb in verbs.split()),
    # They choose organisations and people, and record a correspondent whom nobody knew.
    "organisations.view_organisation",
    "people.view_person",
    "people.add_person",
)
# Whoever publishes news, holds meetings or runs courses stars them for the report.
for role in (
    Role.COMMUNICATION_OFFICER,
    Role.EDITOR_IN_CHIEF,
    Role.MEMBERSHIP_ADMINISTRATOR,
    Role.GOVERNANCE_SECRETARY,
    Role.TRAINING_MANAGER,
):
    grant(role, "observatory.add_highlight")
