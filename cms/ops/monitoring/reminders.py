"""The e-mail that tells the server administrator, once, of something to do that is not a failure."""

import hashlib
from datetime import timedelta

from django.conf import settings
from django.core.cache import cache

from cms.ops.monitoring.error_reports import build_email, send_to_administrators
from cms.ops.monitoring.site_state import get_backup_lines, get_certificate_lines, is_public

#: What is still not done after this long is mentioned again.
SILENCE = timedelta(days=365)


def send_due_reminders() -> None:
    """E-mail ADMIN_EMAILS about each line that has become due. A refused e-mail is tried again."""
    if settings.DEMO or not is_public():
        return
    for line in (*get_certificate_lines(), *get_backup_lines()):
        if line.is_ok or not line.reminder_key:
            continue
        cache_key = f"reminded:{hashlib.sha256(line.reminder_key.encode()).hexdigest()}"
        if cache.get(cache_key):
            continue
        subject = f"{line.title} : {line.status}"
        paragraphs = [f"{subject}.", line.error, line.instructions, "Ce message ne sera pas répété."]
        message = build_email(subject, "\n\n".join(filter(None, paragraphs)), settings.ADMIN_EMAILS)
        if send_to_administrators(message):
            cache.set(cache_key, True, SILENCE.total_seconds())
