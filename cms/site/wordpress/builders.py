"""The pictures, texts and links that page builders (Divi, WPBakery, themes) keep in shortcode attributes.

There are hundreds of modules, but they give their attributes the same few names.
"""

import json
import re
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from html import escape
from urllib.parse import unquote

from cms.site.wordpress.plugins import mark_loss
from cms.site.wordpress.wxr import Export

#: What an attribute holds, from "module attribute". The first alternative that matches wins.
ROLE_PATTERN = re.compile(
    r"""(?P<video> \S*video\S*\s(src|link) )
    | (?P<pictures> \S+\s((\w+_)?(images?|img|photo|logo|portrait)(_url)?|src|gallery_ids) )
    | (?P<url> \S+\s(((button|btn|item)_)?(url|link|href)|link_option_url|audio) )
    | (?P<label> \S+\s(button|btn)_(one_)?(text|title) | \S*(button|btn)\s(title|text) )
    | (?P<heading> \S+\s(title|heading|name|h2) | \S*heading\stext )
    | (?P<text> \S*count\S*\snumber | \S+\s(sub.?(title|head\w*)|h4|text|content|desc(ription)?|details
        |caption|label|position|job(_title)?|role|author|cite|(company|artist|album)(_name)?|value|percent
        |units|currency|sum|per|price|address|phone|email|date(_time)?) )
    | (?P<setting> \S+\s\S*(css|class|style|font|offset|admin_label|alt|title_text|_tablet|_phone|hover)\S* )
    | (?P<other> .* )""",
    re.VERBOSE | re.DOTALL,
)
SETTING_VALUE_PATTERN = re.compile(r"|left|right|center|top|bottom|on|off|yes|no|#|data:.*|@ET-DC@.*")
#: How Divi, then WPBakery, write the characters that would end an attribute.
ESCAPES = {"%22": '"', "%91": "[", "%93": "]", "`{`": "[", "`}`": "]", "``": '"'}
ESCAPE_PATTERN = re.compile("|".join(re.escape(code) for code in ESCAPES))
SENTENCE_PATTERN = re.compile(r"[^\W\d]{2},? [^\W\d]{2}")
#: Fewer words may be a setting, such as "top left".
MIN_LOST_SENTENCE_WORDS = 4


@dataclass(frozen=True)
class ModuleHTML:
    """The HTML that goes before the content of a module, and the link that goes after it."""

    before: str = ""
    after: str = ""


def render_module(name: str, attributes: dict, export: Export, warn: Callable[[str], None]) -> ModuleHTML:
    """Render what the attributes of a module hold.

    `warn` is called for each attribute that looks like a sentence and is left out.
    """
    values = defaultdict(list)
    items = []
    for key, raw in attributes.items():
        value = ESCAPE_PATTERN.sub(lambda match: ESCAPES[match[0]], str(raw))
        if str(raw).startswith("%5B%7B"):  # WPBakery writes slides and rows as URL-encoded JSON.
            with suppress(AttributeError, ValueError):
                modules = [render_module(name, item, export, warn) for item in json.loads(unquote(raw))]
                items += [module.before + module.after for module in modules]
        elif not SETTING_VALUE_PATTERN.fullmatch(value) and (role := ROLE_PATTERN.fullmatch(f"{name} {key}")):
            values["url" if value.startswith("url:") else role.lastgroup].append(value)
    for text in filter(SENTENCE_PATTERN.search, values["other"]):
        if len(text.split()) >= MIN_LOST_SENTENCE_WORDS:
            mark = mark_loss(f"le texte « {text[:150]} » du module « {name} »", warn)
            items.append(f"<p>{mark}</p>")
        else:
            warn(f"Le texte « {text[:150]} » du module « {name} » n’est pas repris.")
    # Divi's counters are percentages unless they say otherwise.
    is_percentage = re.fullmatch(r"et_pb_\w*counter", name) and attributes.get("percent_sign") != "off"
    unit = " %" if is_percentage else ""
    alt = str(attributes.get("alt", ""))
    parts = [_render_pictures(value, alt, export, warn) for value in values["pictures"]]
    parts += [f"<h3>{text}</h3>" for text in values["heading"]]
    parts += [f"<p>{text}{unit}</p>" for text in values["text"]]
    parts += [f'<embed src="{escape(url)}"></embed>' for url in values["video"]]
    link = values["url"][0] if values["url"] else ""
    label = values["label"][0] if values["label"] else ""
    return ModuleHTML(before="".join(parts + items), after=_render_link(link, label))


def _render_link(value: str, label: str) -> str:
    """Return a button, from a URL or from WPBakery's "url:https%3A…|title:Read%20more|target:_blank"."""
    parts = {part: unquote(text) for part, text in re.findall(r"(?:^|\|)(url|title):([^|]*)", value)}
    url = parts.get("url", "" if "|" in value else value)
    label = label or parts.get("title", "")
    link = f'<a href="{escape(url)}">{label or "En savoir plus"}</a>' if url.strip("#") else label
    return f'<div class="wp-block-button">{link}</div>' if link else ""


def _render_pictures(value: str, alt: str, export: Export, warn: Callable[[str], None]) -> str:
    """Return the picture at a URL, or the pictures of the media library that have these numbers."""
    if "/" in value:
        return f'<figure><img src="{escape(value)}" alt="{escape(alt)}"></figure>'
    files = [export.posts.get(int(number)) for number in re.findall(r"\b[1-9]\d{0,17}\b", value)]
    if not all(files):
        warn("Des images ne figurent pas dans l’export.")
    return "".join(
        f'<figure><img src="{escape(file.file_url)}"><figcaption>{escape(file.excerpt)}</figcaption></figure>'
        for file in filter(None, files)
    )
