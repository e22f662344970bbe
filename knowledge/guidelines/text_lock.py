"""The Wagtail lock that prevents editing a guideline outside drafting and revision."""

from django.utils.html import format_html
from wagtail.locks import BaseLock


class ReviewedTextLock(BaseLock):
    """A lock that applies to every user, so that the published text is exactly the reviewed one."""

    def for_user(self, user):
        return True

    def get_message(self, user):
        lifecycle = self.object.lifecycle
        return format_html(
            "Ce référentiel est « {} » : son texte est verrouillé. Pour le modifier, renvoyez-le aux "
            "auteurs ou ouvrez une révision, depuis <a href='{}'>son suivi</a>.",
            lifecycle.get_state_display().lower(),
            lifecycle.get_backoffice_url(),
        )

    def get_description(self, user):
        return "Un texte relu, validé ou publié ne peut pas être modifié."
