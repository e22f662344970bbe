"""The Wagtail lock that prevents editing a guideline outside drafting and revision."""

from django.utils.html import format_html
from wagtail.locks import BaseLock


class ReviewedTextLock(BaseLock):
    """A lock that applies to every user, so that the published text is exactly the reviewed one."""

    def for_user(self, user):
        return True

    def get_message(self, user):
        lifecycle = self.object.lifecycle
        advice = "renvoyez-le aux auteurs"
        if not lifecycle.is_in_preparation:
            advice = "ouvrez une révision"
        return format_html(
            "Ce référentiel est « {} » : son texte est verrouillé. Pour le modifier, {}, depuis "
            "<a href='{}'>sa fiche</a>.",
            lifecycle.get_state_display().lower(),
            advice,
            lifecycle.get_backoffice_url(),
        )

    def get_description(self, user):
        return "Un texte relu, validé ou publié ne peut pas être modifié."
