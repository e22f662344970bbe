from django.apps import AppConfig
from wagtail.users.apps import WagtailUsersAppConfig


class BackofficeConfig(AppConfig):
    name = "cms.backoffice"
    label = "backoffice"
    verbose_name = "Back-office"

    def ready(self):
        from django.db import models
        from django.db.backends.signals import connection_created
        from wagtail.admin.forms.models import register_form_field_override
        from wagtail.admin.widgets import AdminDateTimeInput

        from cms.backoffice import alphabetical_order, collection_logging, fields, notifications
        from cms.backoffice import checks as checks  # The import registers the system checks.
        from cms.core import discovery
        from cms.ops.backup import excluded_data

        # This comes first, because it applies only to the forms that are defined afterwards.
        register_form_field_override(
            models.DateTimeField, override={"form_class": fields.DateTimeField, "widget": AdminDateTimeInput}
        )
        # A browser set to English drops the comma typed in an `<input type="number">`: 1,50 becomes 150.
        register_form_field_override(models.DecimalField, override={"localize": True})
        connection_created.connect(alphabetical_order.add_fold_function)
        discovery.autodiscover()
        collection_logging.connect_signals()
        notifications.connect_notifiers()
        # A restored run would do again what it has done since the backup, such as sending invitations.
        excluded_data.exclude_table("backoffice_listactionrun")
        excluded_data.exclude_table("backoffice_listactionline")
        excluded_data.exclude_folder("private", "list-actions")


class StaffUsersConfig(WagtailUsersAppConfig):
    """Configuration of Wagtail's user and group screens, which only superusers can access (see roles.py)."""

    user_viewset = "association.people.accounts.backoffice.wagtail_users.UserViewSet"
    group_viewset = "association.people.accounts.backoffice.wagtail_users.GroupViewSet"
