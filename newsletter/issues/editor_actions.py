"""Action buttons at the top of the page editor of an issue."""

from typing import NamedTuple

from django.urls import reverse
from wagtail.admin.panels import Panel


class EditorAction(NamedTuple):
    """A button of the issue editor.

    Attributes:
        url_name: The name of a URL that takes the ID of the issue.
        permission: The permission required to see the button. Empty shows it to every editor.
    """

    url_name: str
    label: str
    icon: str
    permission: str = ""
    main: bool = False


EDITOR_ACTIONS = (
    EditorAction("issue_new_content", "Ajouter des contenus", "plus"),
    EditorAction("issue_duplicate", "Dupliquer", "copy"),
    EditorAction(
        "issue_save_as_template", "Enregistrer comme modèle", "clipboard-list", "issues.change_newsletter"
    ),
    EditorAction("issue_send_test", "Envoyer un test", "view", "sending.add_campaign"),
    EditorAction("issue_prepare_campaign", "Préparer l’envoi", "mail", "sending.add_campaign", main=True),
)


class EditorActionsPanel(Panel):
    """Panel that shows the action buttons once the issue has been saved."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "backoffice/issues/editor_actions.html"

        def get_context_data(self, parent_context=None):
            issue, user = self.instance, self.request.user
            actions = [
                (action, reverse(action.url_name, args=[issue.pk]))
                for action in EDITOR_ACTIONS
                if issue.pk and (not action.permission or user.has_perm(action.permission))
            ]
            return super().get_context_data(parent_context) | {"actions": actions}
