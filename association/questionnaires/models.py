"""A questionnaire, its questions, and the response of each recipient."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Self

from django.core.exceptions import ValidationError
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import Q
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel

from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.core.detail_pages import DetailPageMixin
from cms.documents.cell_text import format_cell
from cms.requests.models import Campaign, Request
from cms.site.pages.models.form import CHOICE_TYPES, FIELD_TYPE_CHOICES, AbstractQuestion
from cms.site.pages.public_forms.answer_types import read_answer
from cms.site.pages.public_forms.conditions import ConditionalForm
from cms.site.pages.public_forms.form_fields import AccessibleFormBuilder

#: A file would escape the erasure of the people that it names.
QUESTION_TYPES = [(name, label) for name, label in FIELD_TYPE_CHOICES if name != "file"]
#: The types in which anything can be written.
TEXT_TYPES = ("singleline", "multiline")
#: A choice may contain commas.
CHOICE_SEPARATOR = " ; "


@dataclass(frozen=True)
class SourceList:
    """A list of the back office whose rows can be asked questions.

    Attributes:
        permission: The permission to write to its rows. It takes the same to read their answers.
        subject_field: The field of `Response` that names a recipient.
        key_field: The field of a row that holds the key of that recipient.
    """

    permission: str
    subject_field: str
    key_field: str = "pk"


#: The lists, by URL namespace.
LISTS = {
    "person": SourceList("people.change_person", "person"),
    "organisation": SourceList("organisations.change_organisation", "organisation"),
    "grouprole": SourceList("groups.change_grouprole", "person", "person"),
    "mandate": SourceList("governance.change_mandate", "person", "person"),
}


class QuestionnaireQuerySet(models.QuerySet):
    def visible_to(self, user: User) -> Self:
        """Filter to those of the lists that a user may write to, even if their module is now off."""
        granted = user.get_all_permissions()
        return self.filter(list_name__in=[name for name, rows in LISTS.items() if rows.permission in granted])


class Questionnaire(DetailPageMixin, Campaign, ClusterableModel):
    title = models.CharField("titre", max_length=120, help_text="C’est aussi l’objet de l’e-mail.")
    introduction = models.TextField(
        "présentation",
        max_length=4000,
        blank=True,
        help_text="Pourquoi vous posez ces questions. Ce texte figure dans l’e-mail et sur le formulaire.",
    )
    #: A key of LISTS.
    list_name = models.CharField("liste d’origine", max_length=30, editable=False)
    #: The people or the organisations who were chosen, and have not been asked yet.
    pending_keys = models.JSONField("destinataires en attente", default=list, editable=False)
    sent_on = models.DateField("envoyé le", null=True, editable=False)

    objects = QuestionnaireQuerySet.as_manager()

    class Meta:
        verbose_name = "questionnaire"
        ordering = ["-pk"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.title

    @property
    def subject_field(self) -> str:
        return LISTS[self.list_name].subject_field

    def get_form_class(self) -> type[ConditionalForm]:
        return AccessibleFormBuilder(list(self.questions.all())).get_form_class()


class Question(AbstractQuestion):
    questionnaire = ParentalKey(Questionnaire, on_delete=models.CASCADE, related_name="questions")
    field_type = models.CharField("type de réponse", max_length=16, choices=QUESTION_TYPES, default="yesno")

    class Meta(AbstractQuestion.Meta):
        verbose_name = "question"
        default_permissions = ()

    def __str__(self) -> str:
        return self.label

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Name it after its rank, since two questions may have the same label, such as « Précisez »."""
        self.clean_name = f"question_{(self.sort_order or 0) + 1}"
        super().save(*args, **kwargs)

    def clean(self) -> None:
        if self.field_type in CHOICE_TYPES and not self.get_possible_answers():
            raise ValidationError({"choices": "Écrivez les réponses proposées, une par ligne."})


class Response(Request):
    """What is asked of one person or organisation, and what they answered."""

    questionnaire = models.ForeignKey(Questionnaire, models.CASCADE, related_name="responses")
    person = models.ForeignKey(Person, models.CASCADE, null=True, related_name="+", verbose_name="personne")
    organisation = models.ForeignKey(Organisation, models.CASCADE, null=True, related_name="+")
    #: By name of question. One that was not asked has no key.
    answers = models.JSONField("réponses", default=dict, encoder=DjangoJSONEncoder, editable=False)

    class Meta:
        verbose_name = "réponse à un questionnaire"
        verbose_name_plural = "réponses aux questionnaires"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(person=None, organisation__isnull=False)
                | Q(person__isnull=False, organisation=None),
                name="response_of_one_recipient",
            ),
            models.UniqueConstraint(fields=["questionnaire", "person"], name="one_response_by_person"),
            models.UniqueConstraint(
                fields=["questionnaire", "organisation"], name="one_response_by_organisation"
            ),
        ]

    def __str__(self) -> str:
        return str(self.person or self.organisation)

    def read(self, question: Question) -> object:
        """Return the answer to a question, with its type, or None if it was not asked."""
        answer = read_answer(self.answers.get(question.name), question.field_type)
        return CHOICE_SEPARATOR.join(answer) if isinstance(answer, list) else answer

    def list_answers(self) -> list[tuple[str, str]]:
        """Return each question that has an answer, and that answer, in French."""
        questions = self.questionnaire.questions.all()
        texts = [(question.label, format_cell(self.read(question))) for question in questions]
        return [(label, text) for label, text in texts if text]
