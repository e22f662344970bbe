"""The services that prepare and send a questionnaire, and pass it on. `cms.requests` does the rest."""

from collections.abc import Collection, Iterable
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.tasks import task

from association.organisations.models import Organisation
from association.people.models import Person, User
from association.questionnaires.models import Questionnaire, Response
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.core.merged_records import get_successor_pk
from cms.mail.services import queue_email
from cms.ops.jobs.recovery import resumable
from cms.privacy.mentions import REDACTED_PLACEHOLDER
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.sending import mark_sent

DEFAULT_DELAY = timedelta(days=14)
#: The responses of a longer list are created by the worker.
MAX_ASKED_AT_ONCE = 300
EMPTY_LIST_MESSAGE = "Cette liste est vide : il n’y a personne à interroger."


def _lock(questionnaire: Questionnaire) -> Questionnaire:
    return lock_record(questionnaire, if_missing="Ce brouillon a été supprimé.")


@transaction.atomic
def create_draft(
    *,
    title: str,
    list_name: str,
    keys: Iterable[int],
    source: Questionnaire | None = None,
    user: User | None = None,
) -> Questionnaire:
    """Create a questionnaire for some rows of a list. Nobody is e-mailed.

    Args:
        list_name: A key of LISTS.
        keys: The primary keys of the people or the organisations.
        source: The questionnaire whose introduction and questions it starts from.

    Raises:
        BusinessRuleError: There are no keys.
    """
    pending_keys = sorted(set(keys))
    if not pending_keys:
        raise BusinessRuleError(EMPTY_LIST_MESSAGE)
    draft = Questionnaire.objects.create(
        title=title,
        introduction=source.introduction if source else "",
        list_name=list_name,
        pending_keys=pending_keys,
        due_on=today() + DEFAULT_DELAY,
    )
    for question in source.questions.all() if source else ():
        question.pk = None
        question.questionnaire = draft
        question.save()
    audit.record(draft, "questionnaires.create", user=user)
    return draft


def check_is_draft(questionnaire: Questionnaire) -> None:
    if questionnaire.sent_on:
        raise BusinessRuleError(
            "Ce questionnaire est envoyé : il ne peut plus être modifié. Pour d’autres questions, créez-en "
            "un nouveau depuis la liste, en reprenant celui-ci."
        )


def check_is_sent(questionnaire: Questionnaire) -> None:
    if not questionnaire.sent_on:
        raise BusinessRuleError("Ce questionnaire n’est pas encore envoyé.")


@transaction.atomic
def delete_draft(*, questionnaire: Questionnaire, user: User | None = None) -> None:
    """Delete a questionnaire that was never sent, with its questions."""
    questionnaire = _lock(questionnaire)
    check_is_draft(questionnaire)
    audit.record(questionnaire, "questionnaires.delete", user=user)
    questionnaire.delete()


@transaction.atomic
def add_recipients(*, questionnaire: Questionnaire, keys: Iterable[int], user: User | None = None) -> None:
    """Choose more rows of the same list. They get nothing until `send_questionnaire()`.

    Raises:
        BusinessRuleError: All of them were already chosen.
    """
    questionnaire = _lock(questionnaire)
    asked = questionnaire.responses.values_list(questionnaire.subject_field, flat=True)
    added = set(keys).difference(asked, questionnaire.pending_keys)
    if not added:
        raise BusinessRuleError("Cette liste n’ajoute aucun destinataire à ce questionnaire.")
    questionnaire.pending_keys = sorted(added.union(questionnaire.pending_keys))
    questionnaire.save(update_fields=["pending_keys"])
    audit.record(questionnaire, "questionnaires.add_recipients", user=user)


def check_has_pending_recipients(questionnaire: Questionnaire) -> None:
    if not questionnaire.pending_keys:
        raise BusinessRuleError("Aucun destinataire n’attend l’envoi de ce questionnaire.")


@transaction.atomic
def clear_recipients(
    *, questionnaire: Questionnaire, keys: Collection[int] = (), user: User | None = None
) -> None:
    """Forget some of those who were chosen and have not been asked or, without `keys`, all of them."""
    questionnaire = _lock(questionnaire)
    check_has_pending_recipients(questionnaire)
    kept = get_new_recipients(questionnaire, questionnaire.pending_keys if keys else []).exclude(pk__in=keys)
    questionnaire.pending_keys = sorted(kept.values_list("pk", flat=True))
    questionnaire.save(update_fields=["pending_keys"])
    audit.record(questionnaire, "questionnaires.clear_recipients", user=user)


def get_new_recipients(
    questionnaire: Questionnaire, chosen: list[int]
) -> QuerySet[Person] | QuerySet[Organisation]:
    """Return the chosen records that were not asked, and have not left or closed. Merges are followed."""
    field = questionnaire.subject_field
    model = Person if field == "person" else Organisation
    keys = set(model.objects.filter(pk__in=chosen).values_list("pk", flat=True))
    successors = (get_successor_pk(model, key) for key in set(chosen) - keys)
    keys.update(filter(None, successors))
    keys.difference_update(questionnaire.responses.values_list(field, flat=True))
    if model is Person:
        return Person.objects.filter(pk__in=keys, departed_on=None).exclude(source=Person.ERASED)
    return Organisation.objects.filter(pk__in=keys).exclude(closed_on__lte=today())


@transaction.atomic
def send_questionnaire(*, questionnaire: Questionnaire, user: User | None = None) -> None:
    """Freeze the questions and ask those who were chosen: at once if they are few, else by the worker.

    Raises:
        BusinessRuleError: It has no question or nobody to ask, its deadline has passed, or it is closed.
    """
    questionnaire = _lock(questionnaire)
    check_has_pending_recipients(questionnaire)
    if not questionnaire.questions.exists():
        raise BusinessRuleError("Ce questionnaire n’a pas encore de question.")
    if questionnaire.closed_on:
        raise BusinessRuleError("Ce questionnaire est clos : rouvrez-le avant d’envoyer.")
    if questionnaire.due_on < today():
        raise BusinessRuleError("La date limite est passée : changez-la avant d’envoyer.")
    keys = questionnaire.pending_keys
    questionnaire.pending_keys = []
    questionnaire.sent_on = questionnaire.sent_on or today()
    questionnaire.save(update_fields=["pending_keys", "sent_on"])
    if len(keys) > MAX_ASKED_AT_ONCE:
        ask_later.enqueue(questionnaire.pk, keys, user.pk if user else None)
    else:
        _ask(questionnaire, keys, user)


def _ask(questionnaire: Questionnaire, keys: list[int], user: User | None) -> None:
    column = f"{questionnaire.subject_field}_id"
    new_keys = get_new_recipients(questionnaire, keys).order_by("pk").values_list("pk", flat=True)
    responses = [Response(questionnaire_id=questionnaire.pk, **{column: key}) for key in new_keys]
    requests.ask(kind=get_kind(Response), campaign=questionnaire, requests=responses, user=user)


@resumable
@task(backend="background")
def ask_later(questionnaire_id: int, keys: list[int], user_id: int | None) -> None:
    """Ask a long list, once. If the questionnaire has ended meanwhile, the list waits to be sent again."""
    with transaction.atomic():
        questionnaire = lock_record_or_none(questionnaire_id, Questionnaire.objects)
        if questionnaire is None or not get_new_recipients(questionnaire, keys).exists():
            return
        try:
            _ask(questionnaire, keys, User.objects.filter(pk=user_id).first() if user_id else None)
        except BusinessRuleError:
            questionnaire.pending_keys = sorted({*questionnaire.pending_keys, *keys})
            questionnaire.save(update_fields=["pending_keys"])


@transaction.atomic
def pass_on(*, response: Response, address: str, sender: Person | str) -> None:
    """Send a questionnaire, answered or not, to a colleague of its recipient, who keeps their own link.

    The e-mail is not tied to the request, or an answer given before it leaves would cancel it.

    Args:
        sender: The owner of the link that was used: a person, or an e-mail address.

    Raises:
        BusinessRuleError: It takes no more answers, or already goes to that address.
    """
    response = requests.lock_request(response)
    requests.check_can_answer(response)
    if canonical_email(address) == response.address:
        raise BusinessRuleError("Le questionnaire est déjà transmis à cette adresse.")
    response.address = canonical_email(address)
    response.save(update_fields=["address"])
    kind = get_kind(Response)
    [colleague] = kind.get_recipients([response])[response.pk]
    passed_by = sender if isinstance(sender, str) else sender.formal_name
    queue_email(
        kind=kind.mail_kind,
        to=colleague.address,
        template=kind.email_template,
        context=kind.get_email_context(response, colleague) | {"passed_by": passed_by},
        recipient=colleague.record,
    )
    if not response.answered_at:
        mark_sent(kind, [response])
    audit.record(response.questionnaire, "requests.change_recipient", data={"request": response.pk})


@transaction.atomic
def erase_answer(*, response: Response, question_name: str = "", user: User | None = None) -> None:
    """Erase one text of a response, even after the close, or else all of it, which is then awaited again."""
    response = requests.lock_request(response)
    if not question_name:
        response.answers = {}
        requests.set_awaited(response)
    elif question_name in response.answers:
        response.answers[question_name] = REDACTED_PLACEHOLDER
    response.save()
    data = {"request": response.pk, "question": question_name}
    audit.record(response.questionnaire, "questionnaires.erase_answer", user=user, data=data)
