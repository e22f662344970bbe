"""The roles that may write to one of `LISTS`. Each sees only the questionnaires of its own lists."""

from cms.backoffice.roles import Role, grant

for role in (Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY):
    grant(role, *(f"questionnaires.{verb}_questionnaire" for verb in ("add", "change", "view")))
