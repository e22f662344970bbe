"""« Poser des questions », in the menu of a list. It makes a draft, or adds the rows to a questionnaire."""

from functools import cached_property
from typing import Any

from django import forms
from django.db.models import Model, QuerySet
from django.urls import reverse

from association.people.models import User
from association.questionnaires import services
from association.questionnaires.models import LISTS, Questionnaire
from cms.backoffice.list_actions.registry import ListAction, register
from cms.backoffice.views.bulk import ListActionView
from cms.core.dated import active_on_q
from cms.core.french import format_count, french_date


class QuestionnaireField(forms.ModelChoiceField):
    def __init__(self, label: str, help_text: str) -> None:
        rows = Questionnaire.objects.none()
        super().__init__(rows, label=label, help_text=help_text, required=False, empty_label="Aucun")

    def label_from_instance(self, obj: Questionnaire) -> str:
        return f"{obj} ({french_date(obj.sent_on) if obj.sent_on else 'brouillon'})"


class StartForm(forms.Form):
    title = forms.CharField(
        label="Titre du nouveau questionnaire",
        max_length=120,
        required=False,
        help_text="C’est aussi l’objet de l’e-mail.",
    )
    source = QuestionnaireField("Reprendre les questions de", "Vous pourrez les modifier.")
    existing = QuestionnaireField(
        "Ou ajouter ces destinataires à", "Pour compléter un questionnaire, au lieu d’en créer un."
    )

    def __init__(self, *, questionnaires: QuerySet[Questionnaire], list_name: str, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        offered = {
            "source": questionnaires,
            "existing": questionnaires.filter(list_name=list_name, closed_on=None),
        }
        for name, rows in offered.items():
            self.fields[name].queryset = rows.defer("pending_keys")  # type: ignore[attr-defined]
            if not rows.exists():
                del self.fields[name]

    def clean(self) -> None:
        data = self.cleaned_data
        if data.get("existing") and (data.get("title") or data.get("source")):
            self.add_error("existing", "Choisissez : un nouveau questionnaire, ou un questionnaire existant.")
        elif not (data.get("existing") or data.get("title") or self.errors):
            self.add_error("title", "Donnez un titre au questionnaire.")


class StartView(ListActionView):
    action_class: Any = None
    label = "Poser des questions"
    button_label = "Continuer"
    form_class = StartForm
    shows_success_message = False
    reject_stale_preview = False

    def user_has_permission(self, permission: str) -> bool:
        return self.action_class.is_allowed(self.request.user, self.model)

    @property
    def list_name(self) -> str:
        return self.viewset.url_namespace

    def get_keys(self, rows: QuerySet) -> set[int]:
        keys = rows.prefetch_related(None).order_by().values_list(LISTS[self.list_name].key_field, flat=True)
        return set(keys)

    @cached_property
    def keys(self) -> set[int]:
        return self.get_keys(self.get_listed_records())

    def get_page_subtitle(self) -> str:
        is_people = LISTS[self.list_name].subject_field == "person"
        return format_count(len(self.keys), "personne" if is_people else "organisation")

    def get_consequences(self) -> list[str]:
        sentences = [
            "Rien n’est envoyé pour l’instant : vous écrirez les questions, puis vous verrez l’aperçu."
        ]
        if LISTS[self.list_name].key_field == "pk":
            return sentences
        if ended := self.keys - self.get_keys(self.get_listed_records().filter(active_on_q())):
            sentences.append(
                f"La liste comprend {format_count(len(ended), 'personne')} dont les fonctions sont terminées "
                "ou à venir. Pour l’éviter, revenez à la liste et choisissez la période « En cours »."
            )
        return sentences

    def get_form_kwargs(self) -> dict[str, Any]:
        questionnaires = Questionnaire.objects.visible_to(self.request.user)
        return super().get_form_kwargs() | {"questionnaires": questionnaires, "list_name": self.list_name}

    def perform(self, data: dict[str, Any]) -> Questionnaire:
        user = self.request.user
        if existing := data.get("existing"):
            services.add_recipients(questionnaire=existing, keys=self.keys, user=user)
            return existing
        return services.create_draft(
            title=data["title"],
            list_name=self.list_name,
            keys=self.keys,
            source=data.get("source"),
            user=user,
        )

    def get_detail_url(self, record: Questionnaire) -> str:
        if self.form.cleaned_data.get("existing"):
            return record.get_backoffice_url()
        return reverse("questionnaire:edit", args=[record.pk])


@register(*LISTS)
class AskQuestions(ListAction):
    slug = "poser-des-questions"
    label = StartView.label
    order = 5
    permissions = ("questionnaires.add_questionnaire",)
    view_class = StartView

    @classmethod
    def is_allowed(cls, user: User, model: type[Model]) -> bool:
        can_write = user.has_perm(f"{model._meta.app_label}.change_{model._meta.model_name}")
        return can_write and super().is_allowed(user, model)
