"""Role permissions for newsletters."""

from cms.backoffice.roles import Role, grant, grant_on_subtree
from newsletter.issues.models import NewsletterIndexPage

# The network administrator is not listed, because that role has the permissions of all the others.
grant(
    Role.NEWSLETTER_MANAGER,
    "issues.add_newsletter",
    "issues.change_newsletter",
    "issues.view_newsletter",
    *(f"wagtailimages.{verb}_image" for verb in ("add", "change", "choose")),
    "wagtaildocs.choose_document",
)
grant_on_subtree(
    Role.NEWSLETTER_MANAGER,
    NewsletterIndexPage,
    *(f"wagtailcore.{verb}_page" for verb in ("add", "change", "publish", "lock", "unlock")),
)
grant(Role.COMMUNICATION_OFFICER, "issues.view_newsletter")
grant(Role.EDITOR_IN_CHIEF, "issues.view_newsletter")
