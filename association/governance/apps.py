from django.apps import AppConfig


class GovernanceConfig(AppConfig):
    name = "association.governance"
    label = "governance"
    verbose_name = "Gouvernance"

    def ready(self):
        from cms.ops.backup import excluded_data

        # The insertion order of secret votes reveals who cast them, so backups exclude them. After a restore,
        # a secret ballot that was in progress is void.
        excluded_data.exclude_table("governance_secretvote")
        # Pending e-mails may have been sent since the backup, and a restored site must not send any by
        # itself.
        excluded_data.exclude_table("governance_emailbatch")
        excluded_data.redact_columns(
            "governance_ballot",
            where="secret AND state IN ('open', 'counting')",
            state="'void'",
            void_reason="'Vote secret en cours au moment de la sauvegarde : il est à refaire.'",
            closed_at="opened_at",
        )
