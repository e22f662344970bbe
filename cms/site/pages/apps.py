from django.apps import AppConfig
from django.db.models.signals import post_migrate, pre_save


class PagesConfig(AppConfig):
    name = "cms.site.pages"
    label = "pages"
    verbose_name = "Pages"

    def ready(self):
        from wagtail.signals import page_published, unpublished

        from cms.backoffice.trash.deletions import page_trashed
        from cms.ops.backup import excluded_data
        from cms.patches.access import page_copied
        from cms.site.pages import agenda, schedule_changes
        from cms.site.pages.editing import restoring as restoring  # The import connects its receiver.
        from cms.site.pages.editing.copying import copy_restrictions
        from cms.site.pages.files.services import index_files_after_migrate
        from cms.site.pages.images import renditions
        from cms.site.pages.layout import banners
        from cms.site.pages.layout import identity as identity  # The import registers the sender identity.
        from cms.site.pages.layout.menu_updates import follow_menu_box
        from cms.site.pages.root_page import name_root_page
        from cms.site.pages.sections.site_section_creation import publish_section_of
        from cms.site.pages.serving import scheduled_changes

        # Wagtail stores shared passwords in plain text, so backups leave them out. After a restore, the
        # protected pages and collections stay inaccessible until a new password is set.
        for table in ("wagtailcore_pageviewrestriction", "wagtailcore_collectionviewrestriction"):
            excluded_data.redact_columns(table, where="password <> ''", password="''")  # noqa: S106
        page_copied.connect(copy_restrictions)
        page_published.connect(publish_section_of)
        page_trashed.connect(schedule_changes.announce_deleted_schedules)
        post_migrate.connect(index_files_after_migrate, sender=self)
        post_migrate.connect(name_root_page, sender=self)
        pre_save.connect(follow_menu_box)
        pre_save.connect(schedule_changes.remember_schedule)
        unpublished.connect(schedule_changes.settle_schedule_after_unpublishing)
        renditions.connect_signals()
        scheduled_changes.register(banners.get_next_change)
        scheduled_changes.register(agenda.next_change)
