"""Staff actions that assign a seat directly to a replacement or a walk-in."""

from django import forms
from django.db import transaction

from association.people.backoffice.fields import PersonField
from cms.backoffice.transitions import TransitionView
from cms.core.french import format_count
from training.catalogue.models import SessionSlot
from training.catalogue.rules import SessionStatus
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.services import attendance, replacing, walk_ins


class ReplaceParticipantForm(forms.Form):
    person = PersonField("Personne remplaçante")


class ReplaceParticipantView(TransitionView):
    slug = "remplacer"
    label = "Remplacer par un collègue"
    icon = "rotate"
    permission_required = "add"
    form_class = ReplaceParticipantForm
    success_message = "la place est transférée."
    consequences = [
        "La place sera attribuée à cette personne, sans passer par la liste d’attente.",
        "Les deux personnes seront prévenues par e-mail.",
    ]

    @classmethod
    def is_possible(cls, registration):
        return replacing.can_be_replaced(registration)

    def perform(self, data):
        return replacing.replace(registration=self.object, person=data["person"], user=self.request.user)


#: The number of people that the form can add at once. A longer list must be imported.
MAX_WALK_INS_PER_FORM = 10


class WalkInForm(forms.Form):
    """A form for up to ten walk-ins, in the fields `person` and `person_2` to `person_10`."""

    person = PersonField("Personne présente")
    slots = forms.ModelMultipleChoiceField(
        label="Créneaux suivis",
        queryset=SessionSlot.objects.none(),
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Cochez au moins un créneau suivi."},
    )
    reason = forms.CharField(
        label="Justificatif",
        max_length=200,
        help_text="Signature sur la feuille, relevé de connexion, confirmation de l’intervenant…",
    )

    def __init__(self, *args, begun, **kwargs):
        super().__init__(*args, **kwargs)
        for rank in range(2, MAX_WALK_INS_PER_FORM + 1):
            self.fields[f"person_{rank}"] = PersonField(f"{rank}e personne", required=False)
        self.fields["slots"].queryset = SessionSlot.objects.filter(pk__in=[slot.pk for slot in begun])
        if len(begun) == 1:
            self.fields["slots"].initial = begun

    def others(self):
        """Return the optional person fields, which the template shows collapsed."""
        return [self[f"person_{rank}"] for rank in range(2, MAX_WALK_INS_PER_FORM + 1)]

    def clean(self):
        """Replace the person fields with "people", the list of the distinct people chosen."""
        data = super().clean()
        chosen = [data.pop(name, None) for name in list(data) if name.startswith("person")]
        return data | {"people": list(dict.fromkeys(filter(None, chosen)))}


class WalkInView(CourseSessionActionView):
    """The action that adds walk-ins during or after a session, for certificates and annual figures."""

    permission_required = "add"
    label = "Ajouter un participant non inscrit"
    icon = "plus"
    form_class = WalkInForm
    template_name = "training/registration/backoffice/walk_in.html"

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"begun": walk_ins.get_started_slots(self.session)}

    def get_consequences(self):
        if not walk_ins.get_started_slots(self.session):
            return ["Cette session n’a pas commencé : inscrivez la personne."]
        sentences = [
            "La personne sera enregistrée comme présente aux créneaux cochés, et absente aux autres."
        ]
        anonymous_seats = self.session.external_seats_taken
        if anonymous_seats and self.session.status() == SessionStatus.PAST:
            sentences.append(
                f"{format_count(anonymous_seats, 'place')} sans nom : chaque personne ajoutée en occupe une."
            )
        elif self.session.places_left == 0:
            sentences.append("La session est complète : une place sera ajoutée.")
        if attendance.is_closed(self.session):
            return [*sentences, "Les présences sont clôturées : son certificat est délivré aussitôt."]
        return [
            *sentences,
            "Son certificat sera délivré avec les autres, à la clôture des présences.",
        ]

    @transaction.atomic
    def perform(self, data):
        people = data.pop("people")
        slots = list(data.pop("slots"))
        registrations = [
            walk_ins.add_walk_in(
                session=self.session, person=person, slots=slots, user=self.request.user, **data
            )
            for person in people
        ]
        self.success_message = "sa présence est enregistrée."
        if len(registrations) > 1:
            self.success_message = f"{len(registrations)} présences sont enregistrées."
            return self.session
        return registrations[0]
