from django.apps import AppConfig


class KnowledgeConfig(AppConfig):
    name = "knowledge"
    label = "knowledge"
    verbose_name = "Référentiels et ressources"

    def ready(self):
        from django.db.models.signals import pre_save
        from wagtail.signals import page_published

        from knowledge import validated_files
        from knowledge.cancers import default_pages as default_pages  # Importing it connects a signal.
        from knowledge.drugs import publication
        from knowledge.following import services as following
        from knowledge.guidelines import review_workflow
        from knowledge.library import version_files as version_files  # Importing it connects signals.

        review_workflow.connect_signals()
        validated_files.connect_signals()
        sheet_model = self.get_model("DrugSheetPage")
        pre_save.connect(publication.remember_published_sheet, sender=sheet_model)
        page_published.connect(publication.record_sheet_changes, sender=sheet_model)
        following.connect_signals()
