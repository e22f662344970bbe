from observatory.sentinels.services import open_cycle
from tests.cms.requests.scenarios import ADDRESS, Scenario
from tests.observatory.factories import answer_survey, create_sentinel


def build(fixtures):
    sentinel = create_sentinel(email=ADDRESS)
    cycle = open_cycle()
    return Scenario(cycle.answers.get(), sentinel.person, answer=lambda: answer_survey(cycle, sentinel))
