"""The permissions that each role has on the membership models."""

from cms.backoffice.roles import Role, grant

CONFIGURATION_MODELS = ("college", "foundingtext", "duesrate")
#: The models that staff who convene, train or write to members may view.
WIDELY_VISIBLE_MODELS = ("college", "membership", "representative")
EDIT_ACTIONS = ("add", "change", "view")

# These roles convene, train or write to members, and get read-only access.
readers = (
    Role.GOVERNANCE_SECRETARY,
    Role.TRAINING_MANAGER,
    Role.NEWSLETTER_MANAGER,
)
for role in readers:
    grant(role, *(f"membership.view_{model}" for model in WIDELY_VISIBLE_MODELS))
grant(Role.GOVERNANCE_SECRETARY, "membership.view_foundingtext")
# The secretary sees dues because arrears may suspend a member's voting rights.
grant(Role.GOVERNANCE_SECRETARY, "membership.view_due", "membership.view_duesrate")
grant(Role.ACCOUNTANT, "membership.view_due", "membership.view_duesrate")

grant(
    Role.MEMBERSHIP_ADMINISTRATOR,
    *(f"membership.{verb}_{model}" for model in CONFIGURATION_MODELS for verb in EDIT_ACTIONS),
    *(f"membership.{verb}_membership" for verb in (*EDIT_ACTIONS, "decide", "sign")),
    *(f"membership.{verb}_representative" for verb in EDIT_ACTIONS),
    "membership.view_changeproposal",
    "membership.decide_changeproposal",
    "membership.change_duessettings",
    *(f"membership.{verb}_due" for verb in ("view", "manage")),
    "membership.view_application",
    "membership.decide_application",
    *(f"membership.{verb}_signaturecampaign" for verb in EDIT_ACTIONS),
    "membership.change_membershiprules",
    *(f"membership.{verb}_confirmationcampaign" for verb in ("add", "view", "manage")),
    *(f"membership.{verb}_confirmation" for verb in ("view", "settle")),
    # These permissions are needed to attach the published document of a founding text.
    "wagtaildocs.add_document",
    "wagtaildocs.choose_document",
)
