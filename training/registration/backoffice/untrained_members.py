"""The report on members with no recently trained staff (circular DHOS/CNAMTS/INCA/2007/357)."""

from datetime import date

from dateutil.relativedelta import relativedelta
from django.db.models import Max
from django.utils import timezone
from wagtail.permission_policies import ModelPermissionPolicy

from association.organisations.models import Organisation
from cms.backoffice import reports
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import CollapsedTableSection, TableSection
from cms.core.french import format_count, french_date
from training.catalogue.models import Course
from training.registration.models import Certificate, Registration

LOOKBACK_YEARS = 2
COLUMN_HEADINGS = ["Membre", "Commune", "Dernière personne formée"]


def get_untrained_members() -> list[tuple[Organisation, date | None]]:
    """Return the members with no certificate in the last LOOKBACK_YEARS, each with its latest one's date.

    Certificates of people at a member's sites count for the member. The date is None if there has never been
    one.
    """
    last_certified_on: dict[int | None, date] = {}
    certified = Certificate.objects.filter(
        revoked_at=None, registration__session__course__in=Course.objects.training()
    ).order_by()
    by_organisation = certified.values_list(
        "registration__organisation", "registration__organisation__parent"
    )
    for organisation_id, parent_id, issued_at in by_organisation.annotate(Max("issued_at")):
        issued_on = timezone.localdate(issued_at)
        for pk in (organisation_id, parent_id):
            last_certified_on[pk] = max(issued_on, last_certified_on.get(pk, issued_on))
    since = timezone.localdate() - relativedelta(years=LOOKBACK_YEARS)
    members = [
        (member, last_certified_on.get(member.pk))
        for member in Organisation.objects.members().order_by("search_text")
    ]
    return [(member, day) for member, day in members if day is None or day < since]


class UntrainedReport(reports.ReportView):
    model = Registration
    permission_policy = ModelPermissionPolicy(Registration)  # Managing events is not enough.
    page_title = "Membres sans personne formée"
    header_icon = "group"
    url_name = "training_untrained"
    template_name = "training/registration/backoffice/untrained.html"

    def get_export_table(self):
        return (
            self.page_title,
            COLUMN_HEADINGS,
            [[str(member), member.town, day] for member, day in get_untrained_members()],
        )

    def get_context_data(self, **kwargs):
        rows = [
            [link_to_record(member), member.town, french_date(day) if day else "Jamais"]
            for member, day in get_untrained_members()
        ]
        offer = [[link_to_record(course)] for course in Course.objects.training().online().order_by("title")]
        sections = [
            CollapsedTableSection("Formations à proposer", ["Au catalogue"], offer, "Aucune n’est en ligne."),
            TableSection(
                format_count(len(rows), "membre"),
                COLUMN_HEADINGS,
                rows,
                "Tous les membres ont au moins une personne formée.",
            ),
        ]
        return super().get_context_data(**kwargs) | {"sections": sections, "years": LOOKBACK_YEARS}


reports.register(UntrainedReport, "membres-sans-formation")
