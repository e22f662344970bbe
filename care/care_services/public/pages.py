"""The public directory of care services (« Trouver de l’aide »): search, map, detail pages and exports."""

from datetime import date, timedelta
from urllib.parse import urlencode

from django.db import models
from django.db.models import prefetch_related_objects
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.cache import add_never_cache_headers
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField

from association.membership.directory import maps
from association.membership.directory.map_routes import MapRoutesMixin
from association.organisations.territory import network_departments
from care.care_services.details import describe_home_chemotherapy, get_service_details
from care.care_services.models import CareService, CrisisDirectory
from care.care_services.needs import TRIAL
from care.care_services.search import (
    ServiceSearch,
    get_public_services,
    get_similar_services,
    is_everything_far,
    rank_services,
)
from care.entries.professionals import is_professional
from care.sharing import open_data
from care.sharing.news import changes_since
from care.trials.finder import TrialSearch, get_public_trials, rank_sites
from cms.core.dated import today
from cms.site.pages.fields import BodyField
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage

PER_PAGE = 12
MAX_ALTERNATIVES = 3
NETWORK_MISSIONS_TEXT = (
    "Le réseau régional de cancérologie n’est pas un lieu de soins. Il réunit les établissements, les "
    "professionnels et les associations de la région, pour que chacun reçoive des soins de même qualité, "
    "où qu’il habite.\nIl diffuse les recommandations de soins, organise le partage des dossiers entre "
    "soignants, forme les professionnels, tient les annuaires de l’offre de soins et évalue les pratiques."
)
FOR_USERS = (
    "Vous choisissez librement votre médecin et votre établissement. Votre dossier est discuté par plusieurs "
    "spécialistes en réunion de concertation, puis un programme personnalisé de soins vous est remis. Vous "
    "pouvez demander un second avis et des soins de support. Vous n’avez rien à payer au réseau."
)
PROFESSIONAL_FIELDS = (
    "Le site présente les référentiels de la région, les réunions de concertation ouvertes aux "
    "inscriptions, les recours et les formations. Les groupes de travail sont ouverts aux professionnels "
    "de la région."
)


class HelpPage(MapRoutesMixin, RoutablePageMixin, BasePage):
    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])
    body = BodyField(
        verbose_name="conseils", blank=True, help_text="Affichés sous les annuaires, avant toute recherche."
    )
    missions = models.TextField(
        "documents d’information : présentation du réseau", max_length=2000, default=NETWORK_MISSIONS_TEXT
    )
    for_users = models.TextField(
        "document des usagers : informations utiles", max_length=2000, default=FOR_USERS
    )
    for_professionals = models.TextField(
        "document des professionnels : services proposés", max_length=2000, default=PROFESSIONAL_FIELDS
    )

    template = "care/care_services/help.html"
    search_summary = "Les soins de support, les soins à domicile et les associations près de chez vous."
    search_keywords = "soins de support, accompagnement, annuaire, adresses, carte"
    # « commune » is left out because it is free text, which would fill the page cache.
    cacheable_query_params = (
        "pour",
        "type",
        "departement",
        "territoire",
        "localisation",
        "gratuit",
        "domicile",
        "page",
        "v",
    )
    max_count = 1
    sitemap_paths = ("essais/", "depliants/", "donnees/", "nouveautes/")
    subpage_types = []
    content_panels = [
        *BasePage.content_panels,
        *map(FieldPanel, ("intro", "body", "missions", "for_users", "for_professionals")),
    ]

    class Meta:
        verbose_name = "annuaire de l’aide et des soins"

    @path("", name="list")
    def list_services(self, request):
        if request.GET.get("pour") == TRIAL:
            query = {name: request.GET[name] for name in ("localisation", "commune") if name in request.GET}
            return redirect(f"{self.get_url(request)}essais/?{urlencode(query)}".rstrip("?"))
        search = ServiceSearch(request.GET, professional=is_professional(request))
        page_obj = paginate(
            search.get_results() if search.is_asked else [], request.GET.get("page"), PER_PAGE
        )
        in_crisis = {directory.kind: directory for directory in CrisisDirectory.open_now()}
        context = {
            "search": search,
            "page_obj": page_obj,
            "rows": _build_result_rows(page_obj, search.professional, in_crisis),
            "is_far": is_everything_far(page_obj.paginator.object_list),
            "in_crisis": list(in_crisis.values()),
            "outlines_version": maps.get_outlines_version(maps.get_outlines_geojson(search.departments)),
        }
        return self.render(request, context_overrides=context)

    @path("carte/lieux/", name="points")
    def points(self, request):
        url = self.get_url(request)
        search = ServiceSearch(request.GET, professional=is_professional(request))
        points = [
            maps.build_marker(
                service, service.title, str(service.organisation or ""), f"{url}{service.slug}/"
            )
            for service in (result.service for result in search.get_results())
            if service.map_position
        ]
        return JsonResponse({"points": points})

    def get_map_positions(self):
        return list({service.map_position[::-1] for service in get_public_services() if service.map_position})

    @path("depliants/", name="leaflets")
    def leaflets(self, request):
        """Show the printable leaflets, and the list that a facility can embed in its own website."""
        places = {service.organisation for service in get_public_services().exclude(organisation=None)}
        places = sorted(places, key=lambda place: place.search_text)
        context = {
            "departments": network_departments(),
            "needs": ServiceSearch.common_needs,
            "places": places,
            "place": next((place for place in places if place.slug == request.GET.get("lieu")), None),
            "breadcrumbs": self.get_breadcrumbs_to(request, "Dépliants et affiches"),
        }
        return self.render(request, template="care/care_services/leaflets.html", context_overrides=context)

    @path("donnees/", name="data")
    def data(self, request):
        context = {
            "fields": open_data.FIELD_DESCRIPTIONS,
            "licence": open_data.OPEN_DATA_LICENCE,
            "breadcrumbs": self.get_breadcrumbs_to(request, "Données ouvertes"),
        }
        return self.render(request, template="care/care_services/data.html", context_overrides=context)

    @path("nouveautes/", name="news")
    def news(self, request):
        try:
            since = date.fromisoformat(request.GET.get("depuis", ""))
        except ValueError:
            since = today() - timedelta(days=31)
        context = {
            "since": since,
            "page_obj": paginate(changes_since(since), request.GET.get("page"), 30),
            "breadcrumbs": self.get_breadcrumbs_to(request, "Mises à jour"),
        }
        return self.render(request, template="care/care_services/news.html", context_overrides=context)

    @path("essais/", name="trials")
    def find_trials(self, request: HttpRequest) -> HttpResponse:
        """Serve the finder of clinical trials. A search is never cached, so that none is stored."""
        search = TrialSearch(request.GET)
        ranks = search.get_ranks()
        page_obj = paginate(ranks, request.GET.get("page"), PER_PAGE)
        open_count = sum(rank.is_open for rank in ranks)
        context = {
            "search": search,
            "page_obj": page_obj,
            "results": search.load_results(list(page_obj)),
            "open_count": open_count,
            "other_count": len(ranks) - open_count,
            "breadcrumbs": self.get_breadcrumbs_to(request, "Essais cliniques"),
        }
        response = self.render(request, template="care/trials/trials.html", context_overrides=context)
        if request.GET:
            add_never_cache_headers(response)
        return response

    @path("essais/<int:pk>/", name="trial")
    def trial(self, request: HttpRequest, pk: int) -> HttpResponse:
        trial = get_object_or_404(get_public_trials(), pk=pk)
        context = {
            "trial": trial,
            "sites": rank_sites(trial.sites.all(), None),
            "breadcrumbs": self.get_breadcrumbs_to(request, trial.acronym or trial.numbers[0]),
        }
        return self.render(request, template="care/trials/trial.html", context_overrides=context)

    @path("<slug:slug>/", name="service")
    def service(self, request, slug):
        """Show one service. The page of a closed service announces the closure and suggests alternatives."""
        services = CareService.objects.validated().with_announced_changes()
        service = get_object_or_404(services.select_related("organisation"), slug=slug)
        professional = is_professional(request)
        others = get_similar_services(service) if service.is_closed else ()
        in_crisis = service.crisis_access and CrisisDirectory.open_now().filter(kind=service.kind).exists()
        context = {
            "service": service,
            "facts": [] if service.is_closed else get_service_details(service, professional=professional),
            "instead": _build_result_rows(
                rank_services(others, service.known_town)[:MAX_ALTERNATIVES], professional
            ),
            "crisis_access": service.crisis_access if in_crisis else "",
            "hidden_contacts": not professional and service.has_professional_details,
            "breadcrumbs": self.get_breadcrumbs_to(request, service.title),
        }
        return self.render(request, template="care/care_services/service.html", context_overrides=context)


def _build_result_rows(results, professional, in_crisis=()):
    """Build the template context of each search result.

    Args:
        in_crisis: The codes of the service kinds whose crisis directory is open.
    """
    prefetch_related_objects([result.service for result in results], "care_types")
    return [
        {
            "result": result,
            "chemotherapy": describe_home_chemotherapy(result.service, professional=professional),
            "crisis_access": result.service.crisis_access if result.service.kind in in_crisis else "",
            "waiting_time_label": result.service.kind_definition.fields.get("waiting_time") or "délai",
            "professional": professional,
        }
        for result in results
    ]
