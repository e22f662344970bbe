from django.apps import AppConfig


class SendingConfig(AppConfig):
    name = "newsletter.sending"
    label = "sending"
    verbose_name = "Envoi des newsletters"

    def ready(self):
        from cms.mail.apps import UNCERTAIN_AFTER_RESTORE, UNSENT_SQL_CONDITION
        from cms.ops.backup import restored_data

        # After a restore, the e-mails of a started or due campaign may have been sent since the backup. They
        # are marked as uncertain, for staff to decide.
        is_started = (
            "(state IN ('sending', 'paused') OR state = 'scheduled' AND scheduled_at <= CURRENT_TIMESTAMP)"
        )
        in_started = f"campaign_id IN (SELECT id FROM sending_campaign WHERE {is_started})"  # noqa: S608 no user input
        restored_data.register_update(
            "sending_delivery", where=f"{UNSENT_SQL_CONDITION} AND {in_started}", **UNCERTAIN_AFTER_RESTORE
        )
        restored_data.register_update(
            "sending_campaign",
            where=is_started,
            state="'settling'",
            ended_at="CURRENT_TIMESTAMP",
            pause_reason="''",
        )
