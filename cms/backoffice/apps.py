from django.apps import AppConfig
from wagtail.users.apps import WagtailUsersAppConfig


class BackofficeConfig(AppConfig):
    name = "cms.backoffice"
    label = "backoffice"
    verbose_name = "Back-office"

    def ready(self):
        from django.forms import CharField, DateTimeField
        from wagtail.admin import auth
        from wagtail.admin.views.account import AvatarSettingsPanel
        from wagtail.admin.views.bulk_action import BulkAction
        from wagtail.admin.views.mixins import SpreadsheetExportMixin
        from wagtail.admin.widgets.chooser import BaseChooser
        from wagtail.contrib.redirects.base_formats import DEFAULT_FORMATS
        from wagtail.contrib.redirects.forms import ImportForm

        from cms import discovery
        from cms.backoffice import bulk_actions, csp, days, exports, moved_files, typed_dates
        from cms.backoffice.imports import redirections
        from cms.backoffice.security import denials
        from cms.typed_texts import read_in_one_form

        discovery.import_all()
        SpreadsheetExportMixin.stream_csv = exports.stream_wagtail_csv
        SpreadsheetExportMixin.write_xlsx = exports.write_wagtail_xlsx
        csp.add_nonce_to_chooser(BaseChooser)
        redirections.read_by_our_reader(ImportForm, DEFAULT_FORMATS)
        denials.note_wagtail_denials(auth)
        bulk_actions.limit_to_filtered_list(BulkAction)
        read_in_one_form(CharField)
        days.refuse_unbelievable_moments(DateTimeField)
        moved_files.watch()
        # No address serves a portrait, and Wagtail would decode any file of any size to make one.
        AvatarSettingsPanel.is_active = lambda panel: False
        typed_dates.leave_typed_text_alone()


class StaffUsersConfig(WagtailUsersAppConfig):
    """Wagtail's own screens of users, for superusers alone (see roles.py)."""

    user_viewset = "association.people.accounts.backoffice.wagtail_users.UserViewSet"
    group_viewset = "association.people.accounts.backoffice.wagtail_users.GroupViewSet"
