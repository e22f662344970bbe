"""Unusual meetings: one moves, one uses the whole console, one renews the board, and one is a group's."""

import re
from collections import Counter
from datetime import timedelta

from association.governance.models import Ballot, Body, Meeting, Participant, Resolution
from association.groups.models import GroupMeeting, WorkingGroup
from association.membership.models import College
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.meetings import (
    HOUR,
    check_in,
    close_assembly,
    fill_blanks,
    match_convocations,
    open_ballot,
    prepare_meeting,
)
from benchmarks.years_drill.calendar.network import COLLEGES, get_representatives
from benchmarks.years_drill.calendar.steps import at, choose, hand_over, plan_step, press, take_step
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Page, url
from cms.backoffice.roles import Role


def _get_secretary(drill: Drill) -> Browser:
    return drill.as_role(Role.GOVERNANCE_SECRETARY)


def move_meeting(drill: Drill) -> None:
    """Move a board meeting that was convened by post, and record an answer given by phone."""
    secretary = _get_secretary(drill)
    day = drill.today + timedelta(days=20)
    meeting = prepare_meeting(drill, Body.Kind.BOARD, day)
    secretary.submit(url("meeting:deja-convoquee", meeting), {"sent_on": drill.today})
    day += timedelta(days=2)
    secretary.submit(url("meeting:deplacer", meeting), {"on": day})
    member = choose(drill, meeting.participants.filter(no_vote_reason="").order_by("pk"), "member")
    secretary.submit(url("meeting:reponse", meeting, member), {"kind": "absent"})
    hand_over(drill, url("resolution:inspect", Resolution.objects.filter(item__meeting=meeting).latest("pk")))
    plan_step(drill, at(day, HOUR), miss_quorum, meeting)


def miss_quorum(drill: Drill, meeting: Meeting) -> None:
    """Note that too few members came."""
    _get_secretary(drill).get(url("console:console", meeting))
    check_in(drill, choose(drill, meeting.participants.filter(no_vote_reason="").order_by("pk"), "member"))
    _open(drill, meeting)
    press(_get_secretary(drill), url("console:close_meeting", meeting), {"carence": "1"})
    hand_over(drill, url("meeting:inspect", meeting))


def _open(drill: Drill, meeting: Meeting) -> None:
    page = press(_get_secretary(drill), url("console:action", meeting), {"ouvrir": "1"})
    if page.url.startswith(url("console:officers", meeting)):
        _get_secretary(drill).submit(page)


def hold_eventful_meeting(drill: Drill) -> None:
    day = drill.today + timedelta(days=20)
    meeting = prepare_meeting(drill, Body.Kind.ASSEMBLY, day)
    _get_secretary(drill).submit(url("meeting:convoquer", meeting))
    plan_step(drill, at(day, HOUR), use_console, meeting)


def use_console(drill: Drill, meeting: Meeting) -> None:
    """Take a proxy on paper, cancel a vote, reword its text, and vote by show of hands and by roll call."""
    secretary = _get_secretary(drill)
    secretary.get(url("console:console", meeting))
    members = list(meeting.participants.filter(no_vote_reason="").order_by("pk"))
    # A proxy goes to somebody of the same college.
    college_sizes = Counter(member.college_id for member in members)
    givers = [member for member in members if college_sizes[member.college_id] > 1]
    # Somebody who represents two members arrives for both.
    member_counts = Counter(member.person_id for member in members)
    absent = choose(drill, [member for member in givers if member_counts[member.person_id] == 1], "giver")
    present = [member for member in members if member != absent]
    for member in present:
        take_step(drill, check_in, member)
    holder = choose(drill, [member for member in present if member.college_id == absent.college_id], "holder")
    secretary.submit(url("console:proxy", meeting, membre=absent), {"porteur": holder})
    secretary.submit(url("console:code", meeting, membre=holder))
    _open(drill, meeting)
    *_, first, second = Resolution.objects.filter(item__meeting=meeting).order_by("pk")
    ballot = open_ballot(drill, first, "mains")
    secretary.submit(url("console:cancel_ballot", meeting, scrutin=ballot), {"motif": "Texte à revoir"})
    secretary.submit(url("console:text", meeting, texte=first), {"mots": drill.values.sentence()})
    secretary.submit(url("console:interest", meeting), {"membre": present[0], "raison": "Partie au contrat"})
    press(secretary, url("console:note", meeting), {"point": first.item_id, "dit": drill.values.sentence()})
    secretary.submit(
        url("console:count", meeting, scrutin=open_ballot(drill, first, "mains")), button="Unanimité"
    )
    roll_call = url("console:roll_call", meeting, scrutin=open_ballot(drill, second, "nominatif"))
    press(secretary, roll_call, {"autres": "1"})
    press(secretary, roll_call, {"fin": "1"})
    hand_over(drill, url("console:console", meeting))
    for ballot in Ballot.objects.running().filter(resolution__item__meeting=meeting).order_by("pk"):
        # A vote that was reopened to be corrected cannot be cancelled.
        if not ballot.corrections:
            secretary.submit(url("console:cancel_ballot", meeting, scrutin=ballot), {"motif": "Il est tard"})
        elif ballot.resolution == second:
            press(secretary, url("console:roll_call", meeting, scrutin=ballot), {"fin": "1"})
        else:
            secretary.submit(url("console:count", meeting, scrutin=ballot), button="Unanimité")
    close_assembly(drill, meeting)


def convene_group(drill: Drill) -> None:
    """Set up a working group, and convene its first meeting."""
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    name = drill.values.title()
    secretary.submit(url("group:add"), {"name": name, "kind": "transversal"})
    group = WorkingGroup.objects.get(name=name)
    for person in get_representatives().filter(to_confirm="")[:2]:
        secretary.submit(url("grouprole:add", group=group), {"person": person})
    venue = {"on": drill.today + timedelta(days=15), "place": "Siège", "link": drill.values.url()}
    secretary.submit(url("groupmeeting:add", group=group), venue | {"agenda": drill.values.sentence()})
    meeting = GroupMeeting.objects.filter(group=group).latest("pk")
    secretary.submit(url("groupmeeting:convoquer", meeting))
    plan_step(drill, drill.today + timedelta(days=8), hand_over, url("groupmeeting:inspect", meeting))


def renew_board(drill: Drill) -> None:
    """Give each college a seat on the board, and convene an assembly that fills all the vacant ones."""
    secretary = _get_secretary(drill)
    board = choose(drill, Body.objects.in_use().filter(kind=Body.Kind.BOARD).order_by("pk")[:1], "board")
    colleges = College.objects.filter(slug__in=COLLEGES, in_use=True).order_by("pk")
    seats = {f"college_{college.pk}": 1 for college in colleges}
    secretary.submit(url("body:creer-sieges", board), seats | {"start_on": drill.today})
    day = drill.today + timedelta(days=20)
    meeting = prepare_meeting(drill, Body.Kind.ASSEMBLY, day)
    take_step(drill, fill_blanks, meeting)
    _enter_candidates(drill, secretary.get(url("meeting:election", meeting, instance=board)))
    since = drill.now
    secretary.submit(url("meeting:convoquer", meeting))
    plan_step(drill, at(day, HOUR), elect_board, meeting, match_convocations(drill, meeting, since))


def _enter_candidates(drill: Drill, page: Page) -> None:
    """Tick, for each post that has a seat to fill, somebody who stands for no other."""
    form = page.form(field="voters")
    values: dict[str, object] = {}
    standing: set[str] = set()
    for name, control in form.controls.items():
        if name.endswith("-seats") and control.values:
            prefix = f"{name.removesuffix('seats')}stands_"
            boxes = {key.removeprefix(prefix): key for key in form.controls if key.startswith(prefix)}
            chosen = [person for person in boxes if person not in standing][: len(control.values)]
            standing.update(chosen)
            values |= {key: person in chosen for person, key in boxes.items()}
    _get_secretary(drill).submit(form, values)


def elect_board(drill: Drill, meeting: Meeting, links: dict[Participant, str]) -> None:
    """Hold the elections of all the colleges together, then have the new board elect its officers."""
    secretary = _get_secretary(drill)
    secretary.get(url("console:console", meeting))
    for member in links:
        take_step(drill, check_in, member)
    _open(drill, meeting)
    _elect_on_paper(drill, meeting)
    close_assembly(drill, meeting)
    take_step(drill, elect_officers, meeting)


def elect_officers(drill: Drill, assembly: Meeting) -> None:
    _enter_candidates(drill, _get_secretary(drill).submit(url("meeting:bureau", assembly)))
    meeting = Meeting.objects.get(after_assembly=assembly)
    _open(drill, meeting)
    _elect_on_paper(drill, meeting)
    close_assembly(drill, meeting)


def _elect_on_paper(drill: Drill, meeting: Meeting) -> None:
    """Open the elections of a meeting together, enter their counts, and proclaim them."""
    secretary = _get_secretary(drill)
    item = choose(drill, meeting.items.filter(kind="election").order_by("pk")[:1], "election")
    press(secretary, url("console:action", meeting), {"point": item})
    secretary.submit(url("console:open_vote", meeting, point=item), {"comment": "papier"})
    ballot = Ballot.objects.filter(resolution__item=item).latest("pk")
    form = secretary.get(url("console:count", meeting, scrutin=ballot)).form()
    # One ballot in each box, which names every candidate.
    counts = [name for name in form.controls if re.fullmatch(r"\d+-\d+-(bulletins|\d+)", name)]
    secretary.submit(form, dict.fromkeys(counts, 1))
    with watching(drill, "/instances/"):
        secretary.submit(url("console:proclaim", meeting, point=item))
