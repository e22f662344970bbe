"""Expansion into plain HTML of what WordPress computes on display: shortcodes, dynamic blocks, paragraphs."""

import re
from base64 import b64decode
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from html import escape
from urllib.parse import unquote

from cms.site.wordpress import plugins, restrictions, tablepress
from cms.site.wordpress.builders import ModuleHTML, render_module
from cms.site.wordpress.wxr import Export, Post

#: A shortcode, or else an HTML tag, whose brackets are not shortcodes.
SHORTCODE_PATTERN = re.compile(r"\[(/?)([a-zA-Z][\w-]{0,60})(\s[^\[\]]*)?/?\]|<[a-z!][^<>]*>", re.ASCII)
ATTRIBUTE_PATTERN = re.compile(r"""([\w-]{1,60})=(?:"([^"]*)"|'([^']*)'|([^\s\]]+))""")
#: What comes before and after a shortcode that is alone in its paragraph.
PARAGRAPH_START_PATTERN = re.compile(r"(^|<p\b[^<>]*>|</(p|h\d|[uo]l|div)>|<hr>|-->|_text\])\s*$")
PARAGRAPH_END_PATTERN = re.compile(r"\s*($|</p>|<(p|h\d|[uo]l|div)\b|<hr>|<!--|\[/)")
REUSABLE_BLOCK_PATTERN = re.compile(r'<!-- wp:block \{"ref":(\d{1,18})[^>]*/-->')
#: WPBakery encodes raw HTML twice.
RAW_HTML_PATTERN = re.compile(
    r"\[vc_raw_html[^\[\]]*\]((?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?)\[/vc_raw_html\]", re.ASCII
)
#: The modules that only arrange others, or draw a line or a space.
LAYOUT_PATTERN = re.compile(
    r"(\w+_)?(section|container|row|columns?|text|separator|divider|spacer|space|tabs|accordion|counters|tables)"
    r"(_inner)?|(one|two|three)_(half|thirds?|fourths?)(_last)?"
)
#: The modules that are known to display what they enclose to everybody. Any other may be a restriction.
DISPLAY_PATTERN = re.compile(
    r"^(et_pb|vc|fusion|su|av)_|(^|[_-])(toggle|spoiler|tab|box|(block|pull)?quote|button|slider?|heading|title|list"
    r"|item|alert|note|icon|image|testimonial|code|table|g?map|cta|caption|dropcap|highlight|tooltip)s?$"
)
INLINE_PATTERN = re.compile("dropcap|highlight|tooltip")
FORM_PATTERN = re.compile(r"form(?![a-z]{2})|contact_field|signup|login|newsletter")
MEDIA_SHORTCODES = {"audio", "video", "embed", "youtube", "pdf-embedder", "embeddoc", "gview"}
#: A shorter word in brackets, such as "[sic]", is text even if it is alone in its paragraph.
MIN_BARE_NAME_LENGTH = 4
BLOCK_TAGS = (
    "address|article|aside|blockquote|center|dd|details|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr"
    "|li|main|nav|ol|p|pre|section|summary|table|tbody|td|tfoot|th|thead|tr|ul"
)
SPACE_AROUND_BLOCK_PATTERN = re.compile(rf"(?:(?<!\s)\s+)?(</?(?:{BLOCK_TAGS})\b[^<>]*>)\s*", re.IGNORECASE)


def expand_content(post: Post, export: Export, warn: Callable[[str], None]) -> str:
    """Return the HTML of a post, calling `warn` with a French sentence for each part that is left out.

    A passage that visitors could not see starts with `restrictions.HIDDEN_START`, and the lost content of a
    plugin leaves a mark that starts with `plugins.MARK_START`.
    """

    def expand_reusable_block(match: re.Match[str]) -> str:
        block = export.posts.get(int(match[1]))
        return block.content if block else match[0]

    html = REUSABLE_BLOCK_PATTERN.sub(expand_reusable_block, post.content)
    html = RAW_HTML_PATTERN.sub(lambda match: unquote(b64decode(match[1].replace("_", "/"))), html)
    html = plugins.mark_empty_blocks(tablepress.replace_empty_blocks(html), warn)
    if "<!-- wp:" not in post.content or "[et_pb_" in html:
        html = _mark_line_breaks(html)
    html = plugins.mark_forms(_expand_shortcodes(html, post, export, warn), warn)
    html += plugins.mark_custom_fields(post, warn)
    return restrictions.HIDDEN_MARKUP_PATTERN.sub(rf"\g<0>{restrictions.HIDDEN_START} ", html)


def _mark_line_breaks(html: str) -> str:
    """Mark up the classic editor's text, where a blank line ends a paragraph and a newline is a break."""
    html = SPACE_AROUND_BLOCK_PATTERN.sub(r"\1", html)
    html = re.sub(r"<[^<>]*>|\[[^\[\]]*\]", lambda tag: tag[0].replace("\n", " "), html)
    html = re.sub(r"\n\s*\n", "<hr>", html)
    return re.sub(r"(<br ?/?>)?\n", "<br>", html)


def _expand_shortcodes(
    html: str, post: Post, export: Export, warn: Callable[[str], None], is_in_cell: bool = False
) -> str:
    opened = defaultdict(list)
    closings = {}
    for match in SHORTCODE_PATTERN.finditer(html):
        slash, name, _ = match.groups()
        if not slash:
            opened[name].append(match)
        elif opened[name]:
            opening = opened[name].pop()
            closings[opening.start()] = match.start()
    endings: dict[int, str] = {}

    def expand(match: re.Match[str]) -> str:
        name = match[2]
        closing = closings.get(match.start())
        attributes = _read_attributes(name, match[3] or "")
        if match.start() in endings:
            return endings[match.start()]
        if not closing and not _looks_like_shortcode(match, attributes, is_in_cell):
            return match[0]  # Ordinary text, such as "[sic]", is unchanged.
        if match[1]:
            return "<hr>"  # A closing without an opening displayed nothing.
        if name == "table" and "id" in attributes and not (closing or is_in_cell):
            expand_cell = partial(_expand_shortcodes, post=post, export=export, warn=warn, is_in_cell=True)
            return f"<hr>{tablepress.render_table(attributes, export, expand_cell, warn)}<hr>"
        content = re.sub("<input[^<>]*>", "", html[match.end() : closing]).strip() if closing else ""
        before, after = _render_shortcode(name, attributes, content, post, export, warn)
        if restrictions.find_restricting_key(attributes) or (content and _may_restrict(name, attributes)):
            before = f"<p>{restrictions.HIDDEN_START}</p>{before}"
            after = f"{after}<p>{restrictions.HIDDEN_END}</p>"
        endings[closing or -1] = after
        return before if closing else before + after

    return SHORTCODE_PATTERN.sub(expand, html)


def _read_attributes(name: str, text: str) -> dict[str, str]:
    attributes = {key: "".join(values) for key, *values in ATTRIBUTE_PATTERN.findall(text)}
    if name in MEDIA_SHORTCODES and (url := re.match(r"\s+(https?://\S+)", text)):
        attributes["src"] = url[1]  # The former syntax is [audio https://…].
    return attributes


def _looks_like_shortcode(match: re.Match[str], attributes: dict[str, str], is_in_cell: bool) -> bool:
    """Tell a shortcode that has no closing from words in brackets, such as "[sic]" or "[sous-groupe]"."""
    name = match[2]
    before = match.string[max(0, match.start() - 200) : match.start()]
    if not name or before.endswith("["):  # WordPress displays "[[gallery]]" as text.
        return False
    if name == "gallery" or name in MEDIA_SHORTCODES or match[0].endswith("/]"):
        return True
    # In "[soit p=0,03]" or "[avec HR=0,7]", the key is a symbol.
    if re.search("[a-zA-Z]_[a-zA-Z]|^wp", name) or any(key.islower() and len(key) > 1 for key in attributes):
        return True
    has_words = bool(re.search(r"[^\d\s]", match[3] or ""))
    if has_words or is_in_cell or not name.islower() or len(name) < MIN_BARE_NAME_LENGTH:
        return False
    return bool(
        PARAGRAPH_START_PATTERN.search(before) and PARAGRAPH_END_PATTERN.match(match.string, match.end())
    )


def _may_restrict(name: str, attributes: dict[str, str]) -> bool:
    """Tell whether a module may have kept from visitors what it encloses."""
    is_known = DISPLAY_PATTERN.search(name) or LAYOUT_PATTERN.fullmatch(name) or name in MEDIA_SHORTCODES
    # A module with a picture presents somebody or something, even if it is named "member".
    if "image" in attributes:
        return False
    if restrictions.WORD_PATTERN.search(name):
        return True
    return not is_known and "title" not in attributes


def _render_shortcode(
    name: str,
    attributes: dict[str, str],
    content: str,
    post: Post,
    export: Export,
    warn: Callable[[str], None],
) -> tuple[str, str]:
    """Return the HTML that replaces the opening of a shortcode, and the HTML that replaces its closing."""
    urls = [value for value in attributes.values() if value.startswith(("http://", "https://", "/"))]
    if name in ("caption", "wp_caption"):
        return '<figure class="wp-caption">', f"{attributes.get('caption', '')}</figure>"
    if name == "gallery":
        attached = (
            str(file.id) for file in export.posts.values() if file.parent_id == post.id and file.file_url
        )
        attributes = {"images": attributes.get("ids") or attributes.get("include") or ",".join(attached)}
    if name in MEDIA_SHORTCODES and (urls or content):
        opening = f'<embed src="{escape(urls[0])}"></embed>' if urls else "<hr>"
        return opening, "<hr>"
    if INLINE_PATTERN.search(name) and content:
        return "", ""
    if name.endswith("button") and urls and content:
        return f'<a href="{escape(urls[0])}">', "</a>"
    if is_layout := LAYOUT_PATTERN.fullmatch(name):
        attributes = {key: value for key, value in attributes.items() if "background" not in key}
    module = ModuleHTML() if FORM_PATTERN.search(name) else render_module(name, attributes, export, warn)
    is_empty = not (module.before or module.after or is_layout)
    # A number names a record of the plugin, such as a slide show, of which the module has at most the title.
    record_id = attributes.get("id", "").rstrip("/")
    mark = ""
    if not content and (is_empty or record_id.isdecimal()):
        mark = _report_module(name, record_id, warn)
    return f"<hr>{module.before}{mark}", f"{module.after}<hr>"


def _report_module(name: str, record_id: str, warn: Callable[[str], None]) -> str:
    """Report a module that has no equivalent. Return its mark, or "" if it is a decoration."""
    if plugins.DECORATION_PATTERN.search(name):
        warn(f"Le module « {name} » n’a pas d’équivalent : il n’est pas repris.")
        return ""
    number = f" n° {record_id[:20]}" if record_id else ""
    return plugins.mark_loss(f"le module « {name} »{number}", warn)
