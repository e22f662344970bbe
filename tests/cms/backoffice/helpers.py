"""Helpers that build back-office form data and read responses."""

from django.contrib.messages import get_messages

from tests.queries import CapturedQueries


def get_edit_data(client, url, **changes):
    """Return the POST data of the edit form, with the given changes."""
    form = client.get(url).context["form"]
    data = {name: form.get_initial_for_field(field, name) for name, field in form.fields.items()}
    data = {name: value for name, value in data.items() if value not in (None, False)}
    for prefix, formset in getattr(form, "formsets", {}).items():
        data |= {f"{prefix}-TOTAL_FORMS": 0, f"{prefix}-INITIAL_FORMS": len(formset.forms)}
    return data | changes


def get_html(response):
    """Return the response body with non-breaking spaces replaced by ordinary ones."""
    return response.text.replace("\u00a0", " ").replace("\u202f", " ")


def get_actions(response):
    """Return the actions that a detail page shows, except its header buttons, such as « Modifier »."""
    context = response.context_data
    view = context["view"]
    header_urls = {button.url for button in (*view.header_buttons, *view.get_header_more_buttons())}
    actions = filter(None, [context["primary_action"], *context["other_actions"]])
    return [action for action in actions if action["url"] not in header_urls]


def get_messages_text(response):
    """Return the messages that the next page would show, without fetching it."""
    return " ".join(map(str, get_messages(response.wsgi_request)))


def count_queries(client, url):
    """Count the queries of one request. The caller has made another before, which fills one-time lookups."""
    with CapturedQueries() as queries:
        assert client.get(url).status_code == 200, url
    return len(queries)
