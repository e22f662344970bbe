"""The form of the menu and the footer."""

from typing import Any

from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.blocks import StreamValue
from wagtail.models import Site

from cms.site.pages.layout.navigation import build_default_menu, fetch_menu_pages


class MenuForm(WagtailAdminModelForm):
    """A form that starts from the menu that visitors see, even if the network has composed none."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.is_default_menu = not self.instance.menu
        if self.is_default_menu:
            site = Site.objects.filter(is_default_site=True).select_related("root_page").first()
            root = site.root_page if site else None
            entries = build_default_menu(root, fetch_menu_pages(root))
            self.initial["menu"] = self.instance.menu.stream_block.to_python(entries)

    def clean_menu(self) -> StreamValue:
        """Do not store a default menu that was left as it was, so that it keeps following the pages."""
        menu = self.cleaned_data["menu"]
        if self.is_default_menu and _get_outline(menu) == _get_outline(self.initial["menu"]):
            return self.instance.menu
        return menu


def _get_outline(menu: StreamValue) -> list[tuple]:
    """Return what a menu shows, without the ids of its blocks."""
    entries = [block.value for block in menu]
    return [(entry["page"], entry["label"], [dict(link) for link in entry["links"]]) for entry in entries]
