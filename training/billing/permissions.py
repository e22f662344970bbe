"""The billing permissions granted to each role."""

from cms.backoffice.roles import Role, grant

grant(
    Role.TRAINING_MANAGER,
    "billing.view_billingdocument",
    "billing.manage_billingdocument",
)
