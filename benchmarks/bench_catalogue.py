"""A benchmark of the catalogue, the funding register and the independence report at two sizes.

    make bench-catalogue     (python -m benchmarks.bench_catalogue)

Each page is requested by a signed-in user, without caching, and compared with a minimal view. Times are
medians in milliseconds. `ratio_to_bare` is that of the catalogue at BENCH_SESSIONS (500)
sessions, beside 10.
"""

from datetime import time, timedelta

from benchmarks import databases, measuring
from benchmarks.measuring import SMOKE

SIZES = (10, measuring.get_size("BENCH_SESSIONS", 500, smoke=20))
COURSES = max(20, SIZES[1] // 10)
RUNS = 1 if SMOKE else 9
PAGES = {
    "bare": "/robots.txt",
    "catalogue": "/formations/",
    "register": "/financements/",
    "meter": "/admin/reports/independance-formation/",
}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        create_site()
        times = measuring.growth(measure, SIZES)
        ratio = times["catalogue"][str(SIZES[1])] / times["bare"][str(SIZES[1])]
        return {"database": connection.vendor, "times_ms": times, "ratio_to_bare": round(ratio, 1)}


def create_site():
    """Create the two public pages and the adopted charter text."""
    from tests.public_site import make_site, publish
    from tests.training import factories as training_factories
    from training.catalogue.models import CataloguePage
    from training.charter.models import FundingRegisterPage

    home = make_site().home
    publish(home, CataloguePage(title="Formations", slug="formations"))
    publish(home, FundingRegisterPage(title="Financements", slug="financements"))
    training_factories.get_or_adopt_text()


def measure(size):
    fill(size)
    client = measuring.reader()
    actions = {name: measuring.page(client, path) for name, path in PAGES.items()}
    queries = measuring.count_warm_queries(actions)
    return measuring.medians(actions, RUNS), queries


def fill(size):
    """Create sessions up to `size`, over at most COURSES courses that each have a funder."""
    from django.utils import timezone

    from tests.training import factories as training_factories
    from training.catalogue.models import Course, CourseSession, SessionSlot
    from training.charter.models import Funder, FundingCharter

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
    measuring.vacuum()


if __name__ == "__main__":
    databases.run(benchmark)
