"""An alert to administrators when somebody changes the bank details on which the network is paid."""

import logging
from typing import Any

from allauth.core import context

from cms.mail.services import queue_email
from cms.security.alerts import get_alert_recipients

logger = logging.getLogger("maillage.security")


class BankDetailsAlertMixin:
    """A mixin for settings models that logs and e-mails a change of bank details made in a request."""

    bank_detail_fields: tuple[str, ...]

    def save(self: Any, *args: Any, **kwargs: Any) -> None:
        before = type(self).objects.filter(pk=self.pk).values_list(*self.bank_detail_fields).first() or ()
        super().save(*args, **kwargs)  # type: ignore[misc]
        after = [getattr(self, name) for name in self.bank_detail_fields]
        text = "\n".join(filter(None, after))
        if context.request is None or " ".join(before).split() == text.split():
            return
        fields = {"event": "bank_details_changed", "account": context.request.user.pk, "of": self._meta.label}
        logger.warning("bank details changed", extra={"fields": fields})
        details = {"user": context.request.user, "where": self._meta.verbose_name, "text": text}
        for email in get_alert_recipients().values_list("email", flat=True):
            queue_email(
                kind="backoffice.security_alert",
                to=email,
                template="cms/security/emails/bank_details.html",
                context=details,
            )
