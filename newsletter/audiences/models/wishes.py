"""Subscriptions and refusals, of one letter or of all: a row each time, never edited. The latest counts."""

from django.conf import settings
from django.db import models
from django.db.models import Exists, OuterRef, Q

from association.people.models import Person
from newsletter.audiences.models.contacts import Contact
from newsletter.letters.models import Letter

#: In the proof of a reader's « yes » to a closed letter: it lifts their refusal, and subscribes to nothing.
ONLY_ACCEPTS = "only_accepts"


class WishQuerySet(models.QuerySet):
    def standing(self):
        """The subscriptions of contacts that they have not left since, one by one or all together."""
        later = Wish.objects.filter(contact=OuterRef("contact"), wants=False, at__gte=OuterRef("at"))
        left = later.filter(Q(letter=OuterRef("letter")) | Q(letter=None))
        return self.filter(wants=True).exclude(Exists(left))

    def granted(self):
        """The subscriptions that count for a closed letter: not those that staff ended since."""
        same = Q(person=OuterRef("person")) | Q(contact=OuterRef("contact"))
        about = Q(letter=OuterRef("letter")) | Q(letter=None)
        ended = Wish.objects.filter(same, about, at__gt=OuterRef("at"), wants=False, source=Wish.Source.STAFF)
        return self.filter(wants=True).exclude(proof__has_key=ONLY_ACCEPTS).exclude(Exists(ended))

    def said_from_the_mailbox(self):
        """By a link that was sent there; not those that staff noted or imported."""
        return self.filter(source__in=(Wish.Source.FORM, Wish.Source.LINK, Wish.Source.ONE_CLICK))


class Wish(models.Model):
    class Source(models.TextChoices):
        FORM = "form", "Formulaire du site, confirmé par e-mail"
        LINK = "link", "Lien d’une lettre"
        ONE_CLICK = "one_click", "Désinscription en un clic"
        SPACE = "space", "Mon espace"
        STAFF = "staff", "Demande reçue par le réseau"
        IMPORT = "import", "Fichier importé"

    letter = models.ForeignKey(
        Letter,
        models.CASCADE,
        null=True,
        blank=True,
        related_name="wishes",
        verbose_name="lettre",
        help_text="Vide\u00a0: toutes.",
    )
    person = models.ForeignKey(Person, models.CASCADE, null=True, related_name="letter_wishes")
    contact = models.ForeignKey(Contact, models.CASCADE, null=True, related_name="wishes")
    wants = models.BooleanField("souhaite la recevoir")
    source = models.CharField("dit par", max_length=10, choices=Source)
    at = models.DateTimeField("le")
    #: The words that were on the screen, and the day the address was proved.
    proof = models.JSONField("preuve", default=dict, blank=True)
    recorded_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+"
    )

    objects = WishQuerySet.as_manager()

    class Meta:
        verbose_name = "souhait"
        verbose_name_plural = "souhaits"
        ordering = ["-at", "-id"]
        default_permissions = ("add", "view")
        constraints = [
            models.CheckConstraint(
                condition=Q(person__isnull=False, contact=None) | Q(person=None, contact__isnull=False),
                name="wish_of_a_person_or_a_contact",
            ),
            models.CheckConstraint(
                condition=Q(letter__isnull=False) | Q(wants=False), name="wish_for_all_is_a_refusal"
            ),
        ]
        indexes = [
            models.Index(fields=["person", "letter", "-at"]),
            models.Index(fields=["contact", "letter", "-at"]),
        ]

    def __str__(self):
        return f"{self.letter or 'Toutes les lettres'}\u00a0: {'oui' if self.wants else 'non'}"
