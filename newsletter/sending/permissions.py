"""Role permissions for campaigns."""

from cms.backoffice.roles import Role, grant

grant(
    Role.NEWSLETTER_MANAGER,
    *(f"sending.{verb}_campaign" for verb in ("add", "change", "view", "approve")),
    "sending.view_delivery",
    *(f"sending.{verb}_ratelimit" for verb in ("add", "change", "delete", "view")),
)
# This role tests, sends and stops an issue from its editor. The reports, which name recipients, stay closed.
grant(Role.COMMUNICATION_OFFICER, "sending.approve_campaign")
# A campaign's recipients are the answer to its lists, which may have asked about debts.
grant(Role.NETWORK_ADMINISTRATOR, "sending.view_confidential_campaign")
