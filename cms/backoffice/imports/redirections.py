"""Wagtail's own import of redirections reads its file as ours do: checked first, whatever program wrote it.

Wagtail opens whatever it is given: a workbook of a kilobyte that claims a million rows took all the memory.
"""

from django.core.exceptions import ValidationError
from wagtail.contrib.redirects.base_formats import Dataset

from cms.backoffice.errors import Refusal
from cms.backoffice.imports.checking import MAX_BYTES, SMALL_TEXT, check_file
from cms.backoffice.imports.reading import kind_of_content, read_table

#: Wagtail shows them all on one page, the empty ones too.
MOST_CELLS = 20_000
TOO_LONG = "Ce fichier est trop long pour être lu d’un coup\u00a0: découpez-le."


def read_by_our_reader(form, formats):
    """form: the one Wagtail takes the file by; formats: the classes that read it."""
    form.base_fields["import_file"].validators.append(_check)
    for one in formats:
        one.is_binary = lambda self: True
        one.get_read_mode = lambda self: "rb"
        one.create_dataset = lambda self, content: _dataset(content)


def _check(file):
    """Refuse, in a sentence, a file that cannot be read: Wagtail would say the name of the error."""
    content = file.read(MAX_BYTES + 1)
    try:
        if not check_file(file.name, content).is_small:
            raise Refusal(TOO_LONG)
        _dataset(content)
    except Refusal as refusal:
        raise ValidationError(str(refusal)) from None


def _dataset(content):
    table = read_table(kind_of_content(content), content, most_text=SMALL_TEXT)
    if len(table.lines) * len(table.headings) > MOST_CELLS:
        raise Refusal(TOO_LONG)
    return Dataset([[line.cells[name] for name in table.headings] for line in table.lines], table.headings)
