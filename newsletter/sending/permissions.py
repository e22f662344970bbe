"""Role permissions for campaigns."""

from cms.backoffice.roles import Role, grant

# The network administrator is not listed, because that role has the permissions of all the others.
grant(
    Role.NEWSLETTER_MANAGER,
    *(f"sending.{verb}_campaign" for verb in ("add", "change", "view", "approve")),
    "sending.view_delivery",
    *(f"sending.{verb}_ratelimit" for verb in ("add", "change", "delete", "view")),
)
# This role tests, sends and stops an issue from its editor. The reports, which name recipients, stay closed.
grant(Role.COMMUNICATION_OFFICER, "sending.approve_campaign")
