"""HTML checks that need no external validator: nesting, ids, references, headings and attributes."""

from html.parser import HTMLParser

VOID = frozenset(
    ["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"]
)
#: Elements not allowed in a paragraph: the browser would close the paragraph first.
BLOCKS = frozenset(
    [
        *("address", "article", "aside", "blockquote", "details", "div", "dl", "fieldset", "figure"),
        *("footer", "form", "h1", "h2", "h3", "h4", "h5", "h6", "header", "hr", "main", "nav", "ol"),
        *("p", "pre", "section", "table", "ul"),
    ]
)
#: The only children allowed in each of these elements.
CHILDREN = {
    "ul": {"li", "script", "template"},
    "ol": {"li", "script", "template"},
    "dl": {"dt", "dd", "div", "script", "template"},
    "table": {"caption", "colgroup", "thead", "tbody", "tfoot"},
    "thead": {"tr"},
    "tbody": {"tr"},
    "tfoot": {"tr"},
    "tr": {"th", "td"},
    "select": {"option", "optgroup", "hr"},
}
INTERACTIVE = frozenset(["a", "button", "select", "textarea", "label", "details", "summary", "input"])
ID_REFERENCE_ATTRIBUTES = ("for", "aria-labelledby", "aria-describedby", "aria-controls", "headers", "list")


class _MarkupChecker(HTMLParser):
    def __init__(self):
        super().__init__()
        self.open = []
        self.wrong = []
        self.ids = []
        self.pointed = []
        self.levels = []
        self.seen = set()

    def handle_starttag(self, tag, attributes):
        names = [name for name, _ in attributes]
        values = dict(attributes)
        self._place(tag)
        self.seen.add(tag)
        if len(names) != len(set(names)):
            self.wrong.append(f"<{tag}> has an attribute twice")
        if "style" in values or any(name.startswith("on") for name in names):
            self.wrong.append(f"<{tag}> has a style or a handler of its own")
        if tag == "img" and "alt" not in values:
            self.wrong.append("an image has no alt")
        if tag == "img" and not {"width", "height"} <= values.keys():
            self.wrong.append(f"an image has no size: {values.get('src')}")
        if tag == "a" and not values.get("href"):
            self.wrong.append("a link leads nowhere")
        if tag == "html" and values.get("lang") != "fr":
            self.wrong.append("the page does not say that it is in French")
        if "id" in values:
            self.ids.append(values["id"])
        self.pointed += [
            key for name in ID_REFERENCE_ATTRIBUTES if name in values for key in values[name].split()
        ]
        if tag[0] == "h" and tag[1:].isdigit():
            self.levels.append(int(tag[1:]))
        if tag not in VOID:
            self.open.append(tag)

    def handle_startendtag(self, tag, attributes):
        self.handle_starttag(tag, attributes)
        if tag not in VOID:
            self.open.pop()

    def handle_endtag(self, tag):
        if tag in VOID:
            self.wrong.append(f"</{tag}> closes what has no end")
        elif not self.open or self.open[-1] != tag:
            self.wrong.append(f"</{tag}> comes inside <{self.open[-1] if self.open else ''}>")
            if tag in self.open:
                while self.open.pop() != tag:
                    pass
        else:
            self.open.pop()

    def _place(self, tag):
        parent = self.open[-1] if self.open else ""
        if parent in CHILDREN and tag not in CHILDREN[parent]:
            self.wrong.append(f"<{tag}> stands right in <{parent}>")
        if "p" in self.open and tag in BLOCKS:
            self.wrong.append(f"<{tag}> stands in a paragraph")
        if tag in INTERACTIVE and any(ancestor in ("a", "button") for ancestor in self.open):
            self.wrong.append(f"<{tag}> stands in a link or a button")


def find_markup_errors(html):
    """Return a short message for each markup error in a page."""
    checker = _MarkupChecker()
    checker.feed(html)
    checker.close()
    errors = [*checker.wrong, *(f"<{tag}> is not closed" for tag in checker.open)]
    errors += [f"the id {key} is there twice" for key in {k for k in checker.ids if checker.ids.count(k) > 1}]
    errors += [f"nothing has the id {key}" for key in set(checker.pointed) - set(checker.ids)]
    if checker.levels.count(1) != 1:
        errors.append(f"{checker.levels.count(1)} headings of the first level")
    errors += [
        f"h{below} comes after h{above}"
        for above, below in zip(checker.levels, checker.levels[1:], strict=False)
        if below > above + 1
    ]
    errors += [f"no <{tag}>" for tag in ("title", "main") if tag not in checker.seen]
    return errors
