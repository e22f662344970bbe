"""A tag that names the pending action on the reauthentication pages (« Confirmez que c’est vous »).

It keeps a user from unknowingly confirming an action that somebody else started.
"""

import json

from django import template
from django.http import QueryDict
from django.urls import resolve

from cms.patches.allauth_internals import STATE_SESSION_KEY

register = template.Library()

ACTION_LABELS_BY_URL_NAME = {
    "account_email": "changer les adresses de ce compte",
    "socialaccount_connections": "retirer Pro Santé Connect de ce compte",
    "mfa_add_webauthn": "ajouter à ce compte une clé qui vient d’être présentée",
    "usersessions_list": "fermer des sessions de ce compte",
}


@register.simple_tag(takes_context=True)
def pending_action(context: template.Context) -> str:
    """Describe in French the action that awaits reauthentication in this session, or return ""."""
    state = context["request"].session.get(STATE_SESSION_KEY)
    if state is None:
        return ""
    if "callback" in state:
        return "relier à ce compte une carte ou une application Pro Santé Connect"
    pending_request = json.loads(state["request"])
    url_name = resolve(pending_request["path_info"]).url_name
    post_data = QueryDict(pending_request["POST"])
    if url_name == "account_email" and "action_add" in post_data:
        return f"ajouter à ce compte l’adresse {post_data.get('email', '')}"
    return ACTION_LABELS_BY_URL_NAME.get(url_name, "terminer l’action en cours")
