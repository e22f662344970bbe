"""The list of the site's forms in the back office."""

from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.widgets.button import HeaderButton
from wagtail.contrib.forms.views import FormPagesListView

from cms.site.pages.sections.site_sections import get_home_page


class FormListView(FormPagesListView):
    """Wagtail's list of forms, with a button that adds one below the home page."""

    @cached_property
    def header_buttons(self) -> list[HeaderButton]:  # type: ignore[override]
        home = get_home_page()
        if home is None or not home.permissions_for_user(self.request.user).can_add_subpage():
            return []
        url = reverse("wagtailadmin_pages:add", args=["pages", "formpage", home.pk])
        return [HeaderButton("Créer un formulaire", url=url, icon_name="plus")]
