"""The public catalogue page. offer.py selects its content: only courses with a signed charter appear."""

from typing import NamedTuple

from django.db.models import prefetch_related_objects
from django.http import Http404, HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils import timezone
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField
from wagtail.images.models import Image
from wagtail.models import Page
from wagtail.query import PageQuerySet

from cms.core.primary_keys import parse_pk
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage
from training.catalogue import offer
from training.catalogue.models.courses import Course
from training.catalogue.models.materials import SessionMaterial
from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.trainers import Trainer
from training.catalogue.structured_data import describe_course

PER_PAGE = 20
#: How many past events follow the offer. A link leads to the others.
RECENT_PAST_EVENTS = 6


class SharedMaterials(NamedTuple):
    """The public files and replay of a session. Of what is for its participants, only the existence shows."""

    when: str
    files: list[SessionMaterial]
    replay_url: str
    has_private_files: bool
    has_private_replay: bool


class CataloguePage(RoutablePageMixin, BasePage):
    """The list of courses and their detail pages. public.py serves the iCalendar files below its URL."""

    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "training/catalogue/catalogue_page.html"
    search_summary = "Les formations par thème, profession, date ou lieu, et comment s’y inscrire."
    search_keywords = "formations, se former, catalogue, calendrier, inscription, DPC"
    cacheable_query_params = (*offer.CATALOGUE_FACETS, "q", "page", "passes")
    max_count = 1
    subpage_types = []
    content_panels = [*BasePage.content_panels, "intro"]

    class Meta:
        verbose_name = "page du catalogue de formations"

    @path("", name="list")
    def list_courses(self, request: HttpRequest) -> HttpResponse:
        """Render the matching courses, then the latest past events. `?passes=1` lists only those."""
        search = offer.CourseSearch(request.GET, timezone.now())
        is_archive = "passes" in request.GET
        page_obj = paginate(
            search.past_events if is_archive else search.courses, request.GET.get("page"), PER_PAGE
        )
        courses = [] if is_archive else list(page_obj)
        if is_archive:
            past_events = list(page_obj)
        elif search.is_filtered or page_obj.has_next():
            past_events = []
        else:
            past_events = search.past_events[:RECENT_PAST_EVENTS]
        shown = courses + past_events
        sessions = [offered.next_session or offered.featured_session for offered in shown]
        offer.load_sittings([session for session in sessions if session])
        prefetch_related_objects([offered.course for offered in courses], "ticket_types")
        images = [offered.course.image for offered in shown if offered.course.image]
        prefetch_related_objects(images, "renditions")
        context = {
            "search": search,
            "page_obj": page_obj,
            "is_archive": is_archive,
            "past_events": past_events,
            "has_more_past_events": not is_archive and len(search.past_events) > len(past_events),
        }
        return self.render(request, context_overrides=context)

    @path("<slug:slug>/", name="course")
    def course_detail(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Render a course. Respond with 404 unless its funding charter is in force or it took place."""
        offered = offer.get_offered_course(slug, timezone.now())
        if offered is None:
            # E-mails and newsletters still link to a course that was once published.
            if not Course.objects.filter(slug=slug, charters__published_at__isnull=False).exists():
                raise Http404
            return TemplateResponse(request, "training/catalogue/course_offline.html", status=404)
        course = offered.course
        sent = parse_pk(request.GET.get("envoye"))
        portraits = _load_pictures(course)
        is_certified = course.is_training and course.provider.is_certified(timezone.localdate())
        return self.render(
            request,
            template="training/catalogue/course.html",
            context_overrides={
                "offered_course": offered,
                "course": course,
                "date": offered.featured_session,
                "share_image": course.image,
                "portraits": portraits,
                "shared": _get_shared_materials(offered),
                "sent_session": sent if any(date.pk == sent for date in offered.dates) else None,
                "structured_data": describe_course(offered, f"{self.get_full_url(request)}{slug}/"),
                "guidelines": _get_public_guidelines(course),
                "certified": is_certified,
                "breadcrumbs": [*self.breadcrumbs(request), (offered.title, "")],
            },
        )


def _load_pictures(course: Course) -> dict[str, Image]:
    """Return the portraits of a course's speakers by name. Load their renditions and its picture's."""
    trainers = Trainer.objects.filter(courses__course=course, portrait__isnull=False).order_by()
    portraits = {
        str(trainer): trainer.portrait for trainer in trainers.select_related("person", "portrait__credit")
    }
    images = [image for image in (course.image, *portraits.values()) if image]
    prefetch_related_objects(images, "renditions")
    return portraits


def _get_public_guidelines(course: Course) -> list[Page]:
    """Return the guidelines that a course teaches. Most teach none, which a lighter query tells."""
    if not Course.guidelines.through.objects.filter(course=course).exists():
        return []
    guidelines: PageQuerySet = course.guidelines.all()  # type: ignore[assignment]
    return list(filter_public_pages(guidelines))


def _get_shared_materials(offered: offer.OfferedCourse) -> list[SharedMaterials]:
    """Return what was shared after each session that has begun, most recent first."""
    now = timezone.now()
    begun = [date.pk for date in offered.dates if date.starts_at <= now]
    if not begun:
        return []
    sessions = CourseSession.objects.not_cancelled().filter(pk__in=begun).order_by("-starts_at")
    shared = []
    for session in sessions.prefetch_related("materials"):
        materials = session.materials.all()
        if materials or session.replay_url:
            shared.append(
                SharedMaterials(
                    when=session.when,
                    files=[material for material in materials if material.is_public],
                    replay_url=session.replay_url if session.is_replay_public else "",
                    has_private_files=not all(material.is_public for material in materials),
                    has_private_replay=bool(session.replay_url) and not session.is_replay_public,
                )
            )
    return shared
