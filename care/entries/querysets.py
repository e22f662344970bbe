"""Filters of the entries of the directories."""

from django.db import models
from django.db.models import Q
from django.db.models.functions import Coalesce

from association.records.dated import today


class EntryQuerySet(models.QuerySet):
    def running(self):
        """Those that are not closed today, validated or not."""
        return self.filter(Q(closed_on=None) | Q(closed_on__gt=today()))

    def validated(self):
        """Those the public may know of; a closed one keeps a page that says so."""
        return self.filter(validated_on__isnull=False)

    def public(self):
        """Those the directories list."""
        return self.validated().running()

    def settled(self):
        """The public ones that nobody asks to correct: of these alone one can say « Tout est exact »."""
        changes = self.model._meta.get_field("changes").related_model
        return self.public().exclude(pk__in=changes.objects.filter(state__in=changes.WAITING).values("entry"))

    def with_last_confirmation(self):
        """With known_on: when its keepers last said it true, not waiting for the site to show it."""
        return self.annotate(known_on=Coalesce(models.Max("confirmations__on"), "validated_on"))
