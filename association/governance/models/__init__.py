"""The models of governance.

The modules that `GovernancePage` uses import each model from the module that defines it, not from here.
"""

from association.governance.bodies.models.bodies import Body, Mandate, Seat
from association.governance.bodies.models.statutes import (
    CollegeVoteWeight,
    DecisionRule,
    RuleSet,
    TypeVoteWeight,
)
from association.governance.meetings.models.approvals import Approval, ReplacedMinutes
from association.governance.meetings.models.emails import EmailBatch
from association.governance.meetings.models.meetings import (
    AgendaDocument,
    AgendaItem,
    ItemKind,
    Meeting,
    UsualItem,
)
from association.governance.meetings.models.officers import Officer
from association.governance.meetings.models.participants import (
    EX_OFFICIO,
    GUESTS,
    Answer,
    Delegate,
    Participant,
    Presence,
    Proxy,
    QuorumRecord,
)
from association.governance.prefecture.models import DeclarationFile, OfficerDetails, PrefectureDeclaration
from association.governance.register.models import GovernancePage, RegisterEntry
from association.governance.votes.models import (
    Ballot,
    Candidate,
    Elector,
    Interest,
    Resolution,
    SecretVote,
    VotingCode,
    WrittenVote,
)
