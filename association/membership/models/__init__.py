"""The models of the membership app, including those of its sub-packages."""

from association.membership.confirmations.models import ChangeProposal, Confirmation, ConfirmationCampaign
from association.membership.directory.models import MembersPage
from association.membership.dues.models import Due, DuesRate, DuesSettings
from association.membership.joining.models.applications import Application
from association.membership.joining.models.signing import OnlineSignature, SignatureCampaign, SigningLink
from association.membership.joining.models.texts import FoundingText, Signature
from association.membership.leaving.models import Resignation
from association.membership.models.colleges import College
from association.membership.models.membership_rules import MembershipRules
from association.membership.models.memberships import CollegePeriod, Membership, MembershipEvent
from association.membership.representatives.models import Representative

__all__ = [
    "Application",
    "ChangeProposal",
    "College",
    "CollegePeriod",
    "Confirmation",
    "ConfirmationCampaign",
    "Due",
    "DuesRate",
    "DuesSettings",
    "FoundingText",
    "MembersPage",
    "Membership",
    "MembershipEvent",
    "MembershipRules",
    "OnlineSignature",
    "Representative",
    "Resignation",
    "Signature",
    "SignatureCampaign",
    "SigningLink",
]
