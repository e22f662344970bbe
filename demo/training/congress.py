"""The session of the yearly congress, with its workshops, its lunch and the people registered so far."""

from collections import Counter
from datetime import time, timedelta
from itertools import cycle

from association.records.working_days import is_working_day
from cms.core.dated import today
from demo.cms.site.pages.text import apply_typography
from demo.size import by_size
from demo.training.catalogue import AFTERNOON, MORNING
from demo.training.catalogue_texts import CONGRESS
from demo.training.registration import build_registration, pick_people
from demo.utils.randomness import seeded_random
from training.billing.content import get_session_details
from training.billing.models import Fee
from training.billing.services.fees import create_fee
from training.catalogue.models import Course, CourseSession, ProgrammeItem, SessionSlot, TicketType
from training.catalogue.services import update_session_dates
from training.registration.models import Option, Question, SignUpRequest, SignUpTerms
from training.registration.rules.lifecycle import State
from training.registration.services import seats
from training.registration.services.notifications import add_agreed_price, get_session_snapshot
from training.registration.services.options import sum_prices
from training.registration.services.tickets import get_default_ticket_type

#: {question: {workshop: places}}. The first workshop of each is small enough to be full.
WORKSHOPS = {
    "Atelier de 11 h": {"Annonce et simulation": 20, "Thérapies orales": 170, "Oncogériatrie": 160},
    "Atelier de 14 h": {"Hypnose et douleur": 15, "Activité physique": 135, "Retour au travail": 200},
}
TICKET_TYPES = [
    {"label": "Sur place", "price": 80, "capacity": 160},
    {"label": "Sur place, adhérent", "price": 50, "capacity": 150, "access": TicketType.Access.MEMBERS},
    {"label": "Étudiant", "price": 20, "capacity": 30},
    {"label": "À distance", "price": 30, "is_remote": True},
    {"label": "Intervenant", "price": 0, "capacity": 10, "access": TicketType.Access.STAFF},
]
HOURS = [(time(11), time(12, 30)), (time(14), time(15, 30))]
ROOMS = ["Salle Garonne", "Salle Pastel", "Amphithéâtre"]
#: (start, end, title, room).
TIMETABLE = [
    (time(9), time(9, 45), "Ouverture : une année de travail en commun", "Amphithéâtre"),
    (time(9, 45), time(10, 45), "Ce que les patients aimeraient nous dire", "Amphithéâtre"),
    (time(11), time(12, 30), "Ateliers du matin, au choix", ""),
    (time(12, 30), time(14), "Déjeuner et visite des posters", ""),
    (time(14), time(15, 30), "Ateliers de l’après-midi, au choix", ""),
    (time(15, 45), time(16, 45), "Table ronde : bien soigner loin des grandes villes", "Amphithéâtre"),
    (time(16, 45), time(17), "Prix du public et clôture", ""),
]


def create_congress(posts):
    """Create the session and its registrations. `posts` is the result of `create_people`."""
    course = Course.objects.get(title=apply_typography(CONGRESS))
    TicketType.objects.bulk_create(
        TicketType(course=course, sort_order=rank, **fields) for rank, fields in enumerate(TICKET_TYPES)
    )
    _create_timetable(course)
    terms = SignUpTerms.objects.create(course=course, asks_diet=True)
    workshops = []
    speakers = cycle(member.trainer.person.formal_name for member in course.team.all())
    for rank, (label, places) in enumerate(WORKSHOPS.items()):
        question = Question.objects.create(terms=terms, label=label, kind="one", sort_order=rank)
        workshops.append(
            Option.objects.bulk_create(
                Option(
                    question=question,
                    label=name,
                    capacity=capacity,
                    sort_order=order,
                    start=HOURS[rank][0],
                    end=HOURS[rank][1],
                    room=ROOMS[order],
                    speakers="" if order else next(speakers),
                )
                for order, (name, capacity) in enumerate(places.items())
            )
        )
    meal = Question.objects.create(terms=terms, label="Repas", kind="many", required=False, sort_order=2)
    lunch = Option.objects.create(question=meal, label="Déjeuner sur place", price=25)
    session = _create_session(course)
    _register(session, posts, workshops, lunch)
    _group_into_an_order(session)


def _create_timetable(course):
    speakers = cycle(member.trainer.person.formal_name for member in course.team.all())
    ProgrammeItem.objects.bulk_create(
        ProgrammeItem(
            course=course,
            sort_order=rank,
            start=start,
            end=end,
            title=title,
            room=room,
            speakers=next(speakers) if room else "",
        )
        for rank, (start, end, title, room) in enumerate(TIMETABLE)
    )


def _create_session(course):
    day = today() + timedelta(days=95)
    while not is_working_day(day):
        day += timedelta(days=1)
    session = CourseSession.objects.create(
        course=course,
        modality=CourseSession.Modality.HYBRID,
        capacity=500,
        place="Centre de congrès",
        city="Toulouse",
        remote_link="https://visio.demo.invalid/congres",
    )
    for start, end in (MORNING, AFTERNOON):
        SessionSlot.objects.create(session=session, day=day, start=start, end=end)
    return update_session_dates(session)


def _register(session, posts, workshops, lunch):
    rng = seeded_random("congress")
    snapshot = get_session_snapshot(session)
    ticket_types = session.get_ticket_types()
    remote = next(kind for kind in ticket_types if kind.is_remote)
    for rank, (person, organisation) in enumerate(
        pick_people(session, posts, by_size(small=30, full=90), None)
    ):
        options = [small if rank < small.capacity else rng.choice(others) for small, *others in workshops]
        options += [lunch] if rank % 4 else []
        ticket_type = get_default_ticket_type(ticket_types, organisation)
        if rank > 20 and rank % 4 == 0:
            ticket_type = remote
            options = []
        price = ticket_type.price + sum_prices(options)
        registration = build_registration(
            session, rank, person, organisation, State.CONFIRMED, rank + 1, add_agreed_price(snapshot, price)
        )
        registration.ticket_type = ticket_type
        registration.save()
        registration.options.add(*options)
        create_fee(registration=registration, price=price, payer_details={"payer": "employer"})
    seats.update_count(session)


def _group_into_an_order(session):
    """Have the training office of the employer that sends the most people order their seats."""
    employers = session.registrations.exclude(organisation=None).order_by("pk")
    [(employer, _)] = Counter(employers.values_list("organisation", flat=True)).most_common(1)
    registrations = employers.filter(organisation=employer)
    order = SignUpRequest.objects.create(
        session=session,
        email="service-formation@demo.invalid",
        ordered_by="Claude Bonnafous",
        confirmed_at=registrations[0].asked_at,
    )
    for registration in registrations.select_related("person"):
        registrations.filter(pk=registration.pk).update(order=order, ordered_name=str(registration.person))
    Fee.objects.filter(registration__order=order).update(
        order_number="BC-4127", billing_email=order.email, announced_session=get_session_details(session)
    )
