from observatory.models import Indicator
from observatory.submissions.services import open_collection, save_submission
from tests.care.factories import create_centre, create_secretary, days_from_today
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    secretary = create_secretary(create_centre(), ADDRESS)
    indicators = [Indicator.objects.create(code="pps.remis", requested_from="3c")]
    collection = open_collection(
        title="Données", year=2026, due_on=days_from_today(30), indicators=indicators
    )
    submission = collection.submissions.get()
    return Scenario(
        submission,
        secretary.person,
        answer=lambda: save_submission(submission=submission, cells={}, comment="", is_submitting=True),
    )
