"""What each visitor of the sample data must not read or change."""

from association.governance import models as governance
from association.membership import models as members
from association.organisations import models as organisations
from association.people.models import User
from care import models as care
from cms.backoffice.roles import Role
from cms.imports.models import ImportBatch, ImportRow
from newsletter.audiences import models as audiences
from newsletter.issues import models as issues
from newsletter.sending import models as sending
from observatory import models as observatory
from steering import models as steering
from tests.project.sample_data.governance import IN_CAMERA
from tests.project.sample_data.knowledge import DRAFT
from tests.project.sample_data.observatory import REPORTED
from tests.project.sample_data.registration import SIGNING_UP
from tests.project.sample_data.site import CANARY
from tests.project.sample_data.steering import UNPUBLISHED
from training.catalogue import models as catalogue
from training.charter import models as charter
from training.registration import models as registration

PUBLIC = {"anonymous", "signed_in"}
#: Visitors who must not read member data, because they do not work with members.
STRANGERS = {*PUBLIC, Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF}
#: Roles unrelated to the association, its trainings and its newsletters.
UNRELATED_ROLES = {Role.DIRECTORY_MANAGER, Role.OBSERVATORY_MANAGER, Role.ACCOUNTANT}
NON_ASSOCIATION_WRITERS = {*STRANGERS, Role.TRAINING_MANAGER, Role.NEWSLETTER_MANAGER, *UNRELATED_ROLES}
NOT_OBSERVING = {*PUBLIC, *Role} - {Role.OBSERVATORY_MANAGER, Role.NETWORK_ADMINISTRATOR}
NOT_STEERING = NOT_OBSERVING - {Role.GOVERNANCE_SECRETARY}

#: Maps each secret marker to the visitors who must not see it. The membership administrator may see who sits
#: on the governing bodies, but nothing else about them.
FORBIDDEN_READERS = {
    CANARY: STRANGERS,
    IN_CAMERA: {*STRANGERS, Role.MEMBERSHIP_ADMINISTRATOR, *UNRELATED_ROLES},
    SIGNING_UP: {*NON_ASSOCIATION_WRITERS, Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY}
    - {Role.TRAINING_MANAGER},
    DRAFT: PUBLIC,
    REPORTED: NOT_OBSERVING,
    UNPUBLISHED: NOT_STEERING,
}

#: URLs that show a secret on purpose. Editors choose authors by name. The local mailbox exists only locally
#: and is open to whoever uses the machine. Registrants get the video conference link, and the session's
#: trainer its attendee list. Whoever has a submission's link reads the network's comments on it.
#: The link of a date poll shows its title to the invitee, and that of an invoice its customer.
URLS_ALLOWED_TO_SHOW_SECRETS = (
    "/admin/referentiels/personnes/",
    "/boite-locale/",
    "/inscription/",
    "/presence/",
    "/donnees-a-rendre/",
    "/reunions/sondage/",
    "/paiement/facture/",
)

MEMBERSHIP_MODELS = [
    organisations.Organisation,
    members.Membership,
    members.College,
    members.FoundingText,
    members.Signature,
    organisations.Partnership,
    members.Representative,
    members.ChangeProposal,
    User,
    ImportBatch,
    ImportRow,
]
GOVERNANCE_MODELS = [
    governance.Body,
    governance.Seat,
    governance.Mandate,
    governance.RuleSet,
    governance.PrefectureDeclaration,
    governance.OfficerDetails,
    governance.Meeting,
    governance.AgendaItem,
    governance.Participant,
    governance.Answer,
    governance.Proxy,
    governance.Presence,
    governance.Resolution,
    governance.Candidate,
    governance.Ballot,
    governance.Elector,
    governance.SecretVote,
    governance.Interest,
    governance.VotingCode,
    governance.RegisterEntry,
]

TRAINING_MODELS = [
    catalogue.Course,
    catalogue.CourseSession,
    catalogue.TrainingNeed,
    charter.CharterText,
    charter.Funder,
    charter.FundingCharter,
    charter.FundingLine,
    charter.ProgrammeInterest,
    registration.Registration,
    registration.SignUpTerms,
    registration.AttendanceMark,
    registration.SlotSignature,
    registration.Certificate,
]

NEWSLETTER_MODELS = [
    issues.Newsletter,
    audiences.Suppression,
    sending.RateLimit,
]

DIRECTORY_MODELS = [
    care.Entry,
    care.TumorBoard,
    care.RegionalNeed,
    care.CrisisDirectory,
    care.BoardSession,
    care.Change,
    care.DirectoryContact,
    care.ValidationBatch,
]

OBSERVATORY_MODELS = [
    observatory.Extract,
    observatory.Alert,
    observatory.Bulletin,
    observatory.Cycle,
    observatory.Forwarding,
    observatory.Lesson,
    observatory.Indicator,
    observatory.IndicatorValue,
    observatory.Collection,
    observatory.Chapter,
    observatory.Edition,
]

#: Pairs of models and the visitors who must not change them.
FORBIDDEN_WRITERS = [
    (OBSERVATORY_MODELS, NOT_OBSERVING),
    (
        [steering.Agreement, steering.Project, steering.Call, steering.Attachment],
        NOT_STEERING,
    ),
    (DIRECTORY_MODELS, NON_ASSOCIATION_WRITERS - {Role.DIRECTORY_MANAGER} | {Role.GOVERNANCE_SECRETARY}),
    (
        NEWSLETTER_MODELS,
        {*STRANGERS, Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY, *UNRELATED_ROLES},
    ),
    (
        [sending.Campaign, sending.Delivery],
        {
            *PUBLIC,
            Role.EDITOR_IN_CHIEF,
            Role.MEMBERSHIP_ADMINISTRATOR,
            Role.GOVERNANCE_SECRETARY,
            *UNRELATED_ROLES,
        },
    ),
    (
        TRAINING_MODELS,
        {*STRANGERS, Role.MEMBERSHIP_ADMINISTRATOR, Role.NEWSLETTER_MANAGER, *UNRELATED_ROLES},
    ),
    (MEMBERSHIP_MODELS, {*NON_ASSOCIATION_WRITERS, Role.GOVERNANCE_SECRETARY}),
    (GOVERNANCE_MODELS, NON_ASSOCIATION_WRITERS),
]


def get_forbidden_secrets(visitor_name):
    """Return the secret markers that a visitor must not see."""
    return [secret for secret, forbidden_to in FORBIDDEN_READERS.items() if visitor_name in forbidden_to]


def get_forbidden_tables(visitor_name):
    """Return the tables that a visitor must not change."""
    return {
        model._meta.db_table
        for models, forbidden_to in FORBIDDEN_WRITERS
        for model in models
        if visitor_name in forbidden_to
    }
