"""The spreadsheet import of memberships. Each row is compared with the membership's recorded history."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from copy import deepcopy
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.membership.imports.colleges import (
    create_colleges,
    delete_unused_colleges,
    get_new_college_cell,
)
from association.membership.imports.membership_columns import MembershipResource
from association.membership.imports.recorded_memberships import MembershipIndex, RecordedMembership
from association.membership.models import College, Membership, MembershipRules
from association.membership.rules.founding_texts import filter_required_labels
from association.membership.rules.import_rows import (
    EventData,
    MembershipAdditions,
    MembershipRowData,
    compute_additions,
    sort_in_lifecycle_order,
)
from association.membership.rules.lifecycle import EventKind, get_effective_date
from association.membership.services.membership_import import (
    CHILD_MODELS,
    MembershipPlan,
    MembershipToUndo,
    find_undo_blockers,
    remove_additions,
    write_memberships,
)
from association.organisations.imports.organisation_matching import OrganisationMatcher
from cms.core.french import format_count, format_list
from cms.imports.audit_entries import CREATE, RESTORE
from cms.imports.formats import LineReader, LineResult, WrittenRows
from cms.imports.models import ImportEffect, ImportRow
from cms.imports.records import RecordFormat, State

if TYPE_CHECKING:
    from association.organisations.models import Organisation

MISSING_LABEL = "Pour être membre, il manquera"


class MembershipsFormat(RecordFormat):
    """The part of the members' workbook (workbook.py) that adds to the history of a membership."""

    name = "membership_history"
    model = Membership
    resource_class = MembershipResource
    prefetched_relations = ("organisation",)
    child_models = tuple(CHILD_MODELS.values())
    record_noun = "l’adhésion"

    def can_import(self, user):
        return super().can_import(user) and user.has_perms(
            ["membership.decide_membership", "membership.sign_membership"]
        )

    def get_reader(self, headings):
        return MembershipReader(MembershipResource(), headings)

    def describe_rows(self, rows):
        required = MembershipRules.current().required_texts
        return [self._describe_row(row, required) for row in rows]

    def _describe_row(self, row: ImportRow, required: Collection[str]) -> list[tuple[str, str, str]]:
        if not row.values:
            return []
        plan = MembershipPlan(**row.values)
        changes = [
            (
                EventKind(event["kind"]).label,
                "",
                _format_dated_details(event["on"], event["decision"], event["reason"]),
            )
            for event in plan.events
        ]
        if plan.period:
            since = f"{plan.period['name']}, depuis le {_format_iso_date(plan.period['start_on'])}"
            changes.append(("Collège", plan.period["before"], since))
        if missing := filter_required_labels(plan.missing, required):
            changes.append((MISSING_LABEL, "", format_list(missing)))
        return changes

    def describe_conflict(self, values, earlier, line):
        """Report two rows for the same membership, or overlapping memberships of one organisation."""
        plan = MembershipPlan(**values)
        earlier_plan = MembershipPlan(**earlier)
        if plan.membership and plan.membership == earlier_plan.membership:
            return f"Même adhésion qu’à la ligne {line}"
        if plan.membership or earlier_plan.membership or not plan.overlaps(earlier_plan):
            return ""
        return f"À la ligne {line}, cette organisation a déjà une adhésion à ce moment-là"

    def get_preview_warnings(self, rows):
        """Warn about how many organisations will not become active members, and what they lack."""
        required = MembershipRules.current().required_texts
        missing_by_row = rows.values_list("values__missing", flat=True)
        counts = Counter(tuple(filter_required_labels(missing or (), required)) for missing in missing_by_row)
        del counts[()]
        if not counts:
            return []
        rules_url = reverse("wagtailsettings:edit", args=["membership", "membershiprules"])
        warnings = []
        for missing, count in counts.most_common():
            subject = format_count(count, "organisation")
            outcome = "ne seront pas membres" if count > 1 else "ne sera pas membre"
            warnings.append(f"{subject} {outcome}, parce qu’il manque {format_list(missing)}.")
        hint = 'Choisissez les textes à signer dans les <a href="{}">règles d’adhésion</a>.'
        return [*warnings, format_html(hint, rules_url)]

    def write(self, rows, audit_builder):
        plans = [MembershipPlan(**deepcopy(row.values)) for row in rows]
        names = [get_new_college_cell(plan.period) for plan in plans]
        colleges = create_colleges(filter(None, names), user=audit_builder.user)
        for plan, name in zip(plans, names, strict=True):
            if name:
                plan.period["college"] = colleges[name].pk
        written = write_memberships(plans, user=audit_builder.user)
        effects = []
        entries = [audit_builder.build_entry(college, CREATE) for college in dict.fromkeys(colleges.values())]
        for row, name, result in zip(rows, names, written, strict=True):
            effects.append(
                ImportEffect(
                    row_id=row.pk,
                    object_id=result.membership.pk,
                    before=result.snapshot,
                    undo_data=result.created | {"new_college": colleges[name].pk if name else None},
                    written_at=result.membership.updated_at,
                )
            )
            entries += [
                audit_builder.build_entry(result.membership, action, line=row.line, changes=changes)
                for action, changes in result.audit_entries
            ]
        return WrittenRows(effects, entries)

    def get_related_changes(self, effects):
        return find_undo_blockers({effect.object_id: effect.undo_data for effect in effects})

    def restore(self, effects, audit_builder):
        results = remove_additions(
            [MembershipToUndo(effect.object_id, effect.undo_data, effect.before) for effect in effects],
            user=audit_builder.user,
        )
        lines = {effect.object_id: effect.row.line for effect in effects}
        colleges = delete_unused_colleges(
            {effect.undo_data.get("new_college") for effect in effects} - {None}
        )
        return [audit_builder.build_entry(college, RESTORE, deleted=True) for college in colleges] + [
            audit_builder.build_entry(
                result.membership,
                RESTORE,
                line=lines[result.membership.pk],
                deleted=result.is_deleted,
            )
            for result in results
        ]

    def export_rows(self):
        data = MembershipResource().export(MembershipIndex.get_export_rows())
        return data.headers, list(data)


class MembershipReader(LineReader):
    def __init__(self, resource, headings):
        super().__init__(resource, headings)
        self.colleges = {college.pk: college for college in College.objects.all()}
        self.required = MembershipRules.current().required_texts
        self.today = timezone.localdate()

    def compare(self, line_results, cells_list):
        matcher = OrganisationMatcher(cells_list, self.columns)
        organisations = [matcher.find(*line) for line in zip(cells_list, line_results, strict=True)]
        recorded = MembershipIndex([organisation for organisation in organisations if organisation])
        for line in zip(line_results, cells_list, organisations, strict=True):
            self._read(*line, recorded)

    def _read(
        self,
        line_result: LineResult,
        cells: dict,
        organisation: Organisation | None,
        recorded: MembershipIndex,
    ) -> None:
        line_result.title = str(organisation or cells.get("organisation") or "")[:250]
        if organisation:
            existing = recorded.find_membership(organisation, cells.get("applied_on"), line_result)
        else:
            existing = RecordedMembership()
        if existing.history.is_new:
            self._check_new_membership(cells, line_result)
            existing.signatures_waived = bool(cells.get("admitted_on"))
        claim = self._parse_history(cells, line_result)
        if organisation is None:
            return
        line_result.keys = [f"membership:{organisation.pk}"]
        if line_result.is_rejected:
            return
        required = () if existing.signatures_waived else self.required
        to_add = compute_additions(existing.history, claim, self.today, required)
        for reason in to_add.errors:
            line_result.add_error(reason)
        if existing.history.is_new:
            recorded.check_application(organisation, cells.get("applied_on"), line_result)
        college = self.colleges.get(to_add.period.college) if to_add.period else None
        if college and not college.in_use:
            line_result.add_error("Ce collège n’est plus en vigueur.", "Collège")
        if line_result.is_rejected:
            return
        line_result.object_id = existing.membership_id
        if existing.history.is_new:
            line_result.state = State.NEW
        else:
            line_result.state = State.CHANGED if to_add else State.UNCHANGED
        line_result.values = vars(self._build_plan(organisation, existing, to_add, cells))

    def _check_new_membership(self, cells: dict, line_result: LineResult) -> None:
        """Require a college and a date. The application date defaults to the admission date."""
        cells["applied_on"] = cells.get("applied_on") or cells.get("admitted_on")
        if not cells["applied_on"] and not line_result.has_error_in(("Candidature le",)):
            line_result.add_error("Indiquez la date d’admission, ou de candidature.", "Admission le")
        if not cells.get("college"):
            line_result.add_error("Indiquez le collège.", "Collège")

    def _parse_history(self, cells: dict, line_result: LineResult) -> MembershipRowData:
        events = []
        for kind, day, decision, reason in (
            (EventKind.APPLICATION, "applied_on", "", ""),
            (EventKind.ADMISSION, "admitted_on", "admission_decision", ""),
            (cells.get("ending"), "ended_on", "ending_decision", "ending_reason"),
        ):
            if kind and cells.get(day):
                on = get_effective_date(kind, cells[day])
                events.append(EventData(kind, on, cells.get(decision) or "", cells.get(reason) or ""))
        if bool(cells.get("ending")) != bool(cells.get("ended_on")):
            line_result.add_error(
                "Indiquez à la fois la nature et la date de la fin d’adhésion.", "Fin : nature"
            )
        return MembershipRowData(
            sort_in_lifecycle_order(events), cells.get("college"), cells.get("college_since")
        )

    def _build_plan(
        self,
        organisation: Organisation,
        existing: RecordedMembership,
        to_add: MembershipAdditions,
        cells: dict,
    ) -> MembershipPlan:
        events = [vars(event) | {"on": event.on.isoformat()} for event in to_add.events]
        period = None
        if to_add.period:
            previous = existing.history.period
            period = {
                "college": to_add.period.college,
                "name": str(self.colleges.get(to_add.period.college, to_add.period.college)),
                "start_on": to_add.period.start_on.isoformat(),
                "decision": cells.get("college_decision") or "",
                "before": str(self.colleges[previous.college]) if previous else "",
            }
        return MembershipPlan(
            organisation=organisation.pk,
            membership=existing.membership_id,
            events=events,
            period=period,
            missing=[] if existing.signatures_waived else to_add.missing,
            signatures_waived=existing.signatures_waived,
        )


def _format_dated_details(day: str, *details: str) -> str:
    return " – ".join([_format_iso_date(day), *filter(None, details)])


def _format_iso_date(day: str) -> str:
    year, month, day_of_month = day.split("-")
    return f"{day_of_month}/{month}/{year}"
