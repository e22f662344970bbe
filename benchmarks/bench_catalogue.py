"""A benchmark of the catalogue, the funding register and the independence report at two sizes.

    make bench-catalogue

Each page is requested by a signed-in user, without caching, and compared with a minimal view. The sizes are
10 and BENCH_SESSIONS (500) sessions.
"""

from datetime import time, timedelta

from django.utils import timezone

from benchmarks import measuring
from benchmarks.measuring import SMOKE
from tests.public_site import make_site, publish
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage, Course, CourseSession, SessionSlot
from training.charter.models import Funder, FundingCharter, FundingRegisterPage

SIZES = (10, measuring.get_size("BENCH_SESSIONS", 500, smoke=20))
COURSES = max(20, SIZES[1] // 10)
RUNS = 1 if SMOKE else 9
PAGES = {
    "catalogue": "/formations/",
    "register": "/financements/",
    "meter": "/admin/reports/independance-formation/",
}


def measure():
    create_site()
    return measuring.compare_sizes(prepare, SIZES, RUNS)


def create_site():
    """Create the two public pages and the adopted charter text."""
    home = make_site().home
    publish(home, CataloguePage(title="Formations", slug="formations"))
    publish(home, FundingRegisterPage(title="Financements", slug="financements"))
    training_factories.get_or_adopt_text()


def prepare(size):
    fill(size)
    return measuring.pages(measuring.reader(), PAGES)


def fill(size):
    """Create sessions up to `size`, over at most COURSES courses that each have a funder."""
    wanted = min(size, COURSES)
    payer = Funder.objects.first() or training_factories.create_funder()
    if not Course.objects.exists():
        training_factories.publish_with_charter(
            training_factories.create_course("Formation 0"), payers=[payer]
        )
    model = FundingCharter.objects.get(course__title="Formation 0")
    for number in range(Course.objects.count(), wanted):
        course = training_factories.create_course(f"Formation {number}", team=False)
        course.charters.all().delete()
        # Copy the first signed charter, because signing each one would mostly measure Typst.
        model.pk = None
        model.course = course
        model._state.adding = True
        model.save()
    courses = list(Course.objects.values_list("pk", flat=True))
    begin = timezone.now() + timedelta(days=3)
    created = CourseSession.objects.bulk_create(
        CourseSession(
            course_id=courses[number % len(courses)],
            starts_at=begin + timedelta(hours=number),
            ends_at=begin + timedelta(hours=number + 7),
            city="Albi",
            capacity=20,
        )
        for number in range(CourseSession.objects.count(), size)
    )
    SessionSlot.objects.bulk_create(
        SessionSlot(session=session, day=session.starts_at.date(), start=time(9), end=time(12))
        for session in created
    )
