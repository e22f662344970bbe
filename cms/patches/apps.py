from django.apps import AppConfig


class PatchesConfig(AppConfig):
    name = "cms.patches"

    def ready(self):
        from cms.patches import access, admin, swappable, text  # noqa: F401 (importing applies them)
