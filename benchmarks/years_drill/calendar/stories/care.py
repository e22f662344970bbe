"""What the field tells the network: the 3Cs' figures, the sentinels' answers, errors, and a trial."""

import re
from datetime import timedelta

from association.membership.models import Membership
from association.organisations.models import Organisation, OrganisationType
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
)
from benchmarks.years_drill.calendar.steps import choose, expect, find_links, hand_over, plan_step
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Refused, url
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.models import ErrorReport, RegionalNeed, Trial, TumorBoard
from cms.backoffice.roles import Role
from observatory.models import Collection, Cycle, Indicator, Sentinel

#: A synthesis needs three answers, and some sentinels may not be asked.
SENTINEL_COUNT = 5
TRIALS_PAGE = "/aide/essais/"


def _get_manager(drill: Drill) -> Browser:
    return drill.as_role(Role.OBSERVATORY_MANAGER)


def collect_figures(drill: Drill) -> None:
    """Record a 3C, ask it for the figures of last year, and enter what it answered by post."""
    name = f"3C {drill.values.last_name()}"
    title = drill.values.title()
    centre = {
        "name": name,
        "type": OrganisationType.objects.get(code=CENTRE_TYPE_CODE),
        "email": drill.values.email(),
    }
    drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR).submit(url("organisation:add"), centre)
    facility = choose(drill, Membership.objects.active().order_by("pk"), "member").organisation
    attachment = {"centre": Organisation.objects.get(name=name), "organisation": facility}
    drill.as_role(Role.DIRECTORY_MANAGER).submit(
        url("centreattachment:add", organisation=facility), attachment
    )
    manager = _get_manager(drill)
    form = manager.get(url("collection:add")).form(field="indicators")
    asked = Indicator.objects.filter(requested_from=Indicator.Respondents.CENTRES)
    indicators = list(asked.filter(pk__in=form.controls["indicators"].options).order_by("pk")[:2])
    manager.submit(
        form, {"title": title, "indicators": indicators, "due_on": drill.today + timedelta(days=30)}
    )
    collection = Collection.objects.get(title=title)
    submission = collection.submissions.get(organisation__name=name)
    form = manager.get(url("collection:fill", submission)).form()
    counts = [name for name, control in form.controls.items() if control.element.get("inputmode")]
    manager.submit(form, dict.fromkeys(counts, drill.random.randint(20, 90)), button=form.buttons[-1])
    hand_over(drill, url("collection:submission", submission), url("collection:inspect", collection))


def consult_sentinels(drill: Drill) -> None:
    """Name sentinels, ask them how things stand, and publish the synthesis. One of them names a successor."""
    manager = _get_manager(drill)
    since = drill.now
    members = Membership.objects.active().exclude(organisation__in=Sentinel.objects.values("organisation"))
    for member in members.order_by("pk")[:SENTINEL_COUNT]:
        manager.submit(
            url("sentinel:add"), {"organisation": member.organisation, "person": create_person(drill)}
        )
    manager.submit(url("cycle:add"))
    cycle = Cycle.objects.latest("pk")
    links = list(find_links(drill, "/sentinelle/", since=since).values())
    for link in links:
        drill.visitor().submit(link, button="Rien à signaler")
    with watching(drill, "/observatoire/"):
        manager.submit(url("cycle:synthese", cycle))
    sentinel = drill.visitor()
    successor = drill.values.person()
    sentinel.submit(
        f"{choose(drill, links, 'sentinel').partition('?')[0]}relais/",
        {"name": " ".join(successor[:2]), "email": successor[2]},
    )
    leaving = Sentinel.objects.exclude(successor_name="").latest("pk")
    hand_over(drill, url("cycle:inspect", cycle), url("sentinel:inspect", leaving))


def receive_corrections(drill: Drill) -> None:
    """Have a visitor report an error on a tumour board, and note that a national guideline is lacking."""
    board = choose(drill, TumorBoard.objects.public().order_by("pk"), "tumour board")
    visitor = drill.visitor()
    visitor.submit(visitor.get(f"/rcp/{board.slug}/").link("erreur"), {"message": drill.values.sentence()})
    hand_over(drill, url("errorreport:inspect", ErrorReport.objects.latest("pk")))
    manager = drill.as_role(Role.DIRECTORY_MANAGER)
    manager.submit(url("regionalneed:add"), {"topic": "national"})
    hand_over(
        drill, url("regionalneed:index"), url("regionalneed:inspect", RegionalNeed.objects.latest("pk"))
    )


def list_trial(drill: Drill) -> None:
    """Type in a trial that no register has, with its centre. It recruits for a month."""
    title = drill.values.title()
    members = Membership.objects.active().filter(organisation__closed_on=None).order_by("pk")
    facility = choose(drill, members, "member").organisation
    values = {"title": title, "other_number": drill.values.code(), "facility": facility, "for_adults": True}
    count = _count_open_trials(drill)
    with watching(drill, TRIALS_PAGE, "/rcp/"):
        drill.as_role(Role.DIRECTORY_MANAGER).submit(url("trial:add"), values)
    expect(drill, _count_open_trials(drill) == count + 1, "open trial is not counted", title)
    plan_step(drill, drill.today + timedelta(days=30), close_trial, Trial.objects.get(title=title))


def close_trial(drill: Drill, trial: Trial) -> None:
    if drill.visitor().get(f"{TRIALS_PAGE}{trial.pk}/").status != 200:
        raise Refused("The trial was withdrawn.")
    manager = drill.as_role(Role.DIRECTORY_MANAGER)
    form = manager.get(url("trial:centres", trial)).form()
    statuses = [name for name in form.controls if re.fullmatch(r"status_\d+", name)]
    count = _count_open_trials(drill)
    was_open = any(form.controls[name].values == ["open"] for name in statuses)
    has_closed_facility = trial.sites.filter(organisation__closed_on__lte=drill.today).exists()
    with watching(drill, TRIALS_PAGE):
        manager.submit(form, dict.fromkeys(statuses, "closed"))
    if was_open and not has_closed_facility:
        expect(drill, _count_open_trials(drill) == count - 1, "closed trial is counted", trial.title)
    hand_over(drill, url("trial:inspect", trial), url("trial:index"))


def _count_open_trials(drill: Drill) -> int:
    page = drill.visitor().get(TRIALS_PAGE)
    if page.status != 200:
        raise Refused(f"{TRIALS_PAGE} is not published.")
    found = re.search(r"(\d+) essais? ouvert", page.text)
    return int(found[1]) if found else 0
