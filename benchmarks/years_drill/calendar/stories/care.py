"""What the field tells the network: the 3Cs' figures, the sentinels' answers, and errors in a directory."""

from datetime import timedelta

from association.membership.models import Membership
from association.organisations.models import Organisation, OrganisationType
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
)
from benchmarks.years_drill.calendar.steps import (
    choose,
    find_links,
    hand_over,
    url,
)
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.models import ErrorReport, RegionalNeed, TumorBoard
from cms.backoffice.roles import Role
from observatory.models import Collection, Cycle, Indicator, Sentinel

SENTINEL_COUNT = 3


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
