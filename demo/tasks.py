"""The demo's periodic task, registered only when the DEMO setting is on."""

from django.conf import settings

from cms.ops.jobs.registry import periodic


def keep_assemblies_ahead():
    # Imported here so that the demo's modules are not loaded at every start.
    from demo.association.governance.upcoming_meetings import postpone_missed_assemblies

    postpone_missed_assemblies()


if settings.DEMO:
    periodic(
        "demo.keep_assemblies_ahead",
        label="Assemblées de la démonstration gardées à venir",
        cron="*/15 * * * *",
    )(keep_assemblies_ahead)
