"""The « Compétences » page, listing people who opted in by specialty (circular DHOS/CNAMTS/INCA/2007/357)."""

from django.db.models import QuerySet
from django.views.generic import TemplateView

from association.people.models import PublicProfile, Specialty
from association.people.services.public_profiles import get_published_profiles
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests


def get_expert_profiles() -> QuerySet[PublicProfile]:
    """Return the public profiles whose owners have specialties and chose to show them."""
    return get_published_profiles().filter(show_specialties=True).exclude(person__specialties=None)


def get_listed_specialties() -> QuerySet[Specialty]:
    return Specialty.objects.filter(pk__in=get_expert_profiles().values("person__specialties"))


def get_experts(specialty: Specialty | None) -> QuerySet[PublicProfile]:
    """Return the profiles that show a specialty, by name. Without a specialty, there are none."""
    if specialty is None:
        return PublicProfile.objects.none()
    profiles = get_expert_profiles().filter(person__specialties=specialty)
    return profiles.select_related("person").order_by("person__search_text")


class ExpertsView(TemplateView):
    """The public profiles for one specialty, such as ?specialite=SM36. It never lists everybody at once."""

    template_name = "association/people/experts.html"

    def get(self, request):
        if is_rate_limited(request, "public_profile", key=get_ip_key(request)):
            return too_many_requests(request)
        specialties = get_listed_specialties()
        chosen = next(
            (specialty for specialty in specialties if specialty.code == request.GET.get("specialite")), None
        )
        response = self.render_to_response(
            {"specialties": specialties, "chosen": chosen, "profiles": get_experts(chosen)}
        )
        return forbid_caching_and_indexing(response)
