from django.apps import AppConfig


class FinanceConfig(AppConfig):
    name = "association.finance"
    label = "finance"
    verbose_name = "Factures et paiements"
