"""Staff actions that assign a seat directly to a replacement or a walk-in, usually at the door."""

from django import forms
from django.db import transaction
from django.urls import reverse
from django.utils.functional import cached_property

from association.organisations.models import Organisation
from association.people.models import Person, Profession, User
from association.people.services.duplicates import find_similar_person_ids
from cms.backoffice.transitions import TransitionView
from cms.core.french import euros, format_count
from training.billing.models import Fee
from training.billing.services.door import COLLECT_PERMISSIONS, DoorMeans, collect_payment
from training.billing.services.fees import get_replacement_fee
from training.catalogue.models import CourseSession, SessionSlot
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.forms import CanonicalEmailField
from training.registration.public.attendance_sheet import get_requested_slot
from training.registration.question_fields import OptionRadios, QuestionAndPayerFields
from training.registration.services import attendance, replacing, seats, walk_ins
from training.registration.services.registering import get_employment_fields
from training.registration.workplace import WorkplaceField

SOMEBODY_ELSE = "new"


def get_check_in_url(slot: SessionSlot) -> str:
    """Return the check-in list, which follows the clock unless `slot` is not the current half-day."""
    is_current = slot == attendance.get_current_slot(slot.session)
    query = {} if is_current else {"demi-journee": slot.pk}
    return reverse("registration:check_in", args=[slot.session_id], query=query)


class DoorActionView(TransitionView):
    """The base view for an action on a registration. With `?demi-journee=`, it returns to the door."""

    @cached_property
    def door_slot(self) -> SessionSlot | None:
        return get_requested_slot(self.request, self.object.session.slots.all())

    def get_detail_url(self, record):
        return get_check_in_url(self.door_slot) if self.door_slot else super().get_detail_url(record)


def describe_namesake(person: Person) -> str:
    details = [person, get_employment_fields(person)["organisation"], person.preferred_email]
    return " · ".join(str(detail) for detail in details if detail)


class NewcomerFields(forms.Form):
    """A base form that names a person. If only their name is on file, it asks whether they are the same."""

    first_name = forms.CharField(label="Prénom", max_length=80)
    last_name = forms.CharField(label="Nom", max_length=80)
    email = CanonicalEmailField(
        label="Adresse e-mail", max_length=254, required=False, help_text="Pour recevoir son certificat."
    )
    known: Person | None = None

    def clean(self):
        data = super().clean()
        identity = {name: data.get(name) for name in NewcomerFields.base_fields}
        if None not in identity.values() and not walk_ins.find_by_email(**identity):
            self._ask_about_namesakes(find_similar_person_ids(**identity))
        return data

    def _ask_about_namesakes(self, ids: list[int]) -> None:
        namesakes = {str(person.pk): person for person in Person.objects.filter(pk__in=ids[:4])}
        if not namesakes:
            return
        choices = [(key, describe_namesake(person)) for key, person in namesakes.items()]
        self.fields["namesake"] = forms.ChoiceField(
            label="Est-ce une personne déjà connue ?",
            choices=[*choices, (SOMEBODY_ELSE, "Non, c’est une autre personne")],
            widget=forms.RadioSelect,
            help_text="Une personne connue reçoit ses e-mails à l’adresse de sa fiche, si elle en a une.",
        )
        self.order_fields([*NewcomerFields.base_fields, "namesake"])
        answer = self.data.get("namesake", "")
        self.known = namesakes.get(answer)
        if self.known is None and answer != SOMEBODY_ELSE:
            self.add_error("namesake", "Ce nom ressemble à celui d’une fiche existante.")

    def get_person(self, session: CourseSession, user: User, **details) -> Person:
        """Return the person named, who is created if need be. The session must be locked."""
        identity = {name: self.cleaned_data[name] for name in NewcomerFields.base_fields}
        return walk_ins.get_or_create_newcomer(
            session=session, known=self.known, user=user, **identity, **details
        )


class ReplaceParticipantForm(NewcomerFields):
    has_arrived = forms.BooleanField(label="Enregistrer son arrivée", required=False, initial=True)
    notify = forms.BooleanField(
        label="Prévenir par e-mail les deux personnes et le payeur", required=False, initial=True
    )


class ReplaceParticipantView(DoorActionView):
    """The action that gives a seat to a colleague."""

    slug = "remplacer"
    label = "Remplacer par un collègue"
    button_label = "Remplacer"
    icon = "rotate"
    permission_required = "add"
    form_class = ReplaceParticipantForm
    success_message = "la place est transférée."

    @classmethod
    def is_possible(cls, registration):
        return replacing.can_be_replaced(registration)

    @cached_property
    def slot(self) -> SessionSlot | None:
        """The half-day at which the colleague can be checked in."""
        slot = self.door_slot or attendance.get_current_slot(self.object.session)
        return slot if slot and attendance.has_begun(slot) else None

    def get_consequences(self):
        sentences = ["La personne indiquée ci-dessous reprend la place, le billet et les options."]
        if not self.object.agreed_price:
            return sentences
        details = get_replacement_fee(self.object).payer_details or {}
        if details.get("payer") == Fee.Payer.PERSON:
            sentences.append("Ce qui est déjà facturé ou payé vaut pour elle.")
        elif details.get("payer"):
            sentences.append("Le payeur reste le même. Ses documents sont refaits avec le nouveau nom.")
        else:
            sentences.append("Vous indiquerez ensuite son payeur, par « Modifier l’inscription ».")
        return sentences

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if self.slot is None:
            del form.fields["has_arrived"]
        return form

    def get_merged_form(self) -> ReplaceParticipantForm:
        """Merge nothing, since the form edits no stored value."""
        return self.get_form()

    @transaction.atomic
    def perform(self, data):
        session = seats.lock_session(self.object.session_id)
        replacement = replacing.replace_by_staff(
            registration=self.object,
            person=self.form.get_person(session, self.request.user),
            slot=self.slot if data.get("has_arrived") else None,
            notify=data["notify"],
            user=self.request.user,
        )
        if data.get("has_arrived"):
            self.success_message = "place transférée, arrivée enregistrée."
        return replacement.person if self.door_slot else replacement


class WalkInForm(NewcomerFields, QuestionAndPayerFields):
    """Who came, their choices and their payer.

    Args:
        slots: The half-days to choose from, if the person is added after the fact.
        can_collect: Whether the user may take a payment.
        asks_arrival: Whether the person may be registered without being checked in.
    """

    organisation = WorkplaceField(required=False, help_text="")
    profession = forms.ModelChoiceField(
        label="Profession", queryset=Profession.objects.filter(in_use=True), required=False
    )
    complete = False

    def __init__(self, *args, session, slots, can_collect, asks_arrival=False, **kwargs):
        super().__init__(*args, session=session, **kwargs)
        course = session.course
        if course.is_for_general_public:
            del self.fields["organisation"]
        if not course.is_training:
            del self.fields["profession"]
        for field in self.fields.values():
            if isinstance(field.widget, OptionRadios):
                field.widget.full = ()  # Staff may add a chair.
        # Nothing may be asked of a trainee in advance (Code du travail, L6353-5 and L6353-6).
        if can_collect and "payer" in self.fields and not course.is_training:
            self.fields["means"] = forms.ChoiceField(
                label="Paiement sur place",
                choices=[("", "Aucun"), *DoorMeans.choices],
                initial="",
                required=False,
                widget=forms.RadioSelect,
            )
        if asks_arrival:
            self.fields["has_arrived"] = forms.BooleanField(
                label="Enregistrer son arrivée",
                required=False,
                initial=True,
                help_text="Décochez si la personne vient plus tard : elle reçoit sa confirmation par e-mail.",
            )
        if slots:
            self.fields["slots"] = forms.ModelMultipleChoiceField(
                label="Créneaux suivis",
                queryset=SessionSlot.objects.filter(pk__in=[slot.pk for slot in slots]),
                initial=slots,
                widget=forms.CheckboxSelectMultiple,
                error_messages={"required": "Cochez au moins un créneau suivi."},
            )
        self.order_fields([*NewcomerFields.base_fields, "organisation", "profession"])

    def clean_organisation(self) -> Organisation | None:
        """Return the workplace if it is on file. Otherwise, keep its name under "workplace"."""
        workplace = self.cleaned_data["organisation"]
        if isinstance(workplace, str):
            self.cleaned_data["workplace"] = workplace
            return None
        return workplace

    def clean(self):
        data = super().clean()
        if data.get("means") and data.get("payer") not in ("", Fee.Payer.PERSON):
            self.add_error("means", "Choisissez « Aucun » : l’employeur ou le financeur paiera sur facture.")
        if data.get("payer") == Fee.Payer.EMPLOYER and not self._is_employer_known():
            self.add_error(
                "billed_to", "Indiquez l’employeur à facturer : son nom, et son adresse si possible."
            )
        if data.get("payer") == Fee.Payer.FUND and data.get("fund") == "":
            self.add_error("fund", "Indiquez le financeur à facturer : son nom, et son adresse si possible.")
        return data

    def _is_employer_known(self) -> bool:
        """Return whether the form, or else the record of the person, names an employer to bill."""
        data = self.cleaned_data
        if data.get("billed_to"):
            return True
        if siret := data.get("siret"):
            return Organisation.objects.filter(siret=siret).exists()
        if data.get("organisation"):
            return True
        if data.get("workplace"):
            return False
        identity = {name: data.get(name, "") for name in NewcomerFields.base_fields}
        person = self.known or walk_ins.find_by_email(**identity)
        return person is not None and get_employment_fields(person)["organisation"] is not None

    def get_prices(self) -> dict:
        """Return what walk-in.js needs to show the total, or nothing if the employer decides the price."""
        if "payer" not in self.fields or self.has_members_price:
            return {}
        is_asked = "ticket_type" in self.fields
        return {
            "base": 0 if is_asked else self.course.get_price(self.get_ticket_type()),
            "tickets": {kind.pk: kind.price for kind in self.ticket_types},
            "options": {option.pk: option.price for option in self.options},
        }


class WalkInView(CourseSessionActionView):
    """The action that registers and checks in somebody who came, at the door or after the session."""

    permission_required = "add"
    label = "Ajouter un participant"
    button_label = "Inscrire cette personne"
    icon = "plus"
    form_class = WalkInForm
    template_name = "training/registration/backoffice/walk_in.html"

    @cached_property
    def started_slots(self) -> list[SessionSlot]:
        return walk_ins.get_started_slots(self.session)

    @cached_property
    def slot(self) -> SessionSlot | None:
        """The half-day at which the person is arriving. None means that they are added after the fact."""
        requested = get_requested_slot(self.request, self.started_slots)
        return requested or attendance.get_current_slot(self.session)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {
            "session": self.session,
            "slots": [] if self.slot else self.started_slots,
            "can_collect": self.request.user.has_perms(COLLECT_PERMISSIONS),
            "asks_arrival": self.slot is not None and not self.session.has_ended(),
        }

    def get_merged_form(self) -> WalkInForm:
        """Merge nothing, since the form edits no stored value."""
        return self.get_form()

    def get_consequences(self):
        if not self.started_slots:
            return ["Cette session n’a pas commencé : utilisez « Inscrire une personne »."]
        sentences = []
        anonymous_seats = self.session.external_seats_taken
        if anonymous_seats and self.session.has_ended():
            sentences.append(
                f"{format_count(anonymous_seats, 'place')} sans nom : chaque personne ajoutée en occupe une."
            )
        elif self.session.places_left == 0:
            sentences.append("La session est complète : une place sera ajoutée.")
        if attendance.is_closed(self.session):
            sentences.append("Les présences sont clôturées : son certificat est délivré aussitôt.")
        return sentences

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        session = seats.lock_session(self.session.pk)
        employment = {name: data.get(name) for name in ("organisation", "profession")}
        person = self.form.get_person(session, user, **employment)
        was_registered = session.registrations.not_withdrawn().filter(person=person).exists()
        details = {"workplace": data.get("workplace", ""), "payer_details": self.form.fee()}
        details |= employment | self.form.get_choices()
        has_arrived = data.get("has_arrived", True)
        if has_arrived:
            slots = [self.slot] if self.slot else list(data.get("slots", ()))
            registration = walk_ins.add_walk_in(
                session=session, person=person, slots=slots, user=user, **details
            )
            self.success_message = "inscription et présence enregistrées."
        else:
            registration = walk_ins.add_expected_participant(
                session=session, person=person, user=user, **details
            )
            self.success_message = "inscription enregistrée, sans son arrivée."
        price = registration.agreed_price
        if was_registered:
            arrival = "présence enregistrée" if has_arrived else "arrivée non enregistrée"
            self.success_message = (
                f"{arrival}. Son inscription existait déjà : ses choix et son paiement sont inchangés."
            )
        elif price and data.get("means"):
            collect_payment(registration=registration, amount=price, means=data["means"], user=user)
            self.success_message += (
                f" Paiement reçu : {euros(price)} ({DoorMeans(data['means']).label.lower()})."
            )
        return person

    def get_back_url(self):
        return get_check_in_url(self.slot) if self.slot else super().get_back_url()
