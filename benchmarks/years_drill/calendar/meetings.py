"""The governing bodies: their seats, the meetings of the boards, and the general assembly."""

from collections import Counter
from datetime import date, datetime, timedelta

from association.governance.meetings.models.approvals import Approval
from association.governance.meetings.services.approvals import get_approver
from association.governance.models import AgendaItem, Ballot, Body, Meeting, Participant, Resolution, Seat
from association.governance.votes.backoffice.item_texts import BlanksForm
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import get_representatives, give_address
from benchmarks.years_drill.calendar.steps import (
    at,
    choose,
    find_link,
    find_links,
    plan_step,
    press,
    take_step,
)
from benchmarks.years_drill.checks.documents import note_new_documents
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory, make_secret
from benchmarks.years_drill.pages import Refused, url
from cms.backoffice.roles import Role

HOUR = 18
BOARD_SEATS = 5
OFFICERS = ("president", "secretary", "treasurer")
DELEGATE_PATH = "/seances/delegue/"


def _get_secretary(drill: Drill) -> Browser:
    return drill.as_role(Role.GOVERNANCE_SECRETARY)


def create_bodies(drill: Drill) -> None:
    """Create the usual bodies, and seat the first representatives on the two boards."""
    secretary = _get_secretary(drill)
    secretary.submit(url("body:proposer"), {"start_on": drill.today, "without_college": BOARD_SEATS})
    for kind in (Body.Kind.EXECUTIVE_BOARD, Body.Kind.BOARD):
        body = Body.objects.get(kind=kind)
        seats = body.seats.filter(office__in=("", *OFFICERS)).order_by("pk")
        mandates: dict[str, object] = {"start_on": drill.today, "origin": "election"}
        for seat, person in zip(seats, get_representatives(), strict=False):
            mandates[f"{seat.pk}-person"] = person
        secretary.submit(url("body:mandats", body), mandates)


def declare_officers(drill: Drill) -> None:
    """Record that the préfecture was told of the last changes of officers."""
    _get_secretary(drill).submit(url("prefecturedeclaration:add"), button="Enregistrer la déclaration")


# What every meeting goes through.


def prepare_meeting(drill: Drill, kind: str, day: date) -> Meeting:
    """Plan a meeting, and add two texts to its usual agenda."""
    body = choose(drill, Body.objects.in_use().filter(kind=kind).order_by("pk")[:1], "such body")
    secretary = _get_secretary(drill)
    title = f"{body.short_name} du {day:%d/%m/%Y}"
    schedule = {
        "on": day,
        "begins": f"{HOUR}:00",
        "ends": f"{HOUR + 3}:00",
        "mode": "on_site",
        "place": "Siège",
    }
    secretary.submit(url("meeting:add"), {"body": body, "title": title} | schedule)
    meeting = Meeting.objects.filter(title=title).latest("pk")
    for _ in range(2):
        item = {"new-title": drill.values.title(), "new-text": drill.values.sentence()}
        secretary.submit(url("meeting:ordre-du-jour", meeting), item)
    return meeting


def draft_minutes(drill: Drill, meeting: Meeting) -> None:
    _get_secretary(drill).submit(url("meeting:proces-verbal", meeting))
    plan_step(drill, drill.today + timedelta(days=drill.random.randint(1, 3)), sign_minutes, meeting)


def sign_minutes(drill: Drill, meeting: Meeting) -> None:
    """Have the chair and the secretary sign from their e-mail."""
    since = drill.now
    meeting.refresh_from_db()
    for subject in (Approval.Subject.MINUTES, Approval.Subject.SECRETARY):
        if signer := get_approver(meeting, subject):
            give_address(drill, signer)
    _get_secretary(drill).submit(url("meeting:faire-signer", meeting))
    for link in find_links(drill, "/seances/presidence/", since=since).values():
        drill.visitor().submit(link, button="Signer le procès-verbal")


# The boards.


def plan_board_meeting(drill: Drill, kind: str, day: date) -> None:
    plan_step(drill, day - timedelta(days=10), convene_board, kind, day)


def convene_board(drill: Drill, kind: str, day: date) -> None:
    meeting = prepare_meeting(drill, kind, day)
    _get_secretary(drill).submit(url("meeting:convoquer", meeting))
    plan_step(drill, at(day, HOUR), hold_board_meeting, meeting)


def hold_board_meeting(drill: Drill, meeting: Meeting) -> None:
    """Hold the meeting on its single page: everybody comes, and each text is adopted by a show of hands."""
    secretary = _get_secretary(drill)
    page = secretary.submit(url("console:short", meeting), button="Tous présents")
    try:
        page = secretary.submit(page, button="Ouvrir la séance")
    except Refused:  # The president may have left the network.
        chair = choose(drill, filter(None, page.form(field="chair").controls["chair"].options), "attendee")
        page = secretary.submit(page, {"chair": chair}, button="Ouvrir la séance")
    for name, control in page.form(field="chair").controls.items():
        if name.startswith("text_") and not control.is_empty:
            page = secretary.submit(page, {"action": f"adopt:{name}"}, button="Adopté à l’unanimité")
    notes = [name for name in page.form(field="chair").controls if name.startswith("notes_")]
    page = secretary.submit(page, dict.fromkeys(notes[-1:], make_secret(drill)), button="Lever la séance")
    if page.url.startswith(url("console:close_meeting", meeting)):
        press(secretary, page.url, {"lever": "1"})
    draft_minutes(drill, meeting)


# The general assembly.


def plan_assembly(drill: Drill, day: date) -> None:
    plan_step(drill, day - timedelta(days=20), convene_assembly, day)


def convene_assembly(drill: Drill, day: date) -> None:
    meeting = prepare_meeting(drill, Body.Kind.ASSEMBLY, day)
    take_step(drill, fill_blanks, meeting)
    take_step(drill, prepare_election, meeting)
    since = drill.now
    _get_secretary(drill).submit(url("meeting:convoquer", meeting))
    links = match_convocations(drill, meeting, since)
    plan_step(drill, day - timedelta(days=10), withdraw_candidate, meeting)
    plan_step(drill, day - timedelta(days=5), answer_convocations, links)
    plan_step(drill, at(day, HOUR), hold_assembly, meeting, links)


def fill_blanks(drill: Drill, meeting: Meeting) -> None:
    secretary = _get_secretary(drill)
    form = BlanksForm(texts=[row for row in Resolution.objects.filter(item__meeting=meeting) if row.blanks])
    amounts = {field.html_name: "1 200" for _, fields, _ in form.rows for field in fields}
    secretary.submit(url("meeting:ordre-du-jour", meeting), amounts, button="Compléter les textes")


def prepare_election(drill: Drill, meeting: Meeting) -> None:
    """Put the presidency up for election, between three people who hold no office."""
    secretary = _get_secretary(drill)
    seat = choose(drill, Seat.objects.active().filter(office="president").order_by("pk")[:1], "presidency")
    for item in meeting.items.filter(kind="election"):
        press(secretary, url("meeting:ordre-du-jour", meeting), {"operation": "remove", "item": item})
    people = get_representatives().exclude(to_confirm="identity")
    for person in people.exclude(mandates__seat__office__in=Seat.Office.values)[:3]:
        page = secretary.get(url("meeting:election", meeting, instance=seat.body))
        controls = page.form(field="voters").controls
        values = {name: None for name in controls if name.endswith("-seats") or "-stands_" in name}
        if meeting.items.filter(kind="election").exists():
            values = {}
        values |= {f"seat{seat.pk}-seats": seat, f"seat{seat.pk}-person": person}
        secretary.submit(page, values)


def withdraw_candidate(drill: Drill, meeting: Meeting) -> None:
    """Untick the last candidate for the presidency, whom the convocation has named."""
    note_new_documents(drill)
    secretary = _get_secretary(drill)
    seat = choose(drill, Seat.objects.active().filter(office="president").order_by("pk")[:1], "presidency")
    form = secretary.get(url("meeting:election", meeting, instance=seat.body)).form(field="voters")
    standing = [name for name, box in form.controls.items() if "-stands_" in name and box.values]
    secretary.submit(form, {choose(drill, standing[-1:], "candidate"): False})


def match_convocations(drill: Drill, meeting: Meeting, since: datetime) -> dict[Participant, str]:
    """Return the link that each voting member received."""
    links = find_links(drill, "/seances/", since=since)
    members = meeting.participants.filter(no_vote_reason="", person__isnull=False).order_by("pk")
    return {row: links[email] for row in members if (email := row.person.preferred_email) in links}


def answer_convocations(drill: Drill, links: dict[Participant, str]) -> None:
    """Have the members answer. The last three stay away: two give a proxy, and one sends a delegate."""
    members = list(links)
    coming = members[:-3]
    giving = members[-3:-1]
    answers: dict[Participant, dict] = {member: {"kind": "present"} for member in coming}
    for giver in giving:
        if colleagues := [member for member in coming if member.college_id == giver.college_id]:
            answers[giver] = {"kind": "proxy", "holder": drill.random.choice(colleagues)}
    for member in members[:-1]:
        take_step(drill, answer_convocation, links[member], answers.get(member, {"kind": "absent"}))
    for member in members[-1:]:
        take_step(drill, send_delegate, member, links)


def send_delegate(drill: Drill, member: Participant, links: dict[Participant, str]) -> None:
    """Announce a delegate, whose own link replaces that of the member in `links`."""
    since = drill.now
    first_name, last_name, email = drill.values.person()
    delegate = {"delegate_name": f"{first_name} {last_name}", "delegate_email": email}
    drill.visitor().submit(links[member], delegate, button="Annoncer cette personne")
    links[member] = find_link(drill, DELEGATE_PATH, since=since, to=email)


def answer_convocation(drill: Drill, link: str, answer: dict) -> None:
    visitor = drill.visitor()
    visitor.get(link)
    press(visitor, link, answer)


def hold_assembly(drill: Drill, meeting: Meeting, links: dict[Participant, str]) -> None:
    """Check the members in, have them vote on their phones, and close the meeting."""
    secretary = _get_secretary(drill)
    present = list(links)[:-3] + [member for member in links if links[member].startswith(DELEGATE_PATH)]
    secretary.get(url("console:console", meeting))
    since = drill.now
    for member in present:
        take_step(drill, check_in, member)
    page = press(secretary, url("console:action", meeting), {"ouvrir": "1"})
    if page.url.startswith(url("console:officers", meeting)):
        secretary.submit(page)
    phones = [
        link for link in find_links(drill, "/seances/", since=since).values() if link.endswith("/voter/")
    ]
    for resolution in Resolution.objects.filter(item__meeting=meeting, state="prepared").order_by("pk"):
        take_step(drill, elect if resolution.is_election else vote_on_text, resolution, phones)
    close_assembly(drill, meeting)


def close_assembly(drill: Drill, meeting: Meeting) -> None:
    secretary = _get_secretary(drill)
    slots = meeting.items.filter(kind="patients", notes="")
    speakers = {f"parole-{item.pk}": "Personne n’a demandé la parole." for item in slots}
    press(secretary, url("console:close_meeting", meeting), {"lever": "1"} | speakers)
    draft_minutes(drill, meeting)


def check_in(drill: Drill, member: Participant) -> None:
    press(_get_secretary(drill), url("console:presence", member.meeting_id), {"arrive": member})


def vote_on_text(drill: Drill, resolution: Resolution, phones: list[str]) -> None:
    ballot = open_ballot(drill, resolution, "nominatif")
    by_elector: dict[str, str] = {}  # Whoever votes again changes their vote.
    for phone in phones:
        [choice] = drill.random.choices(["for", "against", "blanc"], [6, 3, 1])
        by_elector |= dict.fromkeys(_vote(drill, phone, choice), choice)
    get_memory(drill).votes[ballot.pk] = Counter(by_elector.values())
    _close_ballot(drill, ballot)


def elect(drill: Drill, election: Resolution, phones: list[str]) -> None:
    """Hold a secret ballot, in which only the last voter prefers the second candidate, and proclaim it."""
    ballot = open_ballot(drill, election, "secret")
    by_elector: dict[str, str] = {}  # A secret vote cannot be changed.
    for phone in phones:
        choice = ballot.options[-1 if phone == phones[-1] else 0]
        by_elector = dict.fromkeys(_vote(drill, phone, choice), choice) | by_elector
    get_memory(drill).votes[ballot.pk] = Counter(by_elector.values())
    _close_ballot(drill, ballot)
    with watching(drill, "/instances/"):
        _get_secretary(drill).submit(
            url("console:proclaim", election.item.meeting_id, point=election.item_id)
        )


def open_ballot(drill: Drill, resolution: Resolution, way: str) -> Ballot:
    secretary = _get_secretary(drill)
    item = AgendaItem.objects.get(pk=resolution.item_id)
    press(secretary, url("console:action", item.meeting_id), {"point": item})
    secretary.submit(url("console:open_vote", item.meeting_id, texte=resolution), {"comment": way})
    return resolution.ballots.latest("pk")


def _vote(drill: Drill, phone: str, choice: str) -> list[str]:
    """Vote for a member and for those who gave it their proxy, and return the IDs of these electors."""
    voter = drill.visitor()
    try:
        form = voter.get(phone).form(field="choix")
        electors = list(form.controls["pour"].options) or form.controls["pour"].values
        voter.submit(form, {"choix": choice, "pour": electors}, fill=False)
    except Refused as refusal:  # The others still vote.
        drill.note(f"no vote: {refusal}")
        return []
    return electors


def _close_ballot(drill: Drill, ballot: Ballot) -> None:
    secretary = _get_secretary(drill)
    votes = url("console:votes", ballot.resolution.item.meeting_id)
    press(secretary, votes, {"clore": ballot})
    if Ballot.objects.get(pk=ballot.pk).running:
        press(secretary, votes, {"terminer": ballot})
