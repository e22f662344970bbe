"""Test objects for every governance URL, with confidential data."""

from datetime import date, timedelta

from django.core.files.base import ContentFile

from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.bodies.services.statutes import draft_rules
from association.governance.meetings.models.participants import Participant, Proxy
from association.governance.meetings.services.approvals import ApprovalLink
from association.governance.meetings.services.delegates import DelegateLink
from association.governance.meetings.services.document_bundles import build_document_bundles
from association.governance.meetings.services.meeting_emails import MinutesLink
from association.governance.meetings.services.voting_links import DelegateVotingLink, VotingLink
from association.governance.models import (
    Body,
    Mandate,
    Meeting,
    OfficerDetails,
    PrefectureDeclaration,
    RegisterEntry,
    RuleSet,
)
from association.governance.prefecture.services import OfficerDetailsLink
from association.governance.register.services import add_register_entry
from association.governance.votes.models import Ballot, Resolution
from association.governance.votes.receipts import ReceiptsLink
from association.governance.votes.result_sheet import build_result_sheet
from association.governance.votes.rules.tallies import Tally
from association.membership.models import Membership
from tests import factories

#: Marks the confidential discussions, documents, answers and decisions of a body, which only its secretary
#: may read.
IN_CAMERA = "MERLE"
BEGUN = date(2022, 1, 3)
State = Meeting.State


def populate(canary):
    """Create the governance objects. `canary` marks the data that the public must not read."""
    board = create_bodies(canary)
    draft_rules(body=board)
    for state in State:
        create_meeting(board, state)
    create_assembly()
    create_delegate()
    for state, subject in ((State.DRAFT, "agenda"), (State.DRAFTED, "minutes")):
        get_meeting(state).approvals.create(
            subject=subject, person=get_convened_participant().person, sent_at=factories.now()
        )
    create_votes(get_meeting(State.OPEN))
    create_register_entry(get_meeting(State.APPROVED), canary)
    OfficerDetails.objects.create(person=get_held_mandate().person, home_address=f"{IN_CAMERA} domicile")
    PrefectureDeclaration.objects.create(
        declared_on=BEGUN,
        subject="Dirigeants",
        file=ContentFile(b"%PDF-1.4 " + IN_CAMERA.encode(), "recu.pdf"),
    )


def create_bodies(canary):
    """Create a body of each kind, some of them private, and return the board.

    The board has a holder, a deputy, a mandate about to end and a vacant seat.
    """
    default_bodies = create_default_bodies(on=BEGUN)
    for kind in set(Body.Kind) - default_bodies.keys():
        Body.objects.create(
            name=f"{canary} {kind.label}",
            short_name=kind.value,
            slug=kind.value,
            kind=kind,
            published=False,
        )
    board = default_bodies[Body.Kind.BOARD]
    president, second, _ = (
        board.seats.create(label=f"Siège {number}", order=number, start_on=BEGUN, office=office)
        for number, office in enumerate(("president", "", ""), start=1)
    )
    organisation = Membership.objects.active().first().organisation
    soon = factories.today() + timedelta(days=30)
    for seat, kind, end_on in (
        (president, "holder", None),
        (president, "deputy", None),
        (second, "holder", soon),
    ):
        person = factories.create_person(last_name="Siégeante", email=f"{kind}{seat.pk}@exemple.invalid")
        Mandate.objects.create(
            seat=seat, kind=kind, person=person, organisation=organisation, start_on=BEGUN, end_on=end_on,
            decision=f"{canary} décision",
        )  # fmt: skip
    return board


def create_meeting(body, state):
    """Create a meeting with everything its state implies. Invitees may read only its agenda."""
    starts_at = factories.now() + timedelta(days=20 if state in (State.DRAFT, State.CONVENED) else 0)
    begun = state in (State.OPEN, *State.held())
    over = state in State.held()
    new_meeting = Meeting.objects.create(
        body=body, title=f"Séance {state.value}", rule_set=body.rule_sets.in_force().first(), state=state,
        starts_at=starts_at, ends_at=starts_at + timedelta(hours=2), place="Salle Garonne",
        convened_at=None if state == State.DRAFT else factories.now(),
        opened_at=factories.now() if begun else None, closed_at=factories.now() if over else None,
        without_quorum=state == State.CLOSED,
    )  # fmt: skip
    item = new_meeting.items.create(
        title="Parole des associations", kind="patients", notes=f"{IN_CAMERA} a parlé"
    )
    add_document(item, "Note", "note")
    add_document(new_meeting.items.create(title="Bilan de l’année", audience="everyone"), "Bilan", "bilan")
    add_document(
        new_meeting.items.create(title="Recrutement", audience="confidential"),
        "Dossiers",
        f"{IN_CAMERA} dossiers",
    )
    if state != State.DRAFT:
        create_roll(new_meeting, begun)
    if state == State.CONVENED:
        build_document_bundles.call()
    if over:
        new_meeting.pending_minutes.save("pv.pdf", ContentFile(b"%PDF-1.4 " + IN_CAMERA.encode()))
    return new_meeting


def add_document(item, title, content):
    """Attach a PDF document to an agenda item."""
    document = item.documents.create(title=title)
    document.file.save("document.pdf", ContentFile(b"%PDF-1.4 " + content.encode()))


def create_roll(made, begun):
    """Create the invitees, their answers, the attendance, the recorded quorum and a guest."""
    first, second = (
        made.participants.create(
            seat=row.seat, person=row.person, organisation=row.organisation, invited_at=factories.now()
        )
        for row in Mandate.objects.filter(seat__body=made.body, kind="holder").select_related("seat")
    )
    guest = factories.create_person(last_name="Invitée", email="invitee@exemple.invalid")
    made.participants.create(person=guest, is_guest=True, vote_weight=0, invited_at=factories.now())
    second.answers.create(kind="proxy", via="link")
    Proxy.objects.create(giver=second, holder=first, via="link")
    if begun:
        first.presences.create(person=first.person, arrived_at=factories.now())
        made.quorum_records.create(
            regime="ordinary", reached=True, present=1, represented=1, required=1, entitled=2,
            explanation=f"{IN_CAMERA} 2 sur 2",
        )  # fmt: skip


def create_assembly():
    """Create a draft general assembly with a member organisation among its participants."""
    assembly_meeting = create_meeting(Body.objects.get(kind=Body.Kind.ASSEMBLY), State.DRAFT)
    assembly_meeting.participants.create(organisation=Membership.objects.active().first().organisation)


def create_delegate():
    """Create a convened general assembly to which a member sends a delegate."""
    meeting = create_meeting(Body.objects.get(kind=Body.Kind.ASSEMBLY), State.DRAFT)
    Meeting.objects.filter(pk=meeting.pk).update(state=State.CONVENED, convened_at=factories.now())
    member = meeting.participants.create(
        organisation=Membership.objects.active().first().organisation, invited_at=factories.now()
    )
    member.answers.create(
        kind="delegate", via="staff", delegate_name="Sacha Délégué", delegate_email="delegue@exemple.invalid"
    )


def create_votes(meeting):
    """Create the votes of an open meeting: a resolution being counted and an election with a result."""
    item = meeting.items.create(title="Budget", kind="decision", audience="everyone")
    text = item.resolutions.create(text=f"{IN_CAMERA} est adopté.")
    first = meeting.participants.filter(is_guest=False).earliest("pk")
    counting = _ballot(text, state="counting", secret=True)
    counting.electors.create(participant=first, caster=first, box_index=0)
    election = item.resolutions.create(text="Un siège à pourvoir", kind="election")
    election.seats.set(meeting.body.seats.all()[:1])
    election.candidates.create(person=first.person, elected=True)
    first.interests.create(item=item, reason=f"{IN_CAMERA} lien")


def _ballot(resolution, **fields):
    return resolution.ballots.create(
        opened_at=factories.now(), box_data=[["Ensemble", 1, 2]], options=["for", "against"], **fields
    )


def create_register_entry(meeting, canary):
    """Add approved minutes to the register, with one public and one confidential decision."""
    Body.objects.filter(pk=meeting.body_id).update(publishes_decisions=True)
    for audience, text in (("everyone", "Le siège est à Toulouse."), ("body", f"{IN_CAMERA} est recruté.")):
        item = meeting.items.create(title="Décision", kind="decision", audience=audience)
        decided = item.resolutions.create(text=text, state="adopted")
        closed = _ballot(decided, state="closed", outcome="adopted")
        closed.result_sheet = build_result_sheet(closed, [Tally(2, 0, 0, {"for": 2})], [Tally()]) | {
            "outcome": "adopted"
        }
        closed.save()
    meeting.minutes_approved_on = factories.today()
    add_register_entry(meeting, b"%PDF-1.4")


def get_meeting(state):
    """Return the board meeting that has this state."""
    return Meeting.objects.get(state=state, body__kind=Body.Kind.BOARD)


def get_president_participant(state):
    """Return the president's participant record in the meeting that has this state."""
    return Participant.objects.filter(meeting=get_meeting(state)).earliest("pk")


def get_convened_participant():
    """Return the participant whose link is tested."""
    return get_president_participant(State.CONVENED)


def get_convocation_token():
    participant = get_convened_participant()
    return VotingLink(participant, participant.person).token


def get_delegate_token():
    return DelegateVotingLink(DelegateLink.get_queryset().get()).token


def get_delegate_document():
    meeting = DelegateLink.get_queryset().get().participant.meeting
    return meeting.items.get(audience="body").documents.get()


def get_approval_token(state=State.DRAFT):
    return ApprovalLink(get_meeting(state).approvals.get()).token


def get_minutes_token():
    participant = get_president_participant(State.DRAFTED)
    return MinutesLink(participant, participant.person).token


def get_document(state, audience="body"):
    return get_meeting(state).items.get(audience=audience).documents.get()


def get_public_decision():
    return Resolution.objects.public().get()


def get_board():
    return Body.objects.get(kind=Body.Kind.BOARD)


def get_held_mandate():
    return Mandate.objects.filter(kind="holder", seat__office="president").get()


#: Maps (URL prefix, parameter) to a value, for tests/project/sample_urls.py.
URL_PARAMETERS = {
    ("/seances/", "token"): get_convocation_token,
    ("/seances/delegue/", "token"): get_delegate_token,
    ("/seances/delegue/", "pk"): lambda: get_delegate_document().pk,
    ("/seances/presidence/", "token"): get_approval_token,
    ("/seances/presidence/", "pk"): lambda: get_document(State.DRAFT).pk,
    ("/seances/presidence/<str:token>/proces-verbal/", "token"): lambda: get_approval_token(State.DRAFTED),
    ("/seances/prefecture/", "token"): lambda: OfficerDetailsLink(get_held_mandate().person).token,
    ("/seances/proces-verbal/", "token"): get_minutes_token,
    ("/vote/recus/", "token"): lambda: ReceiptsLink(Ballot.objects.filter(state="closed").first()).token,
    ("/seances/", "pk"): lambda: get_document(State.CONVENED).pk,
    # Admin URLs use draft or open meetings, which can still be changed.
    ("/admin/body/", "pk"): lambda: get_board().pk,
    ("/admin/seat/", "pk"): lambda: get_held_mandate().seat_id,
    ("/admin/mandate/", "pk"): lambda: get_held_mandate().pk,
    ("/admin/prefecturedeclaration/", "pk"): lambda: PrefectureDeclaration.objects.get().pk,
    ("/admin/prefecturedeclaration/dirigeants/", "pk"): lambda: get_held_mandate().person_id,
    ("/admin/ruleset/", "pk"): lambda: RuleSet.objects.get(effective_on=None).pk,
    ("/admin/meeting/", "pk"): lambda: get_meeting(State.DRAFT).pk,
    ("/admin/meeting/relancer/", "pk"): lambda: get_meeting(State.CONVENED).pk,
    ("/admin/meeting/deplacer/", "pk"): lambda: get_meeting(State.CONVENED).pk,
    ("/admin/meeting/nouveaux/", "pk"): lambda: get_meeting(State.CONVENED).pk,
    ("/admin/meeting/remplacer-un-lien/", "pk"): lambda: get_meeting(State.CONVENED).pk,
    ("/admin/meeting/reponse/", "pk"): lambda: get_meeting(State.CONVENED).pk,
    ("/admin/meeting/reponse/", "line"): lambda: get_convened_participant().pk,
    ("/admin/meeting/proces-verbal/", "pk"): lambda: get_meeting(State.CLOSED).pk,
    ("/admin/meeting/proces-verbal/<int:pk>/word/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/seconde/", "pk"): lambda: get_meeting(State.CLOSED).pk,
    ("/admin/meeting/approuver/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/faire-signer/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/signer/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/exemplaire-signe/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/envoyer/", "pk"): lambda: get_meeting(State.DRAFTED).pk,
    ("/admin/meeting/documents/", "pk"): lambda: get_document(State.DRAFT).pk,
    # Decisions: one being voted on, and the downloads of those already decided.
    ("/admin/resolution/", "pk"): lambda: Resolution.objects.get(kind="election").pk,
    ("/admin/resolution/suivi/", "pk"): lambda: Resolution.objects.filter(state="adopted").first().pk,
    ("/admin/resolution/faite/", "pk"): lambda: Resolution.objects.filter(state="adopted").first().pk,
    ("/admin/resolution/extrait/", "pk"): lambda: Resolution.objects.filter(state="adopted").first().pk,
    ("/admin/resolution/resultat/", "pk"): lambda: Ballot.objects.filter(state="closed").first().pk,
    ("/admin/register/", "pk"): lambda: RegisterEntry.objects.get().pk,
    ("/admin/register/copie/", "pk"): lambda: get_board().pk,
    # The live console of a meeting.
    ("/admin/seances/", "pk"): lambda: get_meeting(State.OPEN).pk,
    # Member area: a participant and a document of their meeting.
    ("/espace/instances/", "participant"): lambda: get_convened_participant().pk,
    ("/espace/instances/", "pk"): lambda: get_document(State.CONVENED).pk,
    ("/espace/instances/<int:participant>/proces-verbal/", "participant"): lambda: (
        get_president_participant(State.APPROVED).pk
    ),
}


def iter_guessable_urls():
    """Yield URLs that someone who has a link, or knows how files are named, might try."""
    yield f"/seances/{get_convocation_token()}/documents/{get_document(State.CONVENED, 'confidential').pk}/"
    yield f"/seances/{get_convocation_token()}/documents/{get_document(State.OPEN, 'confidential').pk}/"
    yield f"/media/{get_meeting(State.CLOSED).minutes.name}"
    yield f"/media/{get_document(State.OPEN, 'confidential').file.name}"
