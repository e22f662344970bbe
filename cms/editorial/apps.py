from django.apps import AppConfig


class EditorialConfig(AppConfig):
    name = "cms.editorial"
    label = "editorial"
    verbose_name = "Rédaction"

    def ready(self):
        from cms.editorial import approvals, banner, notified_editors
        from cms.pages import banners

        approvals.connect()
        notified_editors.write_to_editors_only()
        banners.register(banner.current_banner, order=banner.ORDER)
