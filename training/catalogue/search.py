"""The site search source for online and past courses, indexed under their signed title and themes."""

from collections import defaultdict
from collections.abc import Collection, Iterator

from django.utils.formats import date_format
from django.utils.timezone import localdate

from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.models import Theme
from cms.site.search import registry
from cms.site.search.view_source import SearchableView, register_views
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import CataloguePage, Course, CourseSession
from training.charter.models import FundingCharter

COURSE_SEARCH_KIND = SearchKind("formations", "Formations", order=45, icon="calendar")


def get_course_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each given course that has a page, if the catalogue is public."""
    catalogue_url = get_catalogue_url()
    if not catalogue_url:
        return
    signed = Course.objects.filter(pk__in=ids).page_programmes()
    themes = dict(Theme.objects.values_list("slug", "pk"))
    sessions = get_session_keywords(signed)
    finished = set(Course.objects.filter(pk__in=signed).finished().values_list("pk", flat=True))
    for course in Course.objects.filter(pk__in=signed).select_related("provider"):
        programme = signed[course.pk]
        dates_and_towns = sessions.get(course.pk, "")
        yield registry.Entry(
            course.pk,
            COURSE_SEARCH_KIND,
            title=programme.title,
            url=f"{catalogue_url}{course.slug}/",
            text=f"{course.summary}\n{course.objectives}",
            keywords=f"formation {course.get_kind_display()} {course.provider.name} {dates_and_towns}",
            audience=Audience(course.audience),
            themes=tuple(themes[slug] for slug in programme.themes if slug in themes),
            notice="Aucune date à venir" if course.pk in finished else "",
        )


def get_session_keywords(course_ids: Collection[int]) -> dict[int, str]:
    """Return the months, years and towns of the dated sessions of each course, except the cancelled ones."""
    words: defaultdict[int, set[str]] = defaultdict(set)
    sessions = CourseSession.objects.filter(course__in=course_ids).dated().not_cancelled()
    for course_id, starts_at, city in sessions.values_list("course", "starts_at", "city"):
        words[course_id].update((*date_format(localdate(starts_at), "F Y").split(), city))
    return {course_id: " ".join(sorted(course_words)) for course_id, course_words in words.items()}


def get_charter_course_ids(charter: FundingCharter) -> list[int]:
    """Return the course to reindex when a signed charter changes, as it may have gone online or offline."""
    return [charter.course_id] if charter.is_signed else []


registry.register(
    registry.Source(
        "courses",
        model=Course,
        kinds=(COURSE_SEARCH_KIND,),
        entries=get_course_entries,
        dependencies=(
            (FundingCharter, get_charter_course_ids),
            (CourseSession, lambda session: [session.course_id]),
        ),
        page_type=CataloguePage,
    )
)
register_views(
    "catalogue_views",
    CataloguePage,
    [
        SearchableView(
            "/certificat/",
            "Vérifier un certificat",
            "Vérifiez qu’un certificat a bien été délivré par le réseau.",
            keywords="attestation, authenticité",
            audience=Audience.PROFESSIONALS,
        ),
    ],
)
