"""The certificates, as a condition of the lists. A record shows each one with its registration."""

from association.involvements.asking import Asking, Link, Period, build_days_filter
from association.involvements.criterion import Criterion
from association.membership.conditions import IS_ACTIVE
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.criteria import register
from association.questions.question import Condition
from training.catalogue.models import Course
from training.catalogue.qualifiers import build_course_qualifier, build_kind_qualifier
from training.registration.models import Certificate

#: The members that have had nobody trained in two years (circular DHOS/CNAMTS/INCA/2007/357).
UNTRAINED_MEMBERS = (
    IS_ACTIVE,
    Condition(
        "certificate",
        {"kind": [kind for kind in Course.Kind.values if kind != Course.Kind.EVENT]},
        Period(months=24),
        is_negated=True,
    ),
)


class Certificates(Criterion):
    """The certificates that were not revoked, by their day of issue."""

    code = "certificate"
    label = "Certificats de formation"
    noun = "un certificat"
    qualifiers = (
        build_course_qualifier("registration__session__course"),
        build_kind_qualifier("registration__session__course__kind"),
    )
    is_dated = True

    def is_askable(self, asking: Asking) -> bool:
        return asking.user.has_perm("registration.view_registration")

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        rows = Certificate.objects.filter(revoked_at=None)
        rows = rows.filter(build_days_filter(rows, "issued_at", *period.get_bounds(asking.day)))
        return [Link(rows, "registration__person" if asking.is_person else "registration__organisation")]


register(Organisation, Certificates())
register(Person, Certificates())
