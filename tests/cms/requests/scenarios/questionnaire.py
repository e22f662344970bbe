from tests import factories
from tests.association.questionnaires.factories import NO, ask
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    person = factories.create_person(email=ADDRESS)
    [response] = ask(person)
    return Scenario(response, person, values=NO)
