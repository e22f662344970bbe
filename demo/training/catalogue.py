"""Courses, sessions, trainers and needs of the demonstration; their charters are in charter.py."""

from datetime import time, timedelta
from decimal import Decimal

from association.organisations.models import Organisation
from association.people.models import Profession
from association.records.working_days import is_working_day
from cms.core.dated import today
from cms.site.pages.audiences import Audience
from cms.site.pages.models import NetworkSettings, Theme
from cms.site.pages.sections import site_sections
from cms.site.pages.sections.site_section_creation import create_missing_sections
from demo.cms.site.pages.text import apply_typography
from demo.size import is_full_size
from demo.training import charter
from demo.training.catalogue_texts import COURSES, NEEDS, PARTNER
from demo.utils.randomness import seeded_random
from training.catalogue import publishing, services
from training.catalogue.models import (
    Course,
    CourseSession,
    CourseTrainer,
    SessionSlot,
    Trainer,
    TrainingNeed,
    TrainingProvider,
)
from training.catalogue.rules import Slot
from training.catalogue.services import update_session_dates
from training.charter.services.self_declaration import publish_on_declaration

TRAINERS = 14
#: The small demonstration keeps the sessions that are closer to today than this.
SMALL_SIZE_DAYS = 100
#: The name of a picture, by the first word of the course's title.
PICTURES = {
    "Annoncer": "consultation",
    "Congrès": "congres",
    "Oncogériatrie": "aines",
    "Pharmaciens": "pharmacie",
    "Prélèvements": "recherche",
    "Rencontre": "concertation",
    "Soins": "ecoute",
}
MORNING = (time(9), time(12, 30))
AFTERNOON = (time(13, 30), time(17))
#: The slug and introduction of each training page.
SECTIONS = {
    "formations": "Des formations courtes, pensées avec les groupes du réseau.",
    "financement-formations": "Qui paie nos formations, combien, et pour quoi.",
}


def create_courses(posts, manager, officer):
    """Create the courses and their related records.

    `posts` is the result of `create_people`. The two accounts are passed to `create_charters`.
    """
    providers = _create_providers()
    trainers = _create_trainers(posts)
    specs = [spec for spec in COURSES if is_full_size() or spec.is_in_small_size]
    courses = [
        (spec, _create_course(spec, providers[spec.partner], trainers, rank))
        for rank, spec in enumerate(specs)
    ]
    charter.create_charters(courses, manager, officer)
    _create_webinar(manager)
    _create_patient_workshop(manager)
    _create_needs(posts, courses)
    _create_pages(manager)


def _create_providers():
    """Return the training providers, keyed by whether the provider is a partner."""
    network = NetworkSettings.current()
    ours = TrainingProvider.objects.create(
        name=network.name,
        is_network=True,
        nda_number="76 31 00000 31",
        qualiopi_until=today() + timedelta(500),
        signatory="Camille Exemple, responsable de la formation",
        signing_city="Toulouse",
    )
    partner = TrainingProvider.objects.create(
        name=PARTNER, nda_number="76 34 00000 34", website="https://exemple.invalid/"
    )
    return {False: ours, True: partner}


def _create_trainers(posts):
    doctors = [post for post in posts if post.profession in ("10", "21", "60", "93")]
    chosen = seeded_random("trainers").sample(doctors, TRAINERS)
    return Trainer.objects.bulk_create(
        [
            Trainer(
                person=post.person,
                qualifications=f"{post.affiliation.function}, {post.affiliation.organisation}"[:200],
            )
            for post in chosen
        ]
    )


def add_pictures(pictures):
    """Illustrate some of the courses. The others show the drawing in the network's colours."""
    for first_word, name in PICTURES.items():
        for course in Course.objects.filter(title__startswith=first_word):
            course.image = pictures[name]
            course.save(update_fields=["image"])


def _create_course(spec, provider, trainers, rank):
    steps = "".join(f"<li>{step}</li>" for step in spec.programme)
    course = Course(
        kind=spec.kind,
        title=apply_typography(spec.title),
        provider=provider,
        summary=apply_typography(spec.summary),
        objectives=apply_typography(spec.objectives),
        programme=f"<ul>{steps}</ul>" if steps else "",
        hours=Decimal(spec.hours),
        price=Decimal(spec.price),
        teaching_methods="Exposés courts, cas cliniques en petits groupes et supports remis",
        evaluation="Questionnaire avant et après",
        contact_email="formations@demo.invalid",
        accessibility_contact=apply_typography("Référente handicap : 05 36 49 00 12"),
    )
    course.themes = Theme.objects.filter(slug__in=spec.themes)
    course.professions = Profession.objects.filter(code__in=spec.professions)
    course.save()
    for place in range(1 + rank % 3):
        role = CourseTrainer.Role.SPEAKER if place else CourseTrainer.Role.LEAD
        trainer = trainers[(rank + place * 5) % len(trainers)]
        CourseTrainer.objects.create(course=course, trainer=trainer, role=role, sort_order=place)
    for days in spec.days:
        if is_full_size() or abs(days) < SMALL_SIZE_DAYS:
            _create_session(course, spec, days)
    return course


def _create_webinar(manager):
    """Create a webinar that one person publishes, on their own declaration."""
    day = today() + timedelta(days=130)
    while not is_working_day(day):
        day += timedelta(days=1)
    course = publishing.create_course_with_session(
        course=Course(
            title="Webinaire sur la fatigue après un cancer",
            summary="Une heure pour repérer la fatigue et savoir vers qui orienter.",
            **publishing.get_course_defaults(),
        ),
        session=CourseSession(capacity=100, remote_link="https://visio.exemple.invalid/reserve-aux-inscrits"),
        periods=[Slot(day, time(18, 30), time(19, 30))],
        user=manager,
    )
    publish_on_declaration(charter=course.charters.get(), user=manager)


def _create_patient_workshop(manager):
    day = today() + timedelta(days=47)
    while not is_working_day(day):
        day += timedelta(days=1)
    course = publishing.create_course_with_session(
        course=Course(
            kind=Course.Kind.EVENT,
            audience=Audience.PATIENTS,
            title="Atelier sur le retour au travail",
            summary="Deux heures pour connaître ses droits et préparer la reprise, ouvertes aux proches.",
            **publishing.get_course_defaults(),
        ),
        session=CourseSession(capacity=15, place="Maison des associations", city="Albi"),
        periods=[Slot(day, time(14), time(16))],
        user=manager,
    )
    publish_on_declaration(charter=course.charters.get(), user=manager)


def _get_half_days(hours):
    """Return the (start, end) half-days that cover a number of hours, up to seven."""
    if hours >= 7:
        return MORNING, AFTERNOON
    if hours > 4:
        return [(start, time(start.hour + int(hours / 2), start.minute)) for start, _ in (MORNING, AFTERNOON)]
    return [(MORNING[0], time(MORNING[0].hour + int(hours)))]


def _create_session(course, spec, days):
    """Create a session on working days, `days` days from today or slightly earlier.

    It takes place in the towns of real hospitals, which are not named.
    """
    rng = seeded_random(f"{course.title} {days}")
    first = today() + timedelta(days=days)
    while not all(map(is_working_day, _list_days(first, spec.towns))):
        first -= timedelta(days=1)
    towns = Organisation.objects.filter(type__code="ch", department__isnull=False).order_by("pk")
    towns = rng.sample(list(towns[:12]), spec.towns)
    capacity = rng.choice((12, 16, 20, 24))
    if days in (12, 24):
        taken = capacity
    elif days in (19, 38):
        taken = capacity - 2
    else:
        taken = rng.randrange(capacity // 2)
    where = {"modality": "remote", "remote_link": "https://visio.exemple.invalid/reserve-aux-inscrits"}
    session = CourseSession.objects.create(
        course=course,
        capacity=capacity,
        external_seats_taken=taken,
        **(where if spec.remote else _build_meeting_room(towns[0])),
    )
    halves = _get_half_days(spec.hours / spec.towns)
    for day, town in zip(_list_days(first, spec.towns), towns, strict=True):
        elsewhere = {} if town == towns[0] else _build_meeting_room(town)
        SessionSlot.objects.bulk_create(
            SessionSlot(session=session, day=day, start=start, end=end, **elsewhere) for start, end in halves
        )
    update_session_dates(session)


def _list_days(first, number):
    return [first + timedelta(days=rank) for rank in range(number)]


def _build_meeting_room(town):
    return {
        "modality": "on_site",
        "place": "Salle de réunion",
        "city": town.city,
        "department": town.department,
    }


def _create_needs(posts, courses):
    rng = seeded_random("training needs")
    for rank, (subject, theme, profession, people) in enumerate(NEEDS):
        post = rng.choice([post for post in posts if post.profession == profession] or posts)
        need = services.record_need(
            person=post.person,
            subject=apply_typography(subject),
            theme=Theme.objects.filter(slug=theme).first(),
            people=people,
            organisation=post.affiliation.organisation,
        )
        TrainingNeed.objects.filter(pk=need.pk).update(received_on=today() - timedelta(days=9 * rank + 4))
        if subject.startswith("Annoncer"):
            services.settle_need(need=need, state="met", course=courses[0][1])


def _create_pages(author):
    names = [section.name for section in site_sections.get_all_sections() if section.slug in SECTIONS]
    for page in create_missing_sections(names=names, user=author):
        page.intro = f"<p>{apply_typography(SECTIONS[page.slug])}</p>"
        page.show_in_menus = page.slug == "formations"
        page.save_revision(user=author).publish()
