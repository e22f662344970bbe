"""Upcoming meetings of the governing bodies, dated from the day of loading.

One assembly is about to start and people are arriving, so its console can be tried at once. The annual
assembly is in a month and has half of its replies. A board meeting is still being prepared.
"""

from datetime import time, timedelta

from django.core.files.base import ContentFile
from django.db.models import F
from django.utils import timezone
from django.utils.text import slugify

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.document_kinds import CONVOCATION
from association.governance.meetings.models.participants import Answer, Participant, Presence
from association.governance.meetings.services import agendas
from association.governance.meetings.services.participants import build_participants
from association.governance.models import AgendaDocument, AgendaItem, Body, DecisionRule, ItemKind, Meeting
from association.governance.votes.rules.tallies import FOR
from association.meetings.schedule import make_datetime_range
from association.membership.models import College
from association.people.models import Person
from cms.core.french import french_date
from cms.documents.services import add_version
from demo.association.governance.attendance import Attendance
from demo.association.governance.past_meetings import ROOM, build_election_item, make_decisions_public
from demo.association.governance.resolution_texts import NEW_STATUTES
from demo.association.governance.upcoming_votes import prepare_votes
from demo.association.people.people import ACCOUNTS
from demo.cms.site.pages.events import YEARLY_ASSEMBLY, get_event_datetime
from demo.cms.site.pages.text import apply_typography
from demo.knowledge.drugs import render_demo_pdf
from demo.size import by_size

Kind = Body.Kind
State = Meeting.State
TO_READ = "À lire avant la séance."
WARNING = "Démonstration : ce document est inventé."
BEGINNING = "Assemblée générale extraordinaire"
YEARLY = "Assemblée générale annuelle"
#: Agenda item title → (title of its attachment, list items).
AGENDA_ATTACHMENTS = {
    NEW_STATUTES: (
        "Article 16 : texte en vigueur et texte proposé",
        ("En vigueur : la présence à distance est admise.", "Proposé : le vote à distance l’est aussi."),
    ),
    "Rapport moral": (
        "Rapport moral",
        ("Les groupes se sont réunis chaque trimestre.", "Quatre référentiels ont été mis à jour."),
    ),
    "Rapport du trésorier et du commissaire aux comptes": (
        "Comptes de l’année",
        ("Produits : 2 140 000 €.", "Charges : 2 118 000 €.", "Résultat : 22 000 €."),
    ),
    "Programme de travail": (
        "Programme de travail",
        ("Une journée des soins de support.", "Les délais de prise en charge, avec les 3C."),
    ),
    "Approbation des comptes, quitus et affectation du résultat": (
        "Projet de résolution sur les comptes",
        ("Les comptes sont approuvés.", "Quitus est donné.", "Le résultat est mis en réserve."),
    ),
    "Budget et cotisations": (
        "Budget et cotisations",
        ("Les cotisations ne changent pas.", "Un poste de plus pour les formations."),
    ),
}
#: The imminent assembly needs two more arrivals from this college to reach its quorum and vote.
LATE = "usagers"
ARRIVED = 4


def get_imminent_start():
    """Return the next full hour, or the half hour after it if it is less than twenty minutes away."""
    now = timezone.localtime()
    hour = now.replace(minute=0, second=0, microsecond=0)
    return hour + timedelta(minutes=60 if now.minute < 40 else 90)


def get_annual_assembly_start():
    """Return the start of the next annual assembly, as shown in the site's events."""
    return get_event_datetime(YEARLY_ASSEMBLY).replace(hour=10, minute=0, second=0, microsecond=0)


def create_upcoming_meetings(bodies, secretary):
    """Create the three meetings and a written consultation without sending any e-mail."""
    accounts = [email for email, _ in ACCOUNTS]
    silent = set(Person.objects.filter(user__email__in=accounts).values_list("pk", flat=True))
    _create_imminent_assembly(bodies[Kind.ASSEMBLY], secretary, silent)
    _create_annual_assembly(bodies[Kind.ASSEMBLY], secretary, silent)
    _create_draft_board_meeting(bodies[Kind.BOARD], secretary)
    _create_consultation(bodies[Kind.EXECUTIVE_BOARD], secretary, silent)


def postpone_missed_assemblies():
    """Reschedule the demo assemblies that ended without being opened, so that one is always upcoming."""
    for title, starts_at in ((BEGINNING, get_imminent_start()), (YEARLY, get_annual_assembly_start())):
        over = Meeting.objects.filter(title=title, state=State.CONVENED)
        meeting = over.filter(ends_at__lt=timezone.now()).first()
        if meeting is None:
            continue
        later = starts_at - meeting.starts_at
        for name in ("convened_at", "starts_at", "ends_at"):
            setattr(meeting, name, getattr(meeting, name) + later)
        meeting.save()
        Presence.objects.filter(participant__meeting=meeting).update(arrived_at=F("arrived_at") + later)
        meeting.issued_documents.all().delete()
        _store_convocation(meeting)


def _create_imminent_assembly(body, secretary, silent):
    """Create an extraordinary assembly where check-in has started and one college lacks its quorum."""
    meeting = _plan(body, BEGINNING, get_imminent_start(), 2, secretary)
    for document in AgendaDocument.objects.filter(item__meeting=meeting):
        document.file.delete()
    meeting.items.exclude(kind=ItemKind.PATIENTS).delete()
    AgendaItem.objects.create(
        meeting=meeting,
        title=NEW_STATUTES,
        kind=ItemKind.DECISION,
        minutes=45,
        expects_documents=True,
        order=98,
    )
    AgendaItem.objects.create(
        meeting=meeting,
        title="Élection partielle au conseil d’administration",
        kind=ItemKind.ELECTION,
        minutes=20,
        order=99,
    )
    _publish(meeting)
    meeting.items.update(regime=DecisionRule.Regime.EXTRAORDINARY)
    attendance = _convene(meeting, 22, 0.4, silent)
    attendance.answer(part=0.9)
    late = College.objects.get(slug=LATE).pk
    of_late = {pk for pk in attendance.coming if attendance.lines[pk].college_id == late}
    # Proxy holders have not arrived yet.
    alone = of_late - {row.holder_id for row in attendance.proxies.values()}
    there = attendance.coming - of_late | set(sorted(alone)[:ARRIVED])
    for rank, pk in enumerate(sorted(there)):
        attendance.arrive(pk, timezone.now() - timedelta(minutes=1 + rank % 25))
    attendance.save()
    # The election is for the college of the representative who has an account, so that they can vote in it.
    theirs = meeting.participants.filter(person__user__email=ACCOUNTS[0][0]).values("college")
    prepare_votes(
        meeting, colleges=College.objects.filter(pk__in=theirs), day=get_annual_assembly_start().date()
    )
    _store_convocation(meeting)


def _create_annual_assembly(body, secretary, silent):
    """Create the annual assembly, with replies from about half of the members and one blank proxy."""
    meeting = _plan(body, YEARLY, get_annual_assembly_start(), 6, secretary)
    build_election_item(
        meeting, meeting.items.all(), "Élection aux sièges vacants du conseil d’administration"
    ).save()
    _publish(meeting)
    attendance = _convene(meeting, 8, 0.5, silent)
    attendance.answer(part=by_size(small=0.78, full=0.68))
    attendance.save()
    prepare_votes(meeting, day=meeting.day)
    _store_convocation(meeting)


def _create_draft_board_meeting(board, secretary):
    """Create the next board meeting, whose agenda still lacks the patients' slot and its attachments."""
    starts_at = get_event_datetime(YEARLY_ASSEMBLY + 14).replace(hour=14, minute=0, second=0, microsecond=0)
    title = f"Conseil d’administration du {french_date(starts_at)}"
    meeting = _plan(board, title, starts_at, 3, secretary)
    meeting.items.filter(kind=ItemKind.PATIENTS).delete()


def _create_consultation(body, secretary, silent):
    """Create a written consultation in which half of the members have voted."""
    now = timezone.now()
    starts_at, ends_at = make_datetime_range(timezone.localdate() + timedelta(days=6), time.min, time(23, 59))
    meeting = Meeting.objects.create(
        body=body,
        title="Renouvellement du bail des locaux",
        is_consultation=True,
        mode=Meeting.Mode.REMOTE,
        state=State.CONVENED,
        starts_at=starts_at,
        ends_at=ends_at,
        convened_at=now,
        rule_set=agendas.get_rule_set_in_force(body, starts_at),
        created_by=secretary,
    )
    resolution = meeting.items.create(title=meeting.title, kind=ItemKind.DECISION).resolutions.create(
        text="Le bureau autorise la présidence à renouveler le bail des locaux pour trois ans."
    )
    Participant.objects.bulk_create(build_participants(meeting))
    meeting.participants.update(invited_at=now)
    for participant in list(meeting.participants.voting().exclude(person__in=silent))[1::2]:
        participant.written_votes.create(resolution=resolution, text=resolution.text, choice=[FOR])
        participant.answers.create(kind=Answer.Kind.VOTED, via=Answer.Via.LINK)


def _publish(meeting):
    items = list(meeting.items.all())
    make_decisions_public(items)
    AgendaItem.objects.bulk_update(items, ["audience"])


def _plan(body, title, starts_at, hours, secretary):
    return agendas.plan_meeting(
        body=body,
        title=title,
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=hours),
        place=ROOM,
        user=secretary,
    )


def _convene(meeting, days, rate, silent):
    """Mark the meeting as convened `days` days ago, attach its documents, and return its Attendance."""
    _attach_documents(meeting)
    sent_at = (timezone.localtime() - timedelta(days=days)).replace(
        hour=9, minute=30, second=0, microsecond=0
    )
    meeting.state = State.CONVENED
    meeting.convened_at = sent_at
    meeting.save(update_fields=["state", "convened_at"])
    lines = build_participants(meeting)
    for line in lines:
        line.invited_at = sent_at
    return Attendance(meeting, Participant.objects.bulk_create(lines), rate, silent)


def _store_convocation(meeting: Meeting) -> None:
    sent_on = timezone.localdate(meeting.convened_at)
    content = render_convocation_pdf(meeting, sent_on=sent_on)
    add_version(kind=CONVOCATION, record=meeting, content=content, issued_on=sent_on)


def _attach_documents(meeting):
    """Attach a document to each item that still expects one."""
    for item in meeting.items.filter(expects_documents=True, documents=None):
        title, points = AGENDA_ATTACHMENTS.get(item.title, (item.title, (TO_READ,)))
        content = render_demo_pdf(title, "Document de séance", WARNING, ("En bref", "", points))
        attachment = AgendaDocument(item=item, title=apply_typography(title), uploaded_by=meeting.created_by)
        attachment.file.save(f"{slugify(title)[:60]}.pdf", ContentFile(content))
