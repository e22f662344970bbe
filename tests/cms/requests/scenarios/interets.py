from tests import factories
from tests.cms.requests.scenarios import ADDRESS, Scenario
from tests.training.factories import create_course, create_trainer
from tests.training.rows import reload, update
from training.catalogue.models import CourseTrainer
from training.charter.services import approval, interests
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.versions import update_charter


def build(fixtures):
    course = create_course(team=False)
    trainer = create_trainer(email=ADDRESS)
    update(trainer.person, user=factories.UserFactory(email=ADDRESS, verified=True))
    CourseTrainer.objects.create(course=course, trainer=trainer)
    charter = update_charter(course=course)
    interests.request_missing_declarations(charter=charter)
    interest = charter.interests.get()
    return Scenario(
        interest,
        trainer.person,
        answer=lambda: interests.answer_by_link(interest=reload(interest), nothing_to_declare=True),
        close=lambda: approval.close(
            charter=publish_on_declaration(charter=charter, user=factories.UserFactory())
        ),
    )
