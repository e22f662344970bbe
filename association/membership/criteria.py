"""What organisations and people have from a membership: a college, a legal entity that is a member."""

from django.db.models import F, Q

from association.involvements.asking import Asking, Link
from association.involvements.qualifiers import Records
from association.membership.models import College, CollegePeriod, Membership
from association.membership.rules.lifecycle import Status
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.criteria import Field, Trait, register
from cms.core.dated import active_on_q

COLLEGE = Records("college", "Collège", "college", lambda _: College.objects.all(), Q(in_use=True))
POST_PATHS = ("membership__organisation__affiliations", "membership__organisation__sites__affiliations")


def link_organisations(asking: Asking) -> list[Link]:
    return [Link(CollegePeriod.objects.filter(active_on_q(asking.day)), "membership__organisation")]


def link_workers(asking: Asking) -> list[Link]:
    """Give the college of an active member to the people who work there or at one of its sites."""
    periods = CollegePeriod.objects.filter(active_on_q(asking.day))
    if asking.is_today:
        periods = periods.filter(membership__status=Status.ACTIVE)
    else:
        periods = periods.filter(membership__in=Membership.objects.active(asking.day).values("pk"))
    links = []
    for path in POST_PATHS:
        with_post = periods.filter(active_on_q(asking.day, f"{path}__start_on", f"{path}__end_on"))
        # The annotation reuses the join whose dates are filtered. A later filter() would match any post.
        links.append(Link(with_post.annotate(worker=F(f"{path}__person")), "worker"))
    return links


def link_sites_of_members(asking: Asking) -> list[Link]:
    members = Membership.objects.active(asking.day).values("organisation")
    return [Link(Organisation.objects.filter(parent__in=members), "pk")]


register(
    Organisation,
    Field("le collège", COLLEGE, link_organisations, applies_to_sites=True),
    Trait(
        "member_entity", "Entité juridique adhérente", "une entité juridique adhérente", link_sites_of_members
    ),
)
register(Person, Field("le collège", COLLEGE, link_workers))
