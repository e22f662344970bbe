from cms.core.dated import today
from tests.cms.requests.scenarios import ADDRESS, Scenario
from tests.training.factories import create_bare_session, create_course, create_trainer
from tests.training.rows import create_seat
from training.catalogue.models import CourseTrainer
from training.quality.request_kinds import LATE_PERIOD
from training.quality.services import request_partner_opinions


def build(fixtures):
    course = create_course(team=False)
    trainer = create_trainer(email=ADDRESS)
    CourseTrainer.objects.create(course=course, trainer=trainer)
    session = create_bare_session(course, days=-2)
    create_seat(session, "Aubry", "attended")
    request_partner_opinions()
    return Scenario(
        session.partner_opinions.get(),
        trainer.person,
        values={"mark": 4, "comment": ""},
        close=lambda: session.partner_opinions.update(due_on=today() - 2 * LATE_PERIOD),
    )
