"""The answers that a person owes, on the home page of Mon espace."""

from django.http import HttpRequest

from association.people.espace.registry import EspacePanel, register_espace_panel
from cms.requests.sending import get_owed_answers


@register_espace_panel(order=10)
def owed_answers(request: HttpRequest) -> list[EspacePanel]:
    person = getattr(request.user, "person", None)
    if person is None:
        return []
    return [
        EspacePanel(
            answer.title,
            "Le réseau attend votre réponse.",
            answer.path,
            action=answer.kind.button_label,
            due=answer.deadline,
        )
        for answer in get_owed_answers(person)
    ]
