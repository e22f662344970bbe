"""Back-office views for the sending rate limits (« Cadences »), global and per mailbox provider."""

from wagtail.admin.panels import FieldPanel
from wagtail.admin.ui.tables import Column

from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from newsletter.sending.models import RateLimit


def format_rate_limit(rate_limit: RateLimit) -> str:
    return f"{rate_limit.per_minute} par minute" if rate_limit.per_minute else "Sans limite"


def format_pause(rate_limit: RateLimit) -> str:
    return f"Jusqu’au {french_date(rate_limit.paused_until, 'j F à H:i')}" if rate_limit.is_paused else ""


class RateLimitViewSet(RecordViewSet):
    model = RateLimit
    icon = "time"
    add_label = "Ajouter une limite"
    delete_enabled = True
    panels = [FieldPanel("domains"), FieldPanel("per_minute"), FieldPanel("paused_until")]
    search_fields = ("domains",)
    ordering = ("domains",)
    list_display = [
        "__str__",
        Column("per_minute", label="Vitesse", accessor=format_rate_limit, sort_key="per_minute"),
        Column("paused_until", label="En pause", accessor=format_pause, sort_key="paused_until"),
    ]
    sections = (
        (
            "Vitesse d’envoi",
            [("Fournisseur", str), ("Vitesse", format_rate_limit), ("En pause", format_pause), "last_reply"],
        ),
    )
    export = [("Fournisseur", str), ("E-mails par minute", "per_minute"), ("En pause", format_pause)]


rate_limit_viewset = RateLimitViewSet()
