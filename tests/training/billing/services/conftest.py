"""The sessions of the tests of registration services."""

from tests.training.registration.conftest import course as course
from tests.training.registration.services.conftest import _tasks_run_at_once as _tasks_run_at_once
from tests.training.registration.services.conftest import event as event
from tests.training.registration.services.conftest import lesson as lesson
from tests.training.registration.services.conftest import takes_cards as takes_cards
