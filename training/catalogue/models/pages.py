"""The public catalogue page. offer.py selects its content: only courses with a signed charter appear."""

from django.http import Http404, HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils import timezone
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField
from wagtail.query import PageQuerySet

from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage
from training.catalogue import offer
from training.catalogue.models.courses import Course
from training.catalogue.structured_data import describe_course

PER_PAGE = 20


class CataloguePage(RoutablePageMixin, BasePage):
    """The list of courses and their detail pages. public.py serves the iCalendar files below its URL."""

    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "training/catalogue/catalogue_page.html"
    cacheable_query_params = (*offer.CATALOGUE_FACETS, "q", "page")
    max_count = 1
    subpage_types = []
    content_panels = [*BasePage.content_panels, "intro"]

    class Meta:
        verbose_name = "page du catalogue de formations"

    @path("", name="list")
    def list_courses(self, request: HttpRequest) -> HttpResponse:
        """Render the courses that match the search, ordered by next session."""
        search = offer.CourseSearch(request.GET, timezone.now())
        page_obj = paginate(search.courses, request.GET.get("page"), PER_PAGE)
        offer.load_sittings([offered.next_session for offered in page_obj if offered.next_session])
        return self.render(request, context_overrides={"search": search, "page_obj": page_obj})

    @path("<slug:slug>/", name="course")
    def course_detail(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Render a course. Respond with 404 unless its funding charter is in force."""
        offered = offer.get_offered_course(slug, timezone.now())
        if offered is None:
            # E-mails and newsletters still link to a course that was once published.
            if not Course.objects.filter(slug=slug, charters__published_at__isnull=False).exists():
                raise Http404
            return TemplateResponse(request, "training/catalogue/course_offline.html", status=404)
        course = offered.course
        guidelines: PageQuerySet = course.guidelines.all()  # type: ignore[assignment]
        is_certified = course.is_training and course.provider.is_certified(timezone.localdate())
        return self.render(
            request,
            template="training/catalogue/course.html",
            context_overrides={
                "offered_course": offered,
                "course": course,
                "structured_data": describe_course(offered, f"{self.get_full_url(request)}{slug}/"),
                "guidelines": filter_public_pages(guidelines),
                "certified": is_certified,
                "breadcrumbs": [*self.breadcrumbs(request), (offered.title, "")],
            },
        )
