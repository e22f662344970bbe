"""The « Règles » viewset: the versions of each body's rules, and the text of each version."""

from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column

from association.governance.bodies.backoffice.rule_actions import RULE_SET_ACTION_VIEWS, CreateDraftView
from association.governance.bodies.backoffice.rule_sections import (
    ArticlesSection,
    RuleChangesSection,
)
from association.governance.bodies.rules.statutes import Statutes, VersionStatus
from association.governance.bodies.rules.wording import build_chapters, compare_statutes
from association.governance.bodies.services.proposed_bodies import PROPOSED_RULES_NOTE
from association.governance.bodies.services.statutes import get_previous_rule_set, load_statutes
from association.governance.models import RuleSet
from association.governance.status_tones import (
    get_version_tone,
)
from association.membership.models import College
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link_to_record, status_tag
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection, build_action_button
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date


def format_version_status(rule_set: RuleSet) -> str:
    return VersionStatus(rule_set.status).label


def format_effective_period(rule_set: RuleSet) -> str:
    """Format when a version applies: « depuis le 3 janvier 2022 », « du 3 janvier 2022 au 1er mars 2026 »."""
    if not rule_set.adopted:
        return ""
    start = french_date(rule_set.effective_on)
    if rule_set.until:
        return f"du {start} au {french_date(rule_set.until)}"
    return f"{'à partir du' if rule_set.status == VersionStatus.COMING else 'depuis le'} {start}"


class RuleSetInspectView(RecordInspectView):
    def get_summary(self):
        return " · ".join(
            part
            for part in (format_version_status(self.object), format_effective_period(self.object))
            if part
        )

    def get_notices(self):
        rule_set = self.object
        notices = []
        if not rule_set.adopted:
            notices.append(
                Notice(
                    "Cette version ne s’appliquera qu’après son adoption : fixez alors sa date d’effet.",
                    "info",
                )
            )
        elif rule_set.adopted_by == PROPOSED_RULES_NOTE and rule_set.status == VersionStatus.IN_FORCE:
            advice = "préparez la version suivante avec les vôtres." if rule_set.is_used else "modifiez-les."
            notices.append(
                Notice(
                    "Ces règles ont été proposées à la création du site. Comparez-les à vos statuts, puis "
                    f"{advice}"
                )
            )
        return notices

    @cached_property
    def colleges(self) -> list[College]:
        return list(College.objects.all())

    @cached_property
    def statutes(self) -> Statutes:
        return load_statutes(self.object, colleges=self.colleges)

    def get_action_buttons(self):
        """Offer the next version. It is the next step only for proposed rules that a meeting has used."""
        rule_set = self.object
        buttons = super().get_action_buttons()
        if self.user_has_permission("add") and not rule_set.has_draft:
            url = reverse("ruleset:add", query={"body": rule_set.body_id})
            is_next_step = rule_set.is_used and rule_set.adopted_by == PROPOSED_RULES_NOTE
            button = build_action_button(CreateDraftView, url, is_next_step)
            buttons.append(button | {"label": "Préparer la version suivante", "icon": "plus"})
        return buttons

    def get_sections(self):
        articles = ArticlesSection("Règles", build_chapters(self.statutes))
        before = get_previous_rule_set(self.object)
        changed = []
        if before:
            heading = f"Modifications par rapport à la version {before.version}"
            changed = [RuleChangesSection(heading, self.get_changes_since(before))]
        if not self.object.adopted:
            return [*changed, articles]
        about = self.build_fields_section(
            "Cette version", ["body", "adopted_by", ("Période d’application", format_effective_period)]
        )
        return [articles, about, *changed, self.build_versions_section()]

    def get_changes_since(self, before: RuleSet) -> list:
        return compare_statutes(load_statutes(before, colleges=self.colleges), self.statutes)

    def build_versions_section(self) -> TableSection:
        rows = self.object.body.rule_sets.select_related("body").with_version_status().order_by("-version")
        return TableSection(
            "Toutes les versions de cette instance",
            ["Version", "Statut", "Période d’application", "Adoptée par"],
            [
                [
                    link_to_record(row, f"Version {row.version}"),
                    status_tag(format_version_status(row), get_version_tone(row)),
                    format_effective_period(row),
                    row.adopted_by,
                ]
                for row in rows
            ],
        )


class RuleSetViewSet(RecordViewSet):
    """The viewset of rule sets. A version is drafted, edited and adopted through actions."""

    model = RuleSet
    icon = "doc-full"
    edit_enabled = False
    add_label = "Préparer une version"
    add_view_class = CreateDraftView
    inspect_view_class = RuleSetInspectView
    inspect_template_name = "association/governance/bodies/backoffice/rule_set.html"
    search_fields = ("body__name", "body__short_name", "adopted_by")
    ordering = ("body__order", "body__name", "-version")
    transitions = RULE_SET_ACTION_VIEWS
    form_fields = []
    list_display = [
        "__str__",
        StatusColumn("status", label="Statut", accessor=format_version_status, tone=get_version_tone),
        AbsoluteDateColumn("effective_on", label="En vigueur le", sort_key="effective_on"),
        Column("adopted_by", label="Adoptée par", classname="bo-wide"),
    ]
    export = [
        ("Instance", "body.name"),
        ("Version", "version"),
        ("Statut", format_version_status),
        ("En vigueur le", "effective_on"),
        ("Remplacée le", "until"),
        ("Adoptée par", "adopted_by"),
    ]

    def get_queryset(self, request):
        return RuleSet.objects.select_related("body").with_version_status()


rule_sets = RuleSetViewSet("ruleset")
