from django.apps import AppConfig

#: The SQL condition and the new column values for messages and newsletter deliveries that were unsent when a
#: backup was taken. They are applied when the backup is restored.
UNSENT_SQL_CONDITION = "state IN ('queued', 'claimed', 'sending')"
UNCERTAIN_AFTER_RESTORE = {
    "state": "'uncertain'",
    "settled_at": "CURRENT_TIMESTAMP",
    "lease_until": "NULL",
    "reply": "'Le site a été restauré à partir d’une sauvegarde : cet e-mail a peut-être déjà été envoyé.'",
}


class OutboxConfig(AppConfig):
    name = "cms.mail"
    label = "outbox"
    verbose_name = "E-mails"

    def ready(self) -> None:
        from cms.mail import checks as checks  # The import registers the system checks.
        from cms.ops.backup import excluded_data, restored_data

        excluded_data.redact_columns(
            "outbox_message",
            where="is_secret",
            text="''",
            html="''",
            # A message whose text is left out of the backup can no longer be sent.
            state="CASE WHEN state IN ('queued', 'claimed', 'sending') THEN 'cancelled' ELSE state END",
            settled_at="COALESCE(settled_at, created_at)",
            lease_owner="NULL",
            lease_until="NULL",
        )
        # A calendar attachment contains the personal link too.
        excluded_data.redact_columns(
            "outbox_attachment",
            where="message_id IN (SELECT id FROM outbox_message WHERE is_secret) AND length(content) > 0",
            content="substr(content, 1, 0)",  # No bytes. SQLite would store '' as a text.
        )
        # A message that was due may have been sent since the backup, so staff must decide whether to resend
        # it.
        restored_data.register_update(
            "outbox_message",
            where=f"{UNSENT_SQL_CONDITION} AND (not_before IS NULL OR not_before <= CURRENT_TIMESTAMP)",
            **UNCERTAIN_AFTER_RESTORE,
        )
