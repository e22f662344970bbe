from django.apps import AppConfig


class CustomFieldsConfig(AppConfig):
    name = "association.custom_fields"
    verbose_name = "Champs personnalisés"
