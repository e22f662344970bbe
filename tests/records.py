"""What a user reads of one involvement on a record, as plain text."""

from html import unescape

from django.utils.html import conditional_escape, strip_tags

from association.involvements.registry import Line
from association.involvements.story import Story


def to_text(*parts):
    texts = [unescape(strip_tags(conditional_escape(part))) for part in parts if part]
    return " | ".join(texts).replace("\N{NO-BREAK SPACE}", " ")


def read_sentence(sentence):
    return to_text(sentence.text, sentence.status, *sentence.details)


def read_thread(record, user, code):
    story = Story(record, user)
    events = [event for event in story.get_events() if event.code == code]
    return [read_sentence(entry.sentence) for entry in story.get_entries(events)]


def read_held(record, user, code):
    story = Story(record, user)
    involvement = story.involvements.get(code)
    rows = story.get_current_rows(involvement) if involvement else []
    return [read_sentence(involvement.describe(row, story.reading)) for row in rows]


def read_actions(record, user, code):
    """Return {label: URL} for the buttons beside the current rows."""
    story = Story(record, user)
    involvement = story.involvements.get(code)
    actions = involvement.get_actions(story.reading) if involvement else []
    return {action.label: action.url for action in actions}


def read_open_line(record, user):
    return [to_text(item) for item in Story(record, user).get_lines().get(Line.OPEN, [])]
