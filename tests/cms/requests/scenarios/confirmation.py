from datetime import timedelta

from association.membership.confirmations.services.confirmations import open_campaign
from cms.core.dated import today
from tests.association.membership.rows import create_membership, create_term
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    holder = create_term(create_membership().organisation, ADDRESS)
    campaign = open_campaign(year=today().year, deadline=today() + timedelta(days=30))
    return Scenario(campaign.confirmations.get(), holder.person)
