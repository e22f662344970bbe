"""Helpers that read a form from a page as a browser would submit it."""

from collections import defaultdict

import lxml.html
from django.http import HttpResponse


def read_form(page: HttpResponse, having: str = "form_snapshot") -> dict[str, list[str]]:
    """Return what the first form that has a field of this name submits if it is left untouched."""
    form = lxml.html.fromstring(page.text).xpath("//form[.//*[@name=$name]]", name=having)[0]
    data = defaultdict(list)
    for name, value in form.form_values():
        if "__prefix__" not in name:
            data[name].append(value)
    for empty in form.xpath(".//input[@type='hidden' and @name and not(@value)]"):
        data.setdefault(empty.name, [""])
    return dict(data)


def answer_conflicts(page: HttpResponse, answer: str) -> dict[str, list[str]]:
    """Return the form of a page with "stored", "submitted" or "both" chosen for each of its conflicts."""
    names = lxml.html.fromstring(page.text).xpath("//*[@class='edit-conflict']//input/@name")
    assert names, "the page shows no conflict"
    return read_form(page, having=names[0]) | {name: [answer] for name in names}
