from steering.acknowledgements.services import open_acknowledgement_round
from tests import factories
from tests.cms.requests.scenarios import ADDRESS, Scenario
from tests.steering.factories import days_from_today


def build(fixtures):
    role = factories.create_group_role(
        factories.create_working_group(), factories.create_person(email=ADDRESS)
    )
    text = factories.FoundingTextFactory()
    round = open_acknowledgement_round(
        text=text, audience="groupe", group=role.group, due_on=days_from_today(9)
    )
    return Scenario(round.acknowledgements.get(), role.person)
