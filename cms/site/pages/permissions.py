"""The permissions of each role on the site: pages, images, documents and redirects."""

from cms.backoffice.roles import Role, grant
from cms.core import audit

WRITING_PERMISSIONS = (
    "pages.view_newscategory",
    "pages.view_theme",
    "pages.view_publiclink",
    "pages.change_publiclink",
    "wagtailcore.add_page",
    "wagtailcore.change_page",
    "wagtailimages.add_image",
    "wagtailimages.change_image",
    "wagtailimages.choose_image",
    "wagtaildocs.add_document",
    "wagtaildocs.change_document",
    "wagtaildocs.choose_document",
)
PUBLISHING_PERMISSIONS = (
    "pages.add_newscategory",
    "pages.change_newscategory",
    "pages.add_theme",
    "pages.change_theme",
    "pages.view_theme",
    "wagtailcore.publish_page",
    "wagtailcore.lock_page",
    "wagtailcore.unlock_page",
    "wagtailredirects.add_redirect",
    "wagtailredirects.change_redirect",
    "wagtailredirects.delete_redirect",
    "wagtailcore.add_collection",
    "wagtailcore.change_collection",
)
# The menu, footer, banner and appearance are editorial. Only the administrator edits the network's identity.
LAYOUT_PERMISSIONS = (
    "pages.change_menuandfootersettings",
    "pages.change_alertbanner",
    "pages.change_appearance",
)

audit.register_app("pages")
grant(Role.COMMUNICATION_OFFICER, *WRITING_PERMISSIONS, *LAYOUT_PERMISSIONS)
grant(Role.EDITOR_IN_CHIEF, *WRITING_PERMISSIONS, *PUBLISHING_PERMISSIONS, *LAYOUT_PERMISSIONS)
grant(Role.NETWORK_ADMINISTRATOR, "pages.change_networksettings", "wagtailcore.bulk_delete_page")
