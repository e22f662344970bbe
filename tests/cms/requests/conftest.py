from tests import factories
from tests.cms.requests.readings import add_reader, open_round
from tests.shared_fixtures import shared_fixture


@shared_fixture
def campaign():
    group = factories.create_working_group()
    for name in ("anne", "luc"):
        add_reader(group, name)
    return open_round(group)
