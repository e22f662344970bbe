"""Sentinel surveys during a crisis: one opens immediately, then one every 15 days."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.timezone import localdate

from cms.core.french import format_count
from cms.site.editorial import crisis_kit
from observatory.models import Cycle, ObservatorySettings, Sentinel
from observatory.sentinels import services

if TYPE_CHECKING:
    from cms.site.editorial.models import Crisis


class SentinelsPart(crisis_kit.CrisisPart):
    def should_open_cycle(self, crisis: Crisis) -> bool:
        """Return whether to open a survey now. Later announcements of the same crisis do not open another."""
        is_already_surveyed = (
            crisis.begun_at and Cycle.objects.filter(opened_on__gte=localdate(crisis.begun_at)).exists()
        )
        return not (is_already_surveyed or services.get_opening_error())

    def describe_announcement(self, crisis, announcement):
        if not self.should_open_cycle(crisis):
            return []
        asked = Sentinel.objects.in_office().values("organisation").distinct().count()
        return [
            f"Les sentinelles de {format_count(asked, 'structure')} "
            "sont interrogées aussitôt, puis tous les 15 "
            "jours."
        ]

    def announce(self, crisis, announcement, user):
        if Sentinel.objects.exists():
            ObservatorySettings.locked()
            if self.should_open_cycle(crisis):
                services.open_cycle(user=user)

    def describe_end(self, crisis):
        if not Sentinel.objects.in_office().exists():
            return []
        cadence = ObservatorySettings.current().get_cadence_display().lower()
        return [f"Les sentinelles reprennent leur rythme habituel : {cadence}."]


crisis_kit.register_kit_part(SentinelsPart())
