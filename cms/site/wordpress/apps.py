from django.apps import AppConfig


class WordPressConfig(AppConfig):
    name = "cms.site.wordpress"
    label = "wordpress"
    verbose_name = "Import WordPress"

    def ready(self):
        from cms.ops.backup import excluded_data
        from cms.site.wordpress.models import UPLOADS_FOLDER

        # The uploaded files may weigh gigabytes, and are deleted as soon as they are imported.
        excluded_data.exclude_folder("private", UPLOADS_FOLDER)
