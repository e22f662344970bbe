"""Back-office views of the security log (« Journal de sécurité »): list, filters, export and detail page."""

from ipaddress import ip_address

import django_filters
from django.contrib.auth import get_user_model
from django.db.models import Q
from django.db.models.base import ModelBase
from django.urls import Resolver404, resolve
from django.utils.functional import Promise
from django.utils.html import format_html
from django.utils.http import urlencode
from django.utils.text import capfirst
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import AdminDateInput

from cms.backoffice.display import FormattedColumn
from cms.backoffice.middleware import FREE_TEXT_PARAMS
from cms.backoffice.search import search_words
from cms.backoffice.views.inspection import RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.security.models import SecurityEvent

#: The French label of each key of `SecurityEvent.details`.
DETAIL_LABELS = {
    "role": "Rôle",
    "factor": "Moyen",
    "again": "Mot de passe redemandé",
    "sessions": "Sessions",
    "new_browser": "Nouveau navigateur",
    "closed_account": "Compte fermé",
    "superuser": "Superutilisateur",
    "active": "Compte ouvert",
    "file": "Fichier",
    "invitation": "Invitation n°",
    "person": "Fiche n°",
    "account": "Compte effacé n°",
}


def format_account(event: SecurityEvent) -> str:
    """Return the user's name and e-mail address. The name alone is not proof: staff can edit their own."""
    return f"{event.user.get_full_name()} {event.user.email}".strip() if event.user else ""


class SecurityEventFilterSet(WagtailFilterSet):
    kind = django_filters.ChoiceFilter(label="Événement", choices=SecurityEvent.Kind, empty_label="Tous")
    since = django_filters.DateFilter(
        label="Depuis le", field_name="created_at", lookup_expr="date__gte", widget=AdminDateInput
    )
    until = django_filters.DateFilter(
        label="Jusqu’au", field_name="created_at", lookup_expr="date__lte", widget=AdminDateInput
    )

    class Meta:
        model = SecurityEvent
        fields: list[str] = []


def get_export_source_label(event: SecurityEvent) -> str:
    """Return the name of the screen from which a file was exported, or its URL path if it has no name."""
    path = event.details.get("path", "")
    try:
        view = resolve(path).func
    except Resolver404:
        return path
    initkwargs = getattr(view, "view_initkwargs", {})
    view_class = getattr(view, "view_class", None)
    model = initkwargs.get("model") or getattr(view_class, "model", None)
    if isinstance(model, ModelBase):  # In some Wagtail views, `model` is a property.
        return capfirst(str(model._meta.verbose_name_plural))
    title = getattr(view_class, "page_title", "")
    return str(title) if title and isinstance(title, str | Promise) else path


def format_event_details(event: SecurityEvent) -> str:
    """Format the details of an event on one line."""
    parts = [get_export_source_label(event)] if "path" in event.details else []
    for name, value in event.details.items():
        if name in DETAIL_LABELS and value is not False:
            parts.append(DETAIL_LABELS[name] if value is True else f"{DETAIL_LABELS[name]} : {value}")
    return " · ".join(parts)


def link_to_exported_list(event: SecurityEvent) -> str:
    """Return a link to the exported list with the same filters, except the free-text ones."""
    if "filters" not in event.details:
        return ""
    filters = {
        name: values
        for name, values in event.details["filters"].items()
        if name not in ("export", *FREE_TEXT_PARAMS)
    }
    url = event.details["path"] + (f"?{urlencode(filters, doseq=True)}" if filters else "")
    return format_html('<a href="{}">{}</a>', url, get_export_source_label(event))


class SecurityEventInspectView(RecordInspectView):
    def get_sections(self):
        fields = [
            "created_at",
            "kind",
            "user",
            "actor",
            "ip",
            ("Données exportées", link_to_exported_list),
            ("Recherche", lambda event: "Oui" if event.details.get("filters", {}).get("q") else ""),
            (
                "Filtres supplémentaires non enregistrés",
                lambda event: event.details.get("filters_left_out", ""),
            ),
            "row_count",
            "person_count",
            ("Fichier", lambda event: event.details.get("file", "")),
            ("Précisions", lambda event: "" if "filters" in event.details else format_event_details(event)),
        ]
        return [self.build_fields_section("Événement", fields)]


class SecurityEventViewSet(RecordViewSet):
    model = SecurityEvent
    icon = "lock"
    add_enabled = edit_enabled = False
    inspect_view_class = SecurityEventInspectView
    filterset_class = SecurityEventFilterSet
    search_fields = ("last_name", "first_name", "email")
    search_order = None
    select_related = ("user", "actor")
    list_display = [
        "__str__",
        FormattedColumn(
            "created_at",
            label="Date",
            sort_key="created_at",
            accessor="created_at",
            formatter=lambda moment: french_date(moment, "j F Y à H:i"),
        ),
        Column("user", label="Compte", accessor=format_account),
        Column("ip", label="Adresse IP", accessor=lambda event: event.ip or "", classname="bo-wide"),
        Column(
            "person_count",
            label="Personnes",
            accessor=lambda event: event.person_count or "",
            classname="bo-wide",
        ),
        Column("told", label="Précisions", accessor=format_event_details, classname="bo-wide"),
    ]
    export = [
        ("Date", "created_at"),
        ("Événement", "get_kind_display"),
        ("Compte", "user"),
        ("Adresse de connexion", lambda event: event.user.email if event.user else ""),
        ("Fait par", "actor"),
        ("Adresse IP", "ip"),
        ("Lignes", "row_count"),
        ("Personnes", "person_count"),
        ("Précisions", format_event_details),
    ]

    def search(self, queryset, text):
        """Search by IP address, or by the name or e-mail address of an account."""
        try:
            return queryset.filter(ip=str(ip_address(text.strip())))
        except ValueError:
            accounts = search_words(get_user_model().objects.all(), self.search_fields, text)
            return queryset.filter(Q(user__in=accounts) | Q(actor__in=accounts))


security_event_viewset = SecurityEventViewSet()
