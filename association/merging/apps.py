from django.apps import AppConfig


class MergingConfig(AppConfig):
    name = "association.merging"
    label = "merging"
    verbose_name = "Doublons"

    def ready(self):
        from association.merging import checks as checks  # The import registers the system check.
        from association.merging import other_references as other_references  # Importing it registers it.
        from association.merging.services.lookups import (
            get_absorbed_pks,
            iter_journal_strings,
            resolve_merged_pk,
        )
        from cms.core import merged_records
        from cms.ops.backup import orphan_files

        merged_records.register(current_key=resolve_merged_pk, former_keys=get_absorbed_pks)
        orphan_files.register_protected_files(iter_journal_strings)
