"""Action buttons at the top of the page editor of an issue."""

from typing import NamedTuple

from django.urls import reverse
from wagtail.admin.panels import Panel

#: The permission to test, send and schedule an issue.
SEND_PERMISSION = "sending.approve_campaign"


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


EDITOR_ACTIONS = (
    EditorAction("issue_new_content", "Ajouter des contenus", "plus"),
    EditorAction("issue_duplicate", "Dupliquer", "copy"),
    EditorAction(
        "issue_save_as_template", "Enregistrer comme modèle", "clipboard-list", "issues.change_newsletter"
    ),
)


class EditorActionsPanel(Panel):
    """Panel that shows the action buttons of a saved issue, the state of its sending and its results."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "newsletter/issues/backoffice/editor_actions.html"

        class Media:
            css = {"all": ["newsletter/backoffice.css"]}

        def get_context_data(self, parent_context=None):
            issue = self.instance
            user = self.request.user
            actions = [
                (action, reverse(action.url_name, args=[issue.pk]))
                for action in EDITOR_ACTIONS
                if issue.pk and (not action.permission or user.has_perm(action.permission))
            ]
            # Saving would give a published issue a draft that nobody wrote, and fails on a locked page.
            saves_draft = (
                actions
                and issue.has_unpublished_changes
                and not issue.permissions_for_user(user).page_locked()
            )
            return super().get_context_data(parent_context) | {
                "actions": actions,
                "saves_draft": saves_draft,
                "can_send": user.has_perm(SEND_PERMISSION),
            }
