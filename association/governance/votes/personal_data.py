"""What votes and the register hold of people: who stood, who voted, who had an interest."""

from django.db.models import Exists, OuterRef, Q

from association.governance.meetings.personal_data import MINUTES, WHY, meetings_of
from association.governance.models import Interest, Presence, RegisterEntry, VotingCode
from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention

ARCHIVE = {"why": WHY, "kept": MINUTES["kept"], "erasure": Erasure.ANONYMISE}


def name_of_vote(row):
    """What a candidacy or a ballot is about: one's own data quote no confidential text."""
    return row.resolution.name_in_messages


def erase_candidacies(rows, subject):
    """The candidate keeps their name where it is their deputy who is erased."""
    # Two lists that read alike could not be counted: until the meeting is over, the name is only reported.
    Mentions(subject).blank(rows.exclude(resolution__item__meeting__state="open"), "list_name")
    rows.filter(person=subject.person_id).update(entered_name="")


def interests_of(subject):
    """Those declared from their account, or noted by staff while they sat for the member.

    Those of the line that names them may be a deputy's or a successor's: their account does not read them.
    """
    sat = Presence.objects.filter(
        person=subject.person_id or 0,
        participant=OuterRef("participant"),
        arrived_at__lte=OuterRef("declared_at"),
    ).exclude(left_at__lt=OuterRef("declared_at"))
    by_staff = Q(declared_by=None) | Q(declared_by__was_staff=True)
    theirs = Q(declared_by=subject.user_id or 0) | (Q(Exists(sat)) & by_staff)
    named = Q(participant__person=subject.person_id or 0)
    return Interest.objects.filter(theirs if subject.signed_in else theirs | named)


def erase_interests(rows, subject):
    """A secretary who only wrote down the interest of a member does not take it away with her."""
    theirs = [subject.person_id]
    rows.filter(Q(participant__person__in=theirs) | Q(participant__presences__person__in=theirs)).update(
        reason=""
    )


declare_table(
    "governance.Candidate",
    "Candidatures à une élection, comme titulaire ou suppléant",
    **ARCHIVE,
    person=("person", "deputy"),
    texts=("list_name",),
    erase=erase_candidacies,
    describe={"Élection": name_of_vote, "Candidat": "person", "Liste": "list_name", "Élu": "elected"},
    related=("resolution__item",),
)
declare_table(
    "governance.Elector",
    "Votes à exprimer en séance\u00a0; le choix, quand le vote n’est pas secret",
    **ARCHIVE,
    person=("participant__person", "caster__person"),
    related=("ballot__resolution__item",),
    describe={
        "Vote": lambda row: name_of_vote(row.ballot),
        "A voté": "voted",
        "Avec un code de vote": "by_code",
        "Choix": "choice",
    },
)
declare_table(
    "governance.Interest",
    "Intérêts déclarés dans un point de l’ordre du jour",
    **ARCHIVE,
    person=("participant__person", "participant__presences__person"),
    account=("declared_by",),
    rows=interests_of,
    describe={"Point": "item", "Intérêt": "reason", "S’est retiré": "withdraws"},
    erase=erase_interests,
    first=True,  # while the roll still says whose they are
)
declare_table(
    "governance.Resolution",
    "Décisions que la personne exécute, ou dont le texte la cite",
    **MINUTES,
    person=("owner",),
    texts=("text",),
    describe={
        "Séance": "item__meeting",
        "Texte": lambda row: "Confidentiel" if row.item.is_confidential else row.text,
        "Pour le": "due_on",
    },
)
declare_table(
    "governance.Ballot",
    "Feuilles de résultat où la personne est nommée",
    **MINUTES,
    person=("electors__participant__person", "resolution__candidates__person"),
    account=("opened_by",),
    describe={"Vote": name_of_vote, "Ouvert le": "opened_at", "Résultat": "outcome"},
    related=("resolution__item",),
)
declare_table(
    "governance.RegisterEntry",
    "Procès-verbaux du registre où la personne est nommée",
    **MINUTES,
    rows=lambda subject: RegisterEntry.objects.filter(meeting__in=meetings_of(subject)),
    describe={"Numéro": str, "Séance": "meeting", "Inscrit le": "entered_at"},
    related=("body",),
)
declare_table(
    "governance.VotingCode",
    "Codes remis pour voter en séance",
    why=WHY,
    kept="Un mois après la séance",
    erasure=Erasure.DELETE,
    person=("participant__person",),
    hidden=("digest", "telephone"),
    confidential=True,
)
declare_table(
    "governance.Count",
    "Dépouillements saisis par la personne",
    why=WHY,
    kept="Jusqu’au résultat du vote",
    erasure=Erasure.DELETE,
    account=("entered_by",),
    confidential=True,
)
declare_without_people("governance", SecretVote="nobody’s name leads to a secret vote")
declare_retention(
    "governance.voting_codes",
    "Codes de vote",
    months=1,
    basis="Ils n’ouvrent plus rien une fois la séance levée",
    due=lambda cutoff: VotingCode.objects.filter(participant__meeting__ends_at__lt=cutoff),
)
