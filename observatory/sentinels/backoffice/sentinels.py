"""Back-office views for appointing sentinels and listing the organisations that have none."""

from __future__ import annotations

import django_filters
from django import forms
from django.urls import reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation
from association.people.backoffice.choosers import person_chooser
from association.people.models import Person
from cms.backoffice.display import AbsoluteDateColumn, link, link_to_record
from cms.backoffice.filters import checkbox_filter
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection, Notice, RecordInspectView
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.primary_keys import parse_pk
from observatory.models import Sentinel
from observatory.sentinels import services
from observatory.sentinels.coverage import get_organisations_without_sentinel


class AppointSentinelForm(forms.Form):
    organisation = forms.ModelChoiceField(
        Organisation.objects.all(), label="Structure", widget=organisation_chooser.widget_class
    )
    person = forms.ModelChoiceField(
        Person.objects.all(), label="Personne", widget=person_chooser.widget_class
    )
    role = forms.ChoiceField(
        label="Rôle", choices=Sentinel.Role, initial=Sentinel.Role.CORRESPONDENT, widget=forms.RadioSelect
    )


class AppointSentinelView(ActionView):
    label = "Nommer une sentinelle"
    permission_required = "add"
    form_class = AppointSentinelForm
    consequences = [
        "La personne qui avait ce rôle dans la structure est remplacée et son lien est désactivé.",
        "La personne nommée est prévenue par e-mail. Sans adresse e-mail, elle figurera dans la liste des "
        "appels.",
    ]

    def get_initial(self):
        return {
            "organisation": Organisation.objects.filter(
                pk=parse_pk(self.request.GET.get("structure"))
            ).first()
        }

    def perform(self, data):
        return services.appoint_sentinel(user=self.request.user, **data)


class ReplaceSentinelView(TransitionView):
    slug = "relais"
    label = "Remplacer"
    icon = "user"
    permission_required = "add"
    form_class = AppointSentinelForm
    guard = staticmethod(services.check_can_replace)

    @classmethod
    def is_next_step(cls, sentinel):
        return bool(sentinel.successor_name)

    def get_initial(self):
        sentinel = self.object
        successor = Person.objects.with_email(sentinel.successor_email).first()
        return {"organisation": sentinel.organisation, "role": sentinel.role, "person": successor}

    def get_consequences(self):
        proposed = " ".join(filter(None, (self.object.successor_name, self.object.successor_email)))
        consequences = (
            [f"Remplaçant proposé : {proposed}. Choisissez sa fiche, ou créez-la."] if proposed else []
        )
        return [*consequences, *AppointSentinelView.consequences]

    def perform(self, data):
        return services.replace_sentinel(sentinel=self.object, user=self.request.user, **data)


class DeclineSuccessorView(TransitionView):
    slug = "ecarter"
    label = "Refuser ce remplaçant"
    icon = "cross"
    service = staticmethod(services.clear_successor)
    service_argument = "sentinel"
    consequences = ["Son nom et son adresse sont effacés. Personne n’est prévenu."]
    guard = staticmethod(services.check_has_successor)


class EndSentinelRoleView(TransitionView):
    slug = "terminer"
    label = "Mettre fin à ce rôle"
    icon = "cross"
    is_destructive = True
    service = staticmethod(services.end_sentinel_role)
    service_argument = "sentinel"
    consequences = [
        "Cette personne ne sera plus interrogée et son lien sera désactivé. Ses réponses sont conservées."
    ]
    guard = staticmethod(services.check_in_office)


class SentinelDetailView(RecordInspectView):
    def get_notices(self):
        if self.object.end_on is None and not self.object.person.preferred_email:
            return [Notice("Sans adresse e-mail, cette personne ne reçoit rien : il faudra l’appeler.")]
        return []


class SentinelFilters(WagtailFilterSet):
    serving = checkbox_filter("En fonction", "only_serving")
    handed = checkbox_filter("À remplacer", "only_handed")
    role = django_filters.ChoiceFilter(label="Rôle", choices=Sentinel.Role)

    def only_serving(self, rows, name, value):
        return rows.in_office()

    def only_handed(self, rows, name, value):
        return rows.exclude(successor_name="")


class SentinelIndexView(RecordIndexView):
    template_name = "observatory/sentinels/backoffice/sentinels.html"

    def get_vacancies_section(self) -> CollapsedTableSection:
        """List the organisations that have no sentinel, each with a link to appoint one."""
        add_url = reverse("sentinel:add")
        rows = [
            [
                link_to_record(organisation),
                organisation.town,
                organisation.phone,
                link("Nommer", f"{add_url}?structure={organisation.pk}"),
            ]
            for organisation in get_organisations_without_sentinel().order_by("department", "search_text")
        ]
        return CollapsedTableSection(
            f"Structures sans sentinelle ({len(rows)})",
            ["Structure", "Commune", "Téléphone", "Sentinelle"],
            rows,
        )


class SentinelViewSet(RecordViewSet):
    model = Sentinel
    icon = "user"
    add_label = AppointSentinelView.label
    index_view_class = SentinelIndexView
    add_view_class = AppointSentinelView
    inspect_view_class = SentinelDetailView
    edit_enabled = False
    filterset_class = SentinelFilters
    search_fields = ("person__search_text", "organisation__search_text")
    ordering = ("organisation__search_text", "-role", "-pk")
    transitions = (ReplaceSentinelView, DeclineSuccessorView, EndSentinelRoleView)
    list_display = [
        "organisation",
        Column("person", label="Personne"),
        Column("get_role_display", label="Rôle"),
        AbsoluteDateColumn("last_day", label="Jusqu’au"),
    ]
    export = [
        ("Structure", "organisation"),
        ("Personne", "person"),
        ("Rôle", "get_role_display"),
        ("Adresse e-mail", "person.preferred_email"),
        ("Depuis le", "start_on"),
        ("Jusqu’au", "last_day"),
    ]
    sections = [
        (
            "Sentinelle",
            [
                "organisation",
                "person",
                "role",
                "start_on",
                ("Jusqu’au", "last_day"),
                "successor_name",
                "successor_email",
            ],
        )
    ]

    def get_queryset(self, request):
        return Sentinel.objects.select_related("person", "organisation").prefetch_related("person__emails")


sentinel_viewset = SentinelViewSet()
