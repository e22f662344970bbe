"""Expansion into plain HTML of what WordPress computes on display: shortcodes, dynamic blocks, paragraphs."""

import re
from collections.abc import Callable
from html import escape

from cms.site.wordpress.wxr import Export, Post

SHORTCODE_PATTERN = re.compile(r"\[(/?)([a-z][a-z0-9_-]{0,60})(\s[^\[\]]{0,5000})?/?\]")
ATTRIBUTE_PATTERN = re.compile(r"""([\w-]{1,60})=(?:"([^"]*)"|'([^']*)'|([^\s\]]+))""")
#: A Gutenberg block that has no saved HTML: <!-- wp:latest-posts {"postsToShow":3} /-->.
DYNAMIC_BLOCK_PATTERN = re.compile(r"<!-- wp:([\w/-]+) (\{[^>]*\} )?/-->")
REUSABLE_BLOCK_PATTERN = re.compile(r'<!-- wp:block \{"ref":(\d{1,18})[^>]*/-->')
#: The rows, columns and text containers of Divi, WPBakery and Avada, and of themes.
LAYOUT_PATTERN = re.compile(
    r"(et_pb_|vc_|fusion_(builder_)?|su_)?(section|container|row|columns?|text|separator|divider|spacer"
    r"|empty_space)(_inner|_text)?|(one|two|three)_(half|thirds?|fourths?)(_last)?"
)
MEDIA_SHORTCODES = {"audio", "video", "embed", "youtube", "pdf-embedder", "embeddoc", "gview"}
BLOCK_TAGS = (
    "address|article|aside|blockquote|center|dd|details|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr"
    "|li|main|nav|ol|p|pre|section|summary|table|tbody|td|tfoot|th|thead|tr|ul"
)
SPACE_AROUND_BLOCK_PATTERN = re.compile(rf"(?:(?<!\s)\s+)?(</?(?:{BLOCK_TAGS})\b[^<>]*>)\s*", re.IGNORECASE)


def expand_content(post: Post, export: Export, warn: Callable[[str], None]) -> str:
    """Return the HTML of a post, calling `warn` with a French sentence for each part that is left out."""

    def expand_reusable_block(match: re.Match[str]) -> str:
        block = export.posts.get(int(match[1]))
        return block.content if block else match[0]

    html = REUSABLE_BLOCK_PATTERN.sub(expand_reusable_block, post.content)
    for name, _ in DYNAMIC_BLOCK_PATTERN.findall(html):
        warn(f"Le bloc « {name} » n’a pas d’équivalent : il n’est pas repris.")
    if "<!-- wp:" not in html:
        html = _mark_line_breaks(html)
    return SHORTCODE_PATTERN.sub(lambda match: _expand_shortcode(match, post, export, warn), html)


def _mark_line_breaks(html: str) -> str:
    """Mark up the classic editor's text, where a blank line ends a paragraph and a newline is a break."""
    html = SPACE_AROUND_BLOCK_PATTERN.sub(r"\1", html)
    html = re.sub(r"<[^<>]*>|\[[^\[\]]*\]", lambda tag: tag[0].replace("\n", " "), html)
    html = re.sub(r"\n\s*\n", "<hr>", html)
    return re.sub(r"(<br ?/?>)?\n", "<br>", html)


def _expand_shortcode(match: re.Match[str], post: Post, export: Export, warn: Callable[[str], None]) -> str:
    is_closing, name = bool(match[1]), match[2]
    is_enclosing = f"[/{name}]" in match.string
    attributes = {key: "".join(values) for key, *values in ATTRIBUTE_PATTERN.findall(match[3] or "")}
    urls = [value for value in attributes.values() if value.startswith(("http://", "https://", "/"))]
    if name in ("caption", "wp_caption"):
        return "</figure>" if is_closing else '<figure class="wp-caption">'
    if name in ("gallery", "vc_gallery", "vc_single_image"):
        ids = re.findall(r"\d{1,18}", "".join(attributes.get(key, "") for key in ("ids", "images", "image")))
        attached = [file.id for file in export.posts.values() if file.parent_id == post.id and file.file_url]
        return "" if is_closing else _render_gallery([*map(int, ids)] or attached, export, warn)
    if name in MEDIA_SHORTCODES:
        return f'<embed src="{escape(urls[0])}"></embed>' if urls else "<hr>"
    if LAYOUT_PATTERN.fullmatch(name) and (is_closing or attributes or "_" in name or is_enclosing):
        return "<hr>"
    if not (attributes or re.search("[a-z][_-][a-z]", name) or is_enclosing):
        return match[0]  # This is ordinary text in brackets, such as "[sic]".
    if name.endswith("button") and urls and is_enclosing:
        return f'<a href="{escape(urls[0])}">'
    if is_closing:
        return "</a>" if name.endswith("button") else ""
    warn(
        f"Le module WordPress {match[0][:150]} n’a pas d’équivalent : seul le texte qu’il entoure est repris."
    )
    return f"<h3>{escape(attributes['title'])}</h3>" if is_enclosing and attributes.get("title") else ""


def _render_gallery(ids: list[int], export: Export, warn: Callable[[str], None]) -> str:
    files = [export.posts[pk] for pk in ids if pk in export.posts]
    if len(files) < len(ids) or not ids:
        warn("Des images d’une galerie ne figurent pas dans l’export.")
    return "".join(
        f'<figure><img src="{escape(file.file_url)}"><figcaption>{escape(file.excerpt)}</figcaption></figure>'
        for file in files
    )
