"""The opt-out recorded for a person who dies or leaves, which also stops newsletters being sent."""

from association.people.departure_handlers import DepartureHandler, register
from newsletter.audiences.models import Wish
from newsletter.audiences.services.preferences import record_preference


class NewslettersEnding(DepartureHandler):
    code = "letters"

    def lines(self, person):
        return ["Newsletters du réseau"]

    def end(self, person, on, user):
        existing_ids = set(Wish.objects.filter(person=person).values_list("pk", flat=True))
        opt_out = record_preference(who=person, letter=None, wants=False, source=Wish.Source.STAFF, user=user)
        return None if opt_out.pk in existing_ids else opt_out.pk

    def give_back(self, person, kept, user):
        Wish.objects.filter(pk=kept, person=person).delete()
        return []


register(NewslettersEnding())
