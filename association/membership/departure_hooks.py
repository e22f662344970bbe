"""The ending of a person's terms as a representative when they die or leave the profession."""

from association.membership.models import Membership
from association.membership.representatives.services import representatives
from association.people.departure_handlers import TermDepartureHandler, register_departure_handler
from cms.core.errors import BusinessRuleError

VACANCY_LABELS = {"holder": "plus de représentant titulaire"}


class RepresentativeDepartureHandler(TermDepartureHandler):
    def check_place(self, row):
        memberships = Membership.objects.filter(organisation=row.organisation_id)
        if memberships.exists() and not memberships.open().exists():
            raise BusinessRuleError("Son adhésion a pris fin depuis.")


register_departure_handler(
    RepresentativeDepartureHandler("representatives", representatives, VACANCY_LABELS, carries_vote=True)
)
