"""The registration of a person for a session."""

from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from typing import cast

from django.conf import settings
from django.db import models
from django.db.models import Q, prefetch_related_objects
from django.urls import reverse

from association.organisations.models import Organisation
from association.people.models import Person, Profession
from cms.core.french import ZERO_EUROS, french_date
from training.catalogue.models import CourseSession, SessionSlot, TicketType
from training.catalogue.timetable import Sitting, Timetable, build_timetable
from training.registration.models.terms import Option
from training.registration.querysets import RegistrationQuerySet
from training.registration.rules.lifecycle import State

TRANSFERRED_LABEL = "Place transférée"
LATE_CANCELLATION_LABEL = "Annulée hors délai, due"


class Registration(models.Model):
    """A person's registration for a course session.

    Only the services change its state, while they hold the lock on the session. As a safeguard against a
    missing lock, database constraints ensure that a seat number is unique in a session and that a person has
    only one active registration for it.
    """

    class CancellationReason(models.TextChoices):
        """The reason for a cancellation. Free text is not allowed because it could reveal health data."""

        WORK = "work", "Empêchement professionnel"
        PERSONAL = "personal", "Empêchement personnel"
        OTHER_DATE = "other_date", "Une autre date convient mieux"
        MISTAKE = "mistake", "Inscription par erreur"
        DECLINED = "declined", "Place proposée refusée"
        UNANSWERED = "unanswered", "Places proposées, sans réponse"
        UNPAID = "unpaid", "Paiement par carte non effectué"
        SESSION = "session", "Session annulée"
        STAFF = "staff", "Annulée par le réseau"
        REPLACED = "replaced", "Place transférée à un collègue"
        DUPLICATE = "duplicate", "Commande pour une personne déjà inscrite"

    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="registrations", verbose_name="session"
    )
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="registrations", verbose_name="personne"
    )
    profession = models.ForeignKey(
        Profession, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="profession"
    )
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="registrations",
        verbose_name="organisation",
    )
    #: None if the course had no kinds of ticket when the person registered.
    ticket_type = models.ForeignKey(
        TicketType,
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="registrations",
        verbose_name="billet",
    )
    #: The workplace as the person typed it, if it is not a known organisation.
    workplace = models.CharField("lieu d’exercice", max_length=200, blank=True, editable=False)
    state = models.CharField("statut", max_length=10, choices=State, editable=False)
    #: The number of the seat held, starting at 1.
    seat = models.PositiveSmallIntegerField("place", null=True, editable=False)
    #: Registrations with a higher priority come first on the waiting list.
    priority = models.PositiveSmallIntegerField("priorité", default=0, editable=False)
    asked_at = models.DateTimeField("demandée le", editable=False)
    #: When the person joined the waiting list. An expired offer resets it, which moves them to the end.
    queued_at = models.DateTimeField("en attente depuis le", editable=False)
    offered_until = models.DateTimeField("à accepter avant le", null=True, editable=False)
    #: When a free seat was offered to the whole waiting list, which happens in the last days before the
    #: session.
    offered_to_all_at = models.DateTimeField("place libre depuis le", null=True, editable=False)
    missed_offer_count = models.PositiveSmallIntegerField("offres sans réponse", default=0, editable=False)
    cancellation_reason = models.CharField(
        "raison", max_length=10, choices=CancellationReason, blank=True, editable=False
    )
    asked_by = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="+",
        verbose_name="inscrit par",
    )
    order = models.ForeignKey(
        "SignUpRequest",
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="registrations",
        verbose_name="commande",
    )
    #: The name as it was when the seat was put on its order. The order and its documents print it, whatever
    #: becomes of the record, which their readers may not see.
    ordered_name = models.CharField("nom dans la commande", max_length=161, blank=True, editable=False)
    #: A line of an order for somebody already registered is stored as cancelled, so that it takes no seat
    #: and is not billed. Until that person answers, the author of the order sees this state instead.
    ordered_state = models.CharField(
        "statut dans la commande", max_length=10, choices=State, blank=True, editable=False
    )
    replaces = models.OneToOneField(
        "self",
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="replaced_by",
        verbose_name="à la place de",
    )

    options = models.ManyToManyField(
        Option, related_name="registrations", blank=True, editable=False, verbose_name="choix"
    )
    #: The [question, answer] pairs of the questions without options, as worded at the time of registration.
    answers = models.JSONField("réponses", default=list, blank=True, editable=False)
    needs = models.CharField("aménagement demandé", max_length=300, blank=True, editable=False)
    diet = models.CharField("régime alimentaire", max_length=120, blank=True, editable=False)
    shares_name = models.BooleanField("nom visible par les autres inscrits", default=False, editable=False)

    #: A change counter. It is part of the deduplication key of e-mails, so each change is notified once.
    change_count = models.PositiveSmallIntegerField(default=0, editable=False)
    changed_at = models.DateTimeField("mise à jour le", auto_now=True)
    #: True until the person has been notified of the current state of the registration.
    needs_notification = models.BooleanField(default=False, editable=False)
    #: The session details last sent to the person: see get_session_snapshot() in services/notifications.py.
    notified_snapshot = models.JSONField(default=dict, blank=True, editable=False)
    #: True if the session changed after the person registered, which lets them cancel until it starts.
    can_cancel_freely = models.BooleanField("annulation libre", default=False, editable=False)
    reminded_at = models.DateTimeField(null=True, editable=False)
    #: When the person was first sent the confirmation, place and dates (the « convocation »). It is stored
    #: here because e-mails are kept for only a year and auditors ask for older evidence.
    convened_at = models.DateTimeField("convocation du", null=True, editable=False)
    is_convened_orally = models.BooleanField("convocation de vive voix", default=False, editable=False)

    objects = RegistrationQuerySet.as_manager()

    class Meta:
        verbose_name = "inscription"
        verbose_name_plural = "inscriptions"
        ordering = ["-asked_at", "-id"]
        constraints = [
            models.UniqueConstraint(fields=["session", "seat"], name="registration_one_per_seat"),
            models.UniqueConstraint(
                fields=["session", "person"],
                condition=~Q(state__in=sorted(State.withdrawn())),
                name="registration_once_per_person",
            ),
            models.CheckConstraint(
                condition=Q(state__in=sorted(State.holding()), seat__gte=1)
                | ~Q(state__in=sorted(State.holding())) & Q(seat=None),
                name="registration_held_has_a_seat",
            ),
            models.CheckConstraint(
                condition=Q(state=State.OFFERED, offered_until__isnull=False)
                | ~Q(state=State.OFFERED) & Q(offered_until=None),
                name="registration_offer_ends",
            ),
            models.CheckConstraint(
                condition=Q(offered_to_all_at=None) | Q(state=State.WAITING), name="registration_called_waits"
            ),
        ]
        indexes = [
            models.Index(fields=["session", "state"]),
            models.Index(
                fields=["offered_until"], condition=Q(state=State.OFFERED), name="registration_offers"
            ),
            models.Index(
                fields=["needs_notification"],
                condition=Q(needs_notification=True),
                name="registration_to_notify",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.person or 'Personne effacée'}, {self.session}"

    @property
    def participant(self) -> Person:
        """`person`, typed as never None. Use it only where erased people have been filtered out."""
        return cast(Person, self.person)

    @property
    def name_for_payer(self) -> str:
        """The participant's name on an order and its documents, which reveals nothing that is on file."""
        return self.ordered_name or self.participant.formal_name

    @property
    def workplace_name(self) -> str:
        """The name of the organisation, or else the workplace as typed. It may be empty."""
        return str(self.organisation or self.workplace)

    @property
    def is_remote(self) -> bool:
        """Whether the ticket is a remote one, which gives the link, and no badge, room, option or meal."""
        return self.ticket_type is not None and self.ticket_type.is_remote

    @property
    def attends_remotely(self) -> bool | None:
        """Whether the ticket is remote or on site. Without a ticket, the person may attend either way."""
        return self.ticket_type.is_remote if self.ticket_type else None

    @property
    def sittings(self) -> list[Sitting]:
        """The sittings of the session, as somebody with this ticket attends them."""
        return [replace(sitting, attends_remotely=self.attends_remotely) for sitting in self.session.sittings]

    @property
    def timetable(self) -> Timetable:
        """The timetable of the session, in which a hybrid venue is the room or « À distance »."""
        sittings = self.sittings
        return build_timetable(sittings) if sittings else self.session.timetable

    @property
    def connections(self) -> dict[str, SessionSlot]:
        """The video-conference links that the person needs, each with its first half-day."""
        needed = {
            slot.connection
            for sitting in self.sittings
            if not sitting.is_spent_in_room
            for slot in sitting.slots
        }
        return {url: slot for url, slot in self.session.connections.items() if url in needed}

    @property
    def has_entry_code(self) -> bool:
        """Whether the person is expected at a door."""
        return self.state == State.CONFIRMED and not self.is_remote and self.session.has_on_site_slot

    @property
    def state_for_participant(self) -> str:
        """The state as it reads after « Inscription », whatever the person's gender."""
        if self.state == State.WAITING and self.session.has_started():
            return "Aucune place ne s’est libérée"
        closed = {State.ATTENDED: "Présence enregistrée", State.ABSENT: "Absence enregistrée"}
        return closed.get(State(self.state), self.get_state_display())

    @property
    def state_beside_name(self) -> str:
        """The state as it reads next to a person's name, with which nothing in it has to agree."""
        if self.state in (State.CONFIRMED, *State.withdrawn()):
            return f"Inscription {self.get_state_display().lower()}"
        return self.state_for_participant

    @property
    def state_on_order(self) -> str:
        """The state as the author of the order reads it, with the reason why a cancelled line has a price."""
        return LATE_CANCELLATION_LABEL if self.is_cancelled_late else self.state_beside_name

    @property
    def state_for_staff(self) -> str:
        """The state, in which a seat that went to a colleague is not called a cancellation."""
        is_transferred = self.cancellation_reason == self.CancellationReason.REPLACED
        return TRANSFERRED_LABEL if is_transferred else self.get_state_display()

    @property
    def holds_seat(self) -> bool:
        return self.state in State.holding()

    @property
    def agreed_price(self) -> Decimal:
        """The price agreed for this place, in euros. A place that was free at sign-up has no fee."""
        return self.fee.price if hasattr(self, "fee") else ZERO_EUROS

    @property
    def has_flat_price(self) -> bool:
        """Whether the place costs something that is owed even if the person does not come."""
        return bool(self.agreed_price) and self.fee.is_flat

    @property
    def is_cancelled_late(self) -> bool:
        """Whether the registration has ended after the deadline, which leaves its flat price owed."""
        return hasattr(self, "fee") and self.fee.is_cancelled_late

    @property
    def is_charged(self) -> bool:
        """Whether its price counts in the total of an order."""
        return bool(self.agreed_price) and (self.holds_seat or self.is_cancelled_late)

    @property
    def list_price(self) -> Decimal:
        """The price of this place and its options at today's rates, in euros."""
        options_price = sum(option.price for option in self.options.all())
        return self.session.course.get_price(self.ticket_type) + options_price

    @property
    def sorted_options(self) -> list[Option]:
        """The chosen options by day, hour and place in the form. A list prefetches `options__question`."""
        return sorted(self.options.all(), key=Option.get_sort_key)

    def get_choices(self, *, with_details: bool = True) -> list[tuple[str, str]]:
        """Return (question, chosen options), which holds nothing that a visitor typed.

        Args:
            with_details: Whether the label of a workshop is followed by its hours, room and speakers.
        """
        prefetch_related_objects([self], "options__question")
        labels: dict[str, list[str]] = {}
        for option in self.sorted_options:
            label = option.label_as_answer if with_details else option.label
            labels.setdefault(option.question.label, []).append(label)
        return [(question, ", ".join(options)) for question, options in labels.items()]

    def get_answers(self, *, with_details: bool = True) -> list[tuple[str, str]]:
        """Return the result of get_choices(), then (question, answer) for the other answered questions."""
        typed = [(question, answer) for question, answer in self.answers if answer]
        return self.get_choices(with_details=with_details) + typed

    def get_attended_slots(self) -> list[SessionSlot]:
        """Return the half-days whose latest attendance mark says that the person was present, in order."""
        present = {mark.slot_id: mark.present for mark in self.marks.all()}
        return [slot for slot in self.session.slots.all() if present.get(slot.pk)]

    def has_expired_offer(self, now: datetime) -> bool:
        """Return whether a seat was offered and not accepted in time. Only an offer has a deadline."""
        return self.offered_until is not None and self.offered_until <= now

    @property
    def offer_deadline(self) -> datetime:
        """The deadline for accepting the offered seat, which is the start of the session at the latest."""
        return min(moment for moment in (self.offered_until, self.session.starts_at) if moment)

    @property
    def convocation(self) -> str:
        """How and when the person was convened (« Par e-mail, le 3 juin 2027 à 09:12 »), or ""."""
        if self.convened_at is None:
            return ""
        how = "De vive voix" if self.is_convened_orally else "Par e-mail"
        return f"{how}, le {french_date(self.convened_at, 'j F Y à H:i')}"

    def get_backoffice_url(self) -> str:
        return reverse("registration:inspect", args=[self.pk])
