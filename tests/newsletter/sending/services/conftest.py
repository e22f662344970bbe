"""Two bare issues and a running campaign, which need no site."""

from tests.newsletter.sending.factories import create_campaign, create_issue
from tests.shared_fixtures import shared_fixture


@shared_fixture
def issues(newsletter):
    return create_issue(newsletter), create_issue(newsletter)


@shared_fixture
def campaign(issues):
    return create_campaign(issues[0])
