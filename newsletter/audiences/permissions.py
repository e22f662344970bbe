"""The permissions of each role on newsletter audiences."""

from cms.backoffice.roles import Role, grant

# The network administrator inherits the permissions of every role.
grant(
    Role.NEWSLETTER_MANAGER,
    *(f"audiences.{verb}_contact" for verb in ("add", "change", "view")),
    "audiences.add_suppression",
    "audiences.view_suppression",
    "audiences.add_subscriptionpreference",
    "audiences.view_subscriptionpreference",
)
