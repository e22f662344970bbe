"""The models of the training catalogue."""

from training.catalogue.models.courses import Course, CourseTrainer
from training.catalogue.models.materials import SessionMaterial
from training.catalogue.models.needs import TrainingNeed
from training.catalogue.models.pages import CataloguePage
from training.catalogue.models.programme import ProgrammeItem
from training.catalogue.models.providers import TrainingProvider
from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.slots import SessionSlot
from training.catalogue.models.ticket_types import TicketType
from training.catalogue.models.trainers import Trainer
