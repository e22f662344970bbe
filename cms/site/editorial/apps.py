from django.apps import AppConfig


class EditorialConfig(AppConfig):
    name = "cms.site.editorial"
    label = "editorial"
    verbose_name = "Rédaction"

    def ready(self):
        from cms.site.editorial import approvals, banner
        from cms.site.pages.layout import banners

        approvals.connect_signals()
        banners.register(banner.get_crisis_banner, order=banner.CRISIS_BANNER_ORDER)
