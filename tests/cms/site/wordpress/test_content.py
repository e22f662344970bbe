"""Tests of the conversion of WordPress content to blocks, which needs no database."""

import lxml.html
import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.core.errors import BusinessRuleError
from cms.site.wordpress.plan import Plan
from cms.site.wordpress.wxr import read_export
from tests.wordpress_export import SITE, UPLOADS, make_attachment, make_export, make_item


def convert(content):
    """Return the (type, value) of each block, and the notes on one line."""
    items = [
        make_item(1, "Essai", "/essai/", content),
        make_attachment(2, "a-scaled.png"),
        make_attachment(3, "b.pdf"),
        make_item(4, "Documents", "/documents/", f'<a href="{UPLOADS}/b.pdf">Guide</a>'),
    ]
    plan = Plan(read_export(make_export(items).read()), ["a-scaled.png", "b.pdf"], {})
    blocks = plan.convert(plan.posts[0], lambda source: 7)
    return [(block["type"], block["value"]) for block in blocks], " ".join(note[2] for note in plan.notes)


@pytest.mark.parametrize(
    ("content", "html", "note"),
    [
        ("Un\ndeux\n\nTrois [1] [sic]", "<p>Un<br/>deux</p><p>Trois [1] [sic]</p>", ""),
        (
            "<h1>A</h1>\n<ul>\n<li>b<ol><li>c</li></ol></li>\n</ul>",
            "<h2>A</h2><ul><li>b<ol><li>c</li></ol></li></ul>",
            "",
        ),
        ("10<sup>9</sup> et PSA < 4", "<p>10<sup>9</sup> et PSA &lt; 4</p>", ""),
        ("<del>50</del>5 mg", "<p>5 mg</p>", "barré"),
        ('<a href="javascript:x()" onclick="x()">a</a><script>x()</script>', "<p>a</p>", "script"),
        (f'<a href="{SITE}/essai">a</a>', '<p><a linktype="page" id="7">a</a></p>', ""),
        (f'<a href="{SITE}//ailleurs.invalid/">a</a>', '<p><a href="/ailleurs.invalid/">a</a></p>', ""),
        (f'<a href="{UPLOADS}/c.pdf">c</a>', '<p><a href="/wp-content/uploads/c.pdf">c</a></p>', "manquant"),
        (
            '[vc_row][vc_column width="1/2"]a[/vc_column][vc_column]b[/vc_column][/vc_row]',
            "<p>a</p><p>b</p>",
            "",
        ),
        ('[toggle title="T"]a[/toggle]', "<h3>T</h3><p>a</p>", "[toggle"),
        ('[button url="https://x.invalid/"]a[/button]', '<p><a href="https://x.invalid/">a</a></p>', ""),
        (
            f'<table><tr><td>a</td><td><a href="{UPLOADS}/b.pdf">b</a></td></tr></table>',
            '<ul><li>a – <a linktype="document" id="7">b</a></li></ul>',
            "tableau",
        ),
    ],
)
def test_text_keeps_its_meaning_or_is_reported(content, html, note):
    blocks, notes = convert(content)
    assert blocks == [("paragraph", html)]
    assert note in notes and bool(note) == bool(notes)


@pytest.mark.parametrize(
    ("content", "kind"),
    [
        (f'<img src="{UPLOADS}/a-300x200.png">', "picture"),
        (f'[pdf-embedder url="{UPLOADS}/b.pdf"]', "document"),
        ('<iframe src="//www.youtube.com/embed/abc?rel=0"></iframe>', "video"),
        ("[embed]https://vimeo.com/12[/embed]", "video"),
        ("<blockquote><p>Ensemble.</p><cite>Éva</cite></blockquote>", "quote"),
        ("<details><summary>Q</summary><p>R</p></details>", "accordion"),
        ('<div class="wp-block-button"><a href="/essai/">Lire</a></div>', "button"),
    ],
)
def test_markup_becomes_its_block(content, kind):
    blocks, notes = convert(content)
    assert ([block[0] for block in blocks], notes) == ([kind], "")


TAGS = [
    "p",
    "b",
    "a href='/x'",
    "ul",
    "li",
    "h2",
    "table",
    "tr",
    "td",
    "figure",
    "details",
    "div",
    "blockquote",
]
FRAGMENTS = [*(f"<{tag}>" for tag in TAGS), *(f"</{tag.split()[0]}>" for tag in TAGS), "\n\n", " mot "]


@given(st.lists(st.sampled_from([*FRAGMENTS, *[" mot "] * 8]), max_size=14).map("".join))
def test_no_word_is_lost_whatever_the_nesting(content):
    assert str(convert(content)[0]).count("mot") == lxml.html.fromstring(
        f"<body>.{content}"
    ).text_content().count("mot")


@pytest.mark.parametrize("content", [b"", b"a;b", b"<rss><channel/></rss>", make_export([]).read()[:-20]])
def test_other_files_are_refused(content):
    with pytest.raises(BusinessRuleError, match="pas un export WordPress"):
        read_export(content)


def test_document_that_no_page_cites_stays_private():
    items = [
        make_attachment(1, "cite.pdf"),
        make_attachment(2, "salaires.pdf"),
        make_item(3, "Documents", "/documents/", f'<a href="{UPLOADS}/cite.pdf">Guide</a>'),
    ]
    plan = Plan(read_export(make_export(items).read()), ["cite.pdf", "salaires.pdf"], {})
    assert {file.member: file.is_private for file in plan.files.values()} == {
        "cite.pdf": False,
        "salaires.pdf": True,
    }
