"""The roles that invoice or keep the accounts share the whole ledger: one payment may settle anything."""

from cms.backoffice.roles import Role, grant

for role in (Role.ACCOUNTANT, Role.MEMBERSHIP_ADMINISTRATOR, Role.TRAINING_MANAGER):
    grant(
        role,
        *(f"finance.{verb}_{model}" for verb in ("view", "manage") for model in ("invoice", "payment")),
        "finance.view_bankline",
        "finance.manage_bankline",
        "finance.change_financesettings",
    )
