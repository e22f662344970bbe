"""The role that manages the loans. The network administrator has the permissions of every role."""

from cms.backoffice.roles import Role, grant

grant(
    Role.MEMBERSHIP_ADMINISTRATOR,
    "loans.view_loan",
    "loans.add_loan",
    "loans.change_loan",
    "loans.delete_loan",
    "loans.view_inventory",
    "loans.add_inventory",
)
