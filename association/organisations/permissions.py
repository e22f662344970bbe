"""Role permissions for organisations and their reference lists."""

from cms.backoffice.roles import Role, grant

VOCABULARY_MODEL_NAMES = (
    "organisationtype",
    "finesscategory",
    "tumoursite",
    "canceractivity",
    "supportivecare",
    "authority",
)

grant(
    Role.MEMBERSHIP_ADMINISTRATOR,
    *(
        f"organisations.{verb}_{model}"
        for model in ("organisation", "partnership", *VOCABULARY_MODEL_NAMES)
        for verb in ("add", "change", "view")
    ),
    "organisations.change_territorysettings",
)
# The roles that convene, train or e-mail members can view the organisations where they work.
for role in (Role.GOVERNANCE_SECRETARY, Role.TRAINING_MANAGER, Role.NEWSLETTER_MANAGER):
    grant(role, "organisations.view_organisation")
grant(Role.GOVERNANCE_SECRETARY, "organisations.view_partnership")
