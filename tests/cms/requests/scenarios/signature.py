from datetime import timedelta

from association.membership.joining.services.campaigns import open_campaign
from association.membership.joining.services.signing import sign_online
from cms.core.dated import today
from tests import factories
from tests.association.membership.rows import create_membership, create_term
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    holder = create_term(create_membership().organisation, ADDRESS)
    text = factories.FoundingTextFactory(version="2", adopted_on=today())
    campaign = open_campaign(campaign=text.campaigns.create(due_on=today() + timedelta(days=30)), user=None)
    link = campaign.links.get()
    return Scenario(
        link,
        holder.person,
        answer=lambda: sign_online(link=link, texts=[text], signatory="Anne Roux", capacity="Directrice"),
    )
