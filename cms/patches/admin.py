"""Patches of the base classes that Wagtail's own lists, exports and choosers inherit from."""

from datetime import date

from django.utils.safestring import mark_safe
from wagtail.admin.views.generic.base import BaseListingView
from wagtail.admin.views.mixins import SpreadsheetExportMixin
from wagtail.admin.widgets.chooser import BaseChooser

from cms.backoffice.csp import nonce_attribute
from cms.backoffice.filters import get_filter_errors, redirect_to_list
from cms.documents import exports
from cms.patches import patch


@patch(BaseListingView, "filter_queryset")
def show_nothing_if_filter_fails(original, view, queryset):
    """Return no rows if a filter cannot be applied, and keep the reasons in `view.filter_errors`.

    Wagtail then drops every filter, so that an export or « Tout sélectionner » takes all the rows. Its lists
    of pages, files, reports and histories have no other class in common.
    """
    if not hasattr(view, "filter_errors"):
        view.filter_errors = get_filter_errors(view.filters)
    return queryset.none() if view.filter_errors else original(view, queryset)


@patch(SpreadsheetExportMixin, "as_spreadsheet")
def export_like_our_lists(original, view, queryset, file_format):
    """Write Wagtail's exports (reports, redirects, form submissions) like ours, and count their rows.

    Wagtail escapes no formula and separates cells with commas, whereas a French spreadsheet splits at
    semicolons. Its report views cannot be replaced by a setting.
    """
    if getattr(view, "filter_errors", None):
        return redirect_to_list(view.request)

    def get_cell(field, value):
        if isinstance(value, date) and file_format == view.FORMAT_XLSX:
            return value
        return view.preprocess_field_value(field, value, file_format)

    headings = [view.get_heading(queryset, field) for field in view.list_export]
    rows = ([get_cell(*item) for item in row.items()] for row in map(view.to_row_dict, queryset))
    return exports.spreadsheet_response(file_format, view.get_filename(), headings, rows)


@patch(BaseChooser, "render")
def add_nonce_to_chooser(original, *args, **kwargs):
    """Put the Content-Security-Policy nonce on the inline script that ends each chooser.

    Wagtail writes that script in Python, not in a template that we could override.
    """
    html = original(*args, **kwargs)
    before, tag, script = html.rpartition("<script>")
    # Wagtail marked this HTML as safe, and only its own tag is rewritten.
    return mark_safe(f"{before}<script{nonce_attribute()}>{script}") if tag else html  # noqa: S308
