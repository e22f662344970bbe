"""Ways to read the `Story` of a record as plain text."""

from html import unescape

from django.utils.html import strip_tags

from association.involvements.story import Story


def to_text(markup):
    return " ".join(unescape(strip_tags(markup)).split())


def read_sentence(sentence):
    """Return the text, the status, the details and the actions of a sentence, separated by bars."""
    parts = [sentence.text, sentence.status, *sentence.details]
    parts += [action.label for action in sentence.actions]
    return " | ".join(to_text(part) for part in parts if part)


def read_line(record, user, line):
    """Return the items of one of the five lines, or None if the user does not have it."""
    items = Story(record, user).get_lines().get(line)
    return items and [to_text(item) for item in items]


def read_thread(record, user, *codes):
    story = Story(record, user)
    events = [event for event in story.get_events() if event.code in codes]
    return [read_sentence(entry.sentence) for entry in story.get_entries(events)]


def read_held(record, user, *codes):
    holdings = [
        holding for holding in Story(record, user).get_holdings() if holding.involvement.code in codes
    ]
    return [read_sentence(sentence) for holding in holdings for sentence in holding.sentences]
