"""A congress with two workshops at the same time, a paid lunch and a members' price."""

from decimal import Decimal
from types import SimpleNamespace

from tests.training import factories as training_factories
from training.catalogue.models import Course, TicketType
from training.registration.models import Option, Question, SignUpTerms


def make_congress(course: Course) -> SimpleNamespace:
    """Make a published course cost 80 € (50 € for members), and return its session and options."""
    Course.objects.filter(pk=course.pk).update(price=80)
    TicketType.objects.create(course=course, label="Plein tarif", price=80, sort_order=0)
    TicketType.objects.create(course=course, label="Tarif adhérent", price=50, access="members", sort_order=1)
    terms = SignUpTerms.objects.create(course=course)
    workshop = Question.objects.create(terms=terms, label="Atelier de 14 h", kind="one", sort_order=0)
    meal = Question.objects.create(terms=terms, label="Repas", kind="many", required=False, sort_order=1)
    return SimpleNamespace(
        session=training_factories.create_session(Course.objects.get(pk=course.pk), capacity=350),
        pain=Option.objects.create(question=workshop, label="Douleur", capacity=1, sort_order=0),
        food=Option.objects.create(question=workshop, label="Nutrition", capacity=2, sort_order=1),
        lunch=Option.objects.create(question=meal, label="Déjeuner", price=Decimal(25), sort_order=2),
    )
