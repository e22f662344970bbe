"""Stores Django's messages in a cookie whose name starts with « __Host- »."""

from django.contrib.messages.storage import cookie, fallback, session

from cms import cookie_names

#: Compressed, a cookie holds thousands, which a page would show each time it is sent again.
MOST_WAITING = 30


class CookieStorage(cookie.CookieStorage):
    @property
    def cookie_name(self):
        return cookie_names.of_host("messages")


class MessageStorage(fallback.FallbackStorage):
    """Named in MESSAGE_STORAGE."""

    storage_classes = (CookieStorage, session.SessionStorage)

    def _get(self, *args, **kwargs):
        messages, all_read = super()._get(*args, **kwargs)
        return messages[-MOST_WAITING:], all_read
