"""The back office viewsets, URLs and menu items for people."""

from django.templatetags.static import static
from django.urls import include, path
from django.utils.html import format_html
from wagtail import hooks
from wagtail.admin.viewsets.model import ModelViewSetGroup

from association.people.accounts import wagtail_hooks as staff_hooks  # noqa: F401 (joins by being imported)
from association.people.backoffice import dashboard as dashboard
from association.people.backoffice import declarations, rpps_register
from association.people.backoffice.choosers import person_chooser
from association.people.backoffice.people import people
from cms.backoffice.menu import PermissionMenuItem


class PeopleGroup(ModelViewSetGroup):
    menu_label = "Personnes"
    menu_name = "people"
    menu_icon = "user"
    menu_order = 250
    submenu_hook = "register_people_menu_item"
    items = (people,)


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [person_chooser, PeopleGroup()]


@hooks.register("register_admin_urls")
def register_people_urls():
    return [
        path("rpps/", include(rpps_register.urlpatterns)),
        path("declarations/", include(declarations.urlpatterns)),
    ]


@hooks.register("register_people_menu_item")
def register_declarations_menu_item():
    permission, icon = "people.view_interestdeclaration", "doc-full-inverse"
    return PermissionMenuItem(
        "Déclarations d’intérêts", "declarations", permission=permission, icon_name=icon, order=200
    )


@hooks.register("register_people_menu_item")
def register_rpps_search_menu_item():
    permission = "people.view_rppsentry"
    return PermissionMenuItem(
        "Chercher dans le RPPS", "rpps_search", permission=permission, icon_name="search", order=300
    )


@hooks.register("register_people_menu_item")
def register_rpps_file_menu_item():
    permission = "people.load_rppsentry"
    return PermissionMenuItem(
        "Fichier RPPS", "rpps_file", permission=permission, icon_name="upload", order=310
    )


@hooks.register("insert_global_admin_css")
def insert_people_css():
    return format_html('<link rel="stylesheet" href="{}">', static("css/backoffice-people.css"))
