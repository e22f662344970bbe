"""The roles that invoice or keep the accounts. Training staff see neither dues nor the bank account."""

from cms.backoffice.roles import Role, grant

for role in (Role.ACCOUNTANT, Role.MEMBERSHIP_ADMINISTRATOR, Role.TRAINING_MANAGER):
    grant(
        role,
        *(f"finance.{verb}_{model}" for verb in ("view", "manage") for model in ("invoice", "payment")),
        "finance.change_financesettings",
    )
for role in (Role.ACCOUNTANT, Role.MEMBERSHIP_ADMINISTRATOR):
    grant(role, "finance.audit_invoice", "finance.view_bankline", "finance.manage_bankline")
