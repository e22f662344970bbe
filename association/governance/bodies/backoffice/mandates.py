"""The « Mandats » viewset."""

from wagtail.admin.ui.tables import Column

from association.correspondence.entry_points import TermListWriteView
from association.governance.bodies.backoffice.mandate_actions import MANDATE_ACTION_VIEWS
from association.governance.bodies.backoffice.seats import MandateFilterSet
from association.governance.mail_audiences import MANDATE_HOLDERS
from association.governance.models import Mandate
from cms.backoffice.display import AbsoluteDateColumn, mailto
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date


def format_email_link(mandate: Mandate) -> str:
    return mailto(mandate.person.preferred_email)


class MandateInspectView(RecordInspectView):
    def get_summary(self):
        row = self.object
        return f"À partir du {french_date(row.start_on)}, {row.end_display}"

    def get_notices(self):
        row = self.object
        if row.start_on > today():
            return [Notice(f"Ce mandat commence le {french_date(row.start_on)}.", tone="info")]
        if not row.is_active():
            return [Notice(f"Ce mandat est terminé depuis le {french_date(row.end_on)}.", tone="info")]
        if not row.is_affiliated:
            return [Notice(f"{row.person} n’a plus de lien avec {row.represented}.")]
        if not row.is_still_member:
            return [Notice(f"{row.represented} n’est plus membre du collège de ce siège.")]
        return []

    def get_sections(self):
        fields = ["seat", ("Collège", lambda row: row.seat.college), "kind"]
        fields += [("Organisation", lambda row: row.represented), "start_on"]
        fields += [("Jusqu’au", "last_day_display"), "end_reason", "origin", "decision"]
        return [
            self.build_fields_section("Mandat", fields),
            self.build_fields_section("Personne", ["person", ("Adresse e-mail", format_email_link)]),
        ]


class WriteToMandatesView(TermListWriteView):
    audience = MANDATE_HOLDERS


class MandateViewSet(RecordViewSet):
    """The viewset of mandates, without add or edit forms.

    A mandate is created from its seat, then replaced, ended or corrected through actions.
    """

    model = Mandate
    icon = "group"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = MandateInspectView
    write_view_class = WriteToMandatesView
    filterset_class = MandateFilterSet
    search_fields = (
        "person__search_text",
        "organisation__search_text",
        "board_mandate__organisation__search_text",
        "seat__label",
    )
    ordering = ("seat__body__order", "person__search_text", "-start_on", "pk")
    transitions = MANDATE_ACTION_VIEWS
    form_fields = []
    list_display = [
        "person",
        Column("represented", label="Organisation", classname="bo-wide"),
        Column("seat", label="Siège", sort_key="seat__order"),
        Column("get_kind_display", label="Qualité", sort_key="kind"),
        AbsoluteDateColumn("start_on", label="À partir du", sort_key="start_on", classname="bo-wide"),
        Column("last_day_display", label="Jusqu’au", sort_key="end_on"),
    ]
    export = [
        ("Instance", "seat.body.name"),
        ("Siège", "seat.label"),
        ("Collège", "seat.college"),
        ("Fonction", "seat.get_office_display"),
        ("Qualité", "get_kind_display"),
        ("Référence de la personne", "person.reference"),
        ("Civilité", "person.get_title_display"),
        ("Nom", "person.last_name"),
        ("Prénom", "person.first_name"),
        ("Adresse e-mail", "person.preferred_email"),
        ("Organisation", "represented"),
        ("À partir du", "start_on"),
        ("Jusqu’au", "last_day"),
        ("Année du renouvellement", "renewal_year"),
        ("Motif de fin", "get_end_reason_display"),
        ("Origine", "get_origin_display"),
        ("Décision", "decision"),
    ]

    def get_queryset(self, request):
        """Return the mandates, annotated with their validity on the requested day (today by default)."""
        on = get_as_of_date(request)
        rows = Mandate.objects.select_related("seat__body", "seat__college", "person").with_represented(on)
        return rows.prefetch_related("person__emails").with_organisation_link(on).with_membership(on)


mandates = MandateViewSet()
