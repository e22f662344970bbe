"""The context processor that gives templates the network settings, menu, footer and banner."""

from django.conf import settings
from django.http import HttpRequest
from django.utils.functional import SimpleLazyObject

from cms.core.shared_cache import cached
from cms.site.pages.layout.banners import get_banner
from cms.site.pages.layout.menu_and_footer import get_site_frame
from cms.site.pages.models import AlertBanner, NetworkSettings


def site_chrome(request: HttpRequest) -> dict[str, object]:
    """Return the site-wide context. Values are lazy, so templates that do not use them run no query."""
    network = SimpleLazyObject(lambda: cached("network", NetworkSettings.current))
    frame = SimpleLazyObject(lambda: get_site_frame(request, network))
    return {
        "network": network,
        "site_frame": frame,
        "alert_banner": SimpleLazyObject(
            lambda: get_banner(
                alert=AlertBanner.for_network(network), request=request, get_public_ids=frame.get_public_ids
            )
        ),
        "demo": settings.DEMO,
    }
