"""Back-office views for duplicates: the review queue, the comparison, past merges and undo."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from django import forms
from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.generic import FormView, TemplateView, View
from wagtail.admin import messages
from wagtail.admin.forms.models import formfield_for_dbfield
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.merging import registry
from association.merging.models import Merge, PossibleDuplicate
from association.merging.services import possible_duplicates
from association.merging.services.columns import deserialize_values
from association.merging.services.holdings import list_held_rows
from association.merging.services.lookups import (
    get_possible_duplicates,
    order_by_completeness,
    resolve_merged_pk,
)
from association.merging.services.merging import get_record_pair, merge
from association.merging.services.plan import plan_merge
from association.merging.services.undoing import UndoBlockedError, preview_undo, undo
from cms.backoffice import dashboard
from cms.backoffice.display import detail_url_names
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.refusals import perform_and_report

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


# The dashboard panels.

MAX_PANEL_PAIRS = 5


def make_duplicates_panel(
    kind: registry.MergeableModel,
) -> Callable[[AbstractUser], dashboard.DashboardPanel]:
    """Return the function that builds the dashboard panel for one mergeable model."""

    def build_panel(user):
        waiting = get_possible_duplicates(kind)
        first = list(waiting[:MAX_PANEL_PAIRS])
        keys = {key for row in first for key in (row.first_id, row.second_id)}
        names = kind.summary(keys) if keys else {}
        return dashboard.DashboardPanel(
            f"Doublons possibles : {kind.labels.plural}",
            waiting.count(),
            reverse("merging", query={"genre": kind.labels.slug}),
            [
                (
                    f"{names[row.first_id].name} et {names[row.second_id].name}",
                    reverse("merging_compare", args=[kind.labels.slug, row.first_id, row.second_id]),
                )
                for row in first
            ],
        )

    return build_panel


def register_dashboard_panels() -> None:
    """Register a dashboard panel for each mergeable model. Call it after they are all registered."""
    for kind in registry.get_mergeables():
        register = dashboard.register(permission=kind.permission, priority=dashboard.Priority.LOW)
        register(make_duplicates_panel(kind))


# « Doublons »: the pairs to review, the dismissed pairs, and the actions on a pair.

State = PossibleDuplicate.State
PER_PAGE = 20


class MergePermissionMixin:
    """A view mixin that limits access to the models that the user may merge, listed in self.kinds."""

    def setup(self, request, *args, **kwargs):
        super().setup(request, *args, **kwargs)
        self.kinds = registry.get_allowed_mergeables(request.user)

    def dispatch(self, request, *args, **kwargs):
        if not self.kinds:
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def get_kind_by_slug(self, slug: str) -> registry.MergeableModel:
        """Return the MergeableModel for a URL slug. Raise Http404 if unknown, or PermissionDenied."""
        kind = registry.get_mergeable_by_slug(slug)
        if kind is None:
            raise Http404
        if kind not in self.kinds:
            raise PermissionDenied
        return kind

    def get_kind_for_row(self, row: PossibleDuplicate | Merge) -> registry.MergeableModel:
        """Return the MergeableModel of a pair or a merge. Raise PermissionDenied if not allowed."""
        row_kind = next((kind for kind in self.kinds if kind.model is row.content_type.model_class()), None)
        if row_kind is None:
            raise PermissionDenied
        return row_kind


class BaseMergingView(MergePermissionMixin, WagtailAdminTemplateMixin, TemplateView):
    header_icon = "copy"
    page_title = "Doublons"

    def get_breadcrumbs_items(self):
        return [
            *self.breadcrumbs_items,
            {"url": reverse("merging"), "label": "Doublons"},
            *self.get_extra_breadcrumbs(),
        ]

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return []


class QueueView(BaseMergingView):
    template_name = "association/merging/backoffice/queue.html"

    def get_context_data(self, **kwargs):
        slug = self.request.GET.get("genre")
        tabs = [(mergeable, get_possible_duplicates(mergeable).count()) for mergeable in self.kinds]
        if slug:
            kind = self.get_kind_by_slug(slug)
        else:
            kind = next((mergeable for mergeable, waiting in tabs if waiting), self.kinds[0])
        dismissed = self.request.GET.get("etat") == "ecartes"
        state = State.DISMISSED if dismissed else State.WAITING
        rows = Paginator(get_possible_duplicates(kind, state), PER_PAGE).get_page(self.request.GET.get("p"))
        return super().get_context_data(**kwargs) | {
            "kind": kind,
            "tabs": tabs,
            "dismissed": dismissed,
            "page": rows,
            "pairs": build_pair_rows(kind, rows),
        }


def build_pair_rows(kind: registry.MergeableModel, duplicate_rows: Iterable[PossibleDuplicate]) -> list[dict]:
    """Return the template data for each possible duplicate, in a constant number of queries."""
    duplicate_rows = list(duplicate_rows)
    keys = {key for row in duplicate_rows for key in (row.first_id, row.second_id)}
    records = kind.model._base_manager.in_bulk(keys)
    summaries = kind.summary(keys)
    pair_rows = []
    for row in duplicate_rows:
        survivor, absorbed = order_by_completeness(kind, records[row.first_id], records[row.second_id])
        pair_rows.append(
            {
                "duplicate": row,
                "reasons": [kind.reasons[code] for code in row.reasons if code in kind.reasons],
                "first": summaries[survivor.pk],
                "second": summaries[absorbed.pk],
                "compare": reverse("merging_compare", args=[kind.labels.slug, survivor.pk, absorbed.pk]),
            }
        )
    return pair_rows


class BaseDuplicateDecisionView(MergePermissionMixin, View):
    """Base view for a decision on a pair. It asks for no confirmation, because it is easy to reverse."""

    http_method_names = ["post"]
    decide: Callable[..., PossibleDuplicate]
    success_message = ""

    def post(self, request, pk):
        duplicate = get_object_or_404(PossibleDuplicate.objects.select_related("content_type"), pk=pk)
        kind = self.get_kind_for_row(duplicate)
        perform_and_report(
            request, lambda: type(self).decide(duplicate=duplicate, user=request.user), self.success_message
        )
        return redirect(reverse("merging", query={"genre": kind.labels.slug}))


class DismissView(BaseDuplicateDecisionView):
    decide = staticmethod(possible_duplicates.dismiss)
    success_message = (
        "Ces deux fiches ne seront plus proposées comme doublons. Vous les retrouverez dans « Ignorés »."
    )


class ReconsiderView(BaseDuplicateDecisionView):
    decide = staticmethod(possible_duplicates.reconsider)
    success_message = "Ces deux fiches sont de nouveau à examiner."


# Comparing two records side by side, and merging them.

CHOICE_FIELD_PREFIX = "choix_"


class CompareView(BaseMergingView):
    """The merge view: GET previews the merge, and POST runs it unless the records changed meanwhile."""

    template_name = "association/merging/backoffice/compare.html"
    error_message = ""

    def dispatch(self, request, *args, **kwargs):
        if not self.kinds:
            return super().dispatch(request, *args, **kwargs)
        self.kind = self.get_kind_by_slug(kwargs["kind"])
        try:
            self.survivor, self.absorbed = get_record_pair(self.kind, kwargs["survivor"], kwargs["absorbed"])
        except BusinessRuleError as error:
            return self.redirect_to_merged_record(error)
        return super().dispatch(request, *args, **kwargs)

    def redirect_to_merged_record(self, error: BusinessRuleError) -> HttpResponse:
        """Redirect to the surviving record if one of the two was already merged, otherwise raise Http404."""
        keys = [self.kwargs["survivor"], self.kwargs["absorbed"]]
        resolved_ids = [resolve_merged_pk(self.kind.model, key) for key in keys]
        surviving_ids = [pk for pk in resolved_ids if pk]
        if not surviving_ids:
            raise Http404(str(error))
        messages.info(self.request, "Ces deux fiches ont déjà été fusionnées : voici la fiche conservée.")
        return redirect(get_record_detail_url(self.kind, surviving_ids[0]))

    def post(self, request, *args, **kwargs):
        answers = (
            (name, value) for name, value in request.POST.items() if name.startswith(CHOICE_FIELD_PREFIX)
        )
        chosen = {name.removeprefix(CHOICE_FIELD_PREFIX): value for name, value in answers}
        try:
            merge_row = merge(
                model=self.kind.model,
                survivor_id=self.survivor.pk,
                absorbed_id=self.absorbed.pk,
                user=request.user,
                chosen=chosen,
                expected_hash=request.POST.get("expected_hash") or "-",
            )
        except BusinessRuleError as error:
            if any(
                resolve_merged_pk(self.kind.model, record.pk) for record in (self.survivor, self.absorbed)
            ):
                return self.redirect_to_merged_record(error)
            self.error_message = str(error)
            return self.render_to_response(self.get_context_data(chosen=chosen))
        messages.success(
            request,
            "Les deux fiches ont été fusionnées.",
            buttons=[messages.button(reverse("merging_undo", args=[merge_row.pk]), "Annuler cette fusion")],
        )
        return redirect(get_record_detail_url(self.kind, self.survivor.pk))

    def get_context_data(self, chosen=None, **kwargs):
        plan = plan_merge(self.kind, self.survivor, self.absorbed, chosen)
        summaries = self.kind.summary([self.survivor.pk, self.absorbed.pk])
        others = [
            comparison
            for comparison in plan.compared
            if not comparison.is_conflict and (comparison.survivor_display or comparison.absorbed_display)
        ]
        return super().get_context_data(**kwargs) | {
            "kind": self.kind,
            "survivor": summaries[self.survivor.pk],
            "absorbed": summaries[self.absorbed.pk],
            "plan": plan,
            "others": others,
            "expected_hash": plan.hash,
            "held_rows": list_held_rows(plan, self.request.user),
            "error_message": self.error_message,
            "swapped": reverse(
                "merging_compare", args=[self.kind.labels.slug, self.absorbed.pk, self.survivor.pk]
            ),
        }

    def get_extra_breadcrumbs(self):
        index = reverse("merging", query={"genre": self.kind.labels.slug})
        name = self.kind.labels.plural.capitalize()
        return [{"url": index, "label": name}, {"url": "", "label": "Comparer"}]


class MergeWithView(BaseMergingView, FormView):
    """The « Fusionner avec un doublon » view, where the user picks the other record by hand."""

    template_name = "association/merging/backoffice/choose_other.html"

    def dispatch(self, request, *args, **kwargs):
        if not self.kinds:
            return super().dispatch(request, *args, **kwargs)
        self.kind = self.get_kind_by_slug(kwargs["kind"])
        self.record = self.kind.model._base_manager.filter(pk=kwargs["pk"]).first()
        if self.record is None:
            raise Http404
        return super().dispatch(request, *args, **kwargs)

    def get_form_class(self):
        foreign_key = next(
            relation.field for relation in self.kind.model._meta.related_objects if not relation.one_to_one
        )
        field = formfield_for_dbfield(foreign_key, required=True, label="Fiche en double", help_text="")
        field.queryset = self.kind.model._base_manager.all()
        return type("OtherForm", (forms.Form,), {"other": field})

    def form_valid(self, form):
        other = form.cleaned_data["other"]
        if other.pk == self.record.pk:
            form.add_error("other", "Choisissez une autre fiche que celle-ci.")
            return self.form_invalid(form)
        first, second = order_by_completeness(self.kind, self.record, other)
        return redirect(reverse("merging_compare", args=[self.kind.labels.slug, first.pk, second.pk]))

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        context["media"] = context["form"].media
        return context | {"record": self.record, "back_url": get_record_detail_url(self.kind, self.record.pk)}

    def get_extra_breadcrumbs(self):
        detail_item = {"url": get_record_detail_url(self.kind, self.record.pk), "label": "Fiche"}
        return [detail_item, {"url": "", "label": "Fusionner avec un doublon"}]


def get_record_detail_url(kind: registry.MergeableModel, pk: int) -> str:
    return reverse(detail_url_names[kind.model], args=[pk])


# « Historique des fusions »: the list of merges, and undoing one.


class MergesView(BaseMergingView):
    template_name = "association/merging/backoffice/merges.html"

    def get_context_data(self, **kwargs):
        kinds = {ContentType.objects.get_for_model(kind.model).pk: kind for kind in self.kinds}
        merges = Merge.objects.filter(content_type__in=kinds).select_related("merged_by", "undone_by")
        page = Paginator(merges.defer("journal"), PER_PAGE).get_page(self.request.GET.get("p"))
        names = {}
        for content_type_id, kind in kinds.items():
            keys = {row.survivor_id for row in page if row.content_type_id == content_type_id}
            names[content_type_id] = kind.summary(keys) if keys else {}
        merge_rows = [
            (row, kinds[row.content_type_id], names[row.content_type_id].get(row.survivor_id)) for row in page
        ]
        return super().get_context_data(**kwargs) | {"page": page, "merges": merge_rows}

    def get_extra_breadcrumbs(self):
        return [{"url": "", "label": "Historique des fusions"}]


class UndoView(BaseMergingView):
    """The undo view: GET previews the undo or lists what blocks it, and POST runs it."""

    template_name = "association/merging/backoffice/undo.html"

    def dispatch(self, request, *args, **kwargs):
        if self.kinds:
            self.merge = get_object_or_404(
                Merge.objects.select_related("content_type", "merged_by"), pk=kwargs["pk"]
            )
            self.kind = self.get_kind_for_row(self.merge)
        return super().dispatch(request, *args, **kwargs)

    def post(self, request, *args, **kwargs):
        try:
            restored = undo(merge=self.merge, user=request.user)
        except UndoBlockedError as error:
            messages.error(request, f"Cette fusion n’a pas été annulée. {error}")
            return self.render_to_response(self.get_context_data())
        messages.success(request, f"« {restored} » est de nouveau une fiche distincte.")
        return redirect(get_record_detail_url(self.kind, restored.pk))

    def get_context_data(self, **kwargs):
        undo_preview = preview_undo(self.merge)
        survivor = self.kind.summary([self.merge.survivor_id]).get(self.merge.survivor_id)
        return super().get_context_data(**kwargs) | {
            "merge": self.merge,
            "preview": undo_preview,
            "survivor": survivor,
            "undo_advice": "" if self.merge.undone_at else self.kind.undo_advice,
            "restored": self.get_restored_name(undo_preview.record),
            "day": french_date(self.merge.merged_at),
        }

    def get_restored_name(self, values: dict) -> str:
        """Return the display name of the record that the undo would restore."""
        return str(self.kind.model(**deserialize_values(self.kind.model, values))) if values else ""

    def get_extra_breadcrumbs(self):
        done = {"url": reverse("merging_done"), "label": "Historique des fusions"}
        return [done, {"url": "", "label": "Annuler la fusion"}]
