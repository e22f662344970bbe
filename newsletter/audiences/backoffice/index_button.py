"""A back-office index view with an extra header button."""

from django.urls import reverse
from wagtail.admin.widgets.button import HeaderButton

from cms.backoffice.views.listing import RecordIndexView


class IndexViewWithButton(RecordIndexView):
    """Index view with an extra header button.

    Attributes:
        button_url_name: The name, within the viewset, of the URL that the button opens.
        button_permission: The permission required to see the button.
    """

    button_url_name = label = icon = button_permission = None

    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        if self.user_has_permission(self.button_permission):
            url = reverse(self.viewset.get_url_name(self.button_url_name))
            buttons.append(HeaderButton(self.label, url=url, icon_name=self.icon))
        return buttons
