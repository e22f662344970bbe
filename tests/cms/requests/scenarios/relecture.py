from knowledge.guidelines.services.reviews import request_review
from tests import factories
from tests.cms.requests.scenarios import ADDRESS, Scenario
from tests.knowledge.factories import create_draft, set_state


def build(fixtures):
    draft = create_draft(fixtures("site"), authors=[], attachments=[])
    set_state(draft, "internal_review")
    person = factories.create_person(email=ADDRESS, user=factories.UserFactory(email=ADDRESS, verified=True))
    review = request_review(lifecycle=draft, stage="internal", person=person, is_requested_by_email=True)
    return Scenario(review, person, {"answer": "favourable"}, close=lambda: set_state(draft, "validated"))
