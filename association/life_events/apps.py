from django.apps import AppConfig


class LifeEventsConfig(AppConfig):
    name = "association.life_events"
    label = "life_events"
    verbose_name = "Changements de situation"
