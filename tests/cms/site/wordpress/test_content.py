"""Tests of the conversion of WordPress content to blocks, which needs no database."""

import lxml.html
import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.core.errors import BusinessRuleError
from cms.site.pages.editing.placeholders import UNFILLED_PLACEHOLDER_PATTERN
from cms.site.wordpress.plan import INCOMPLETE_NOTE, Location, Plan, Section
from cms.site.wordpress.wxr import read_export
from tests.wordpress_export import SITE, UPLOADS, make_attachment, make_export, make_item, make_meta


def convert(content):
    """Return the (type, value) of each block, and the notes on one line."""
    items = [
        make_item(1, "Essai", "/essai/", content),
        make_attachment(2, "a-scaled.png"),
        make_attachment(3, "b.pdf"),
        make_item(
            4, "Documents", "/documents/", f'<a href="{UPLOADS}/b.pdf">Guide</a><img src="{UPLOADS}/a.png">'
        ),
    ]
    plan = Plan(read_export(make_export(items).read()), ["a-scaled.png", "b.pdf"], {})
    blocks = plan.convert(plan.posts[0], lambda source: Location(7, "/ici/"))
    return [(block["type"], block["value"]) for block in blocks], " ".join(note[3] for note in plan.notes)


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
            "colonnes",
        ),
        ('[toggle title="T"]a[/toggle]', "<h3>T</h3><p>a</p>", ""),
        ("J1\x0b5 mg, J2\x0c5 mg, J3&#11;5 mg", "<p>J1 5 mg, J2 5 mg, J3 5 mg</p>", "remplacés"),
        ("J1[su_spacer]5 mg[su_share]", "<p>J1</p><p>5 mg</p>", "su_share"),
        (
            'a[wpdm_package id="5"]b',
            "<p>a</p><p>[à compléter : le module « wpdm_package » n° 5 n’est pas repris]</p><p>b</p>",
            "wpdm_package",
        ),
        ("[dropcap]L[/dropcap]e soin [IC p=0,03]", "<p>Le soin [IC p=0,03]</p>", ""),
        (
            '[et_pb_number_counter title="sites" number="180" percent_sign="off"]',
            "<h3>sites</h3><p>180</p>",
            "colonnes",
        ),
        ('[et_pb_circle_counter number="80"][/et_pb_circle_counter]', "<p>80\u00a0%</p>", "colonnes"),
        ('[vc_custom_heading text="Le ``soin``" font_container="tag:h2"]', '<h3>Le "soin"</h3>', "colonnes"),
        ("[vc_raw_html]JTNDYiUzRWElM0MlMkZiJTNF[/vc_raw_html]", "<p><b>a</b></p>", "colonnes"),
        ('[theme_steps items="%5B%7B%22title%22%3A%22Un%22%7D%5D"]', "<h3>Un</h3>", ""),
        ('[theme_card title="T" slogan="Tous ensemble"]', "<h3>T</h3>", "Tous ensemble"),
        ('[button url="https://x.invalid/"]a[/button]', '<p><a href="https://x.invalid/">a</a></p>', ""),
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
        ('<img src="https://cdn.invalid/x/wp-content/uploads/sites/2/a.png">', "picture"),
        (f'[theme_image src="{UPLOADS}/a.png"]', "picture"),
        ('[theme_video src="https://vimeo.com/12"]', "video"),
        ('[theme_btn title="Lire" link="url:%2Fessai%2F|target:_blank"]', "button"),
        (f'[pdf-embedder url="{UPLOADS}/b.pdf"]', "document"),
        ('<iframe src="//www.youtube.com/embed/abc?rel=0"></iframe>', "video"),
        ("[embed]https://vimeo.com/12[/embed]", "video"),
        ("[youtube https://youtu.be/abc]", "video"),
        ("<blockquote><p>Ensemble.</p><cite>Éva</cite></blockquote>", "quote"),
        ("<details><summary>Q</summary><p>R</p></details>", "accordion"),
        ('<div class="wp-block-button"><a href="/essai/">Lire</a></div>', "button"),
    ],
)
def test_markup_becomes_its_block(content, kind):
    blocks, notes = convert(content)
    assert ([block[0] for block in blocks], notes) == ([kind], "")


def test_team_member_keeps_photograph_name_and_post():
    member = (
        f'[et_pb_team_member name="Éva" position="Cadre" image_url="{UPLOADS}/a.png"]Bio[/et_pb_team_member]'
    )
    (picture, _), text = convert(member)[0]
    assert (picture, text) == ("picture", ("paragraph", "<h3>Éva</h3><p>Cadre</p><p>Bio</p>"))


def test_table_keeps_merged_cells_and_links_and_is_followed_by_its_pictures():
    blocks, notes = convert(
        f'<table><tr><td rowspan="2">a</td><td><a href="{UPLOADS}/b.pdf">b</a></td></tr>'
        f'<tr><td><img src="{UPLOADS}/a.png">c</td></tr></table>'
    )
    assert '<td rowspan="2">a</td><td><a href="/ici/">b</a></td>' in blocks[0][1]["cells"]
    assert ([kind for kind, _ in blocks], "après lui" in notes) == (["table", "picture"], True)


def make_plan(*items, members=()):
    return Plan(read_export(make_export(items).read()), members, {})


def test_byte_written_by_windows_is_read():
    content = make_export([make_item(1, "Réunion", "/a/")]).read().replace("é".encode(), b"\xe9")
    post = read_export(content).posts[1]
    assert (post.title, post.is_repaired) == ("Réunion", True)


UM_SETTINGS = 'a:2:{{s:26:"_um_custom_access_settings";b:{};s:14:"_um_accessible";i:2;}}'


@pytest.mark.parametrize(
    ("content", "meta", "is_public"),
    [
        ("", ("_members_access_role", "editor"), False),
        ("", ("um_content_restriction", UM_SETTINGS.format(1)), False),
        ("", ("um_content_restriction", UM_SETTINGS.format(0)), True),
        ("", ("_inconnu_members_only", "1"), False),
        ("", ("_inconnu_members_only", "0"), True),
        (
            "",
            (
                "_elementor_data",
                '{"hide_desktop":"hidden-a","hide_tablet":"hidden-b","hide_mobile":"hidden-c"}',
            ),
            False,
        ),
        ("", ("_elementor_data", '{"hide_mobile":"hidden-mobile"}'), True),
        ("[members_logged_in]4242[/members_logged_in]", (), False),
        ("[su_members]4242[/su_members]", (), False),
        ("[Inconnu]4242[/Inconnu]", (), False),
        ("[su_box]4242[/su_box]", (), True),
        ('[et_pb_text disabled_on="on|on|on"]100 mg[/et_pb_text]', (), False),
        ('[et_pb_text disabled_on="on|off|off"]100 mg[/et_pb_text]', (), True),
        ('[vc_row disable_element="yes"]100 mg[/vc_row]', (), False),
        ('<!-- wp:paragraph {"metadata":{"blockVisibility":false}} --><p>a</p>', (), False),
        ("<!-- wp:acme/restricted-area --><p>a</p>", (), False),
        ('<p style="display: none">a</p>', (), False),
        ('<p class="hidden-xs" aria-hidden="true">a</p>', (), True),
    ],
)
def test_what_the_old_site_hid_stays_a_draft_with_its_files_and_the_reason(content, meta, is_public):
    content += f'<img src="{UPLOADS}/a.png">'
    item = make_item(1, "Visio", "/visio/", content, extra=make_meta(*meta) if meta else "")
    plan = make_plan(item, make_attachment(2, "a.png"), members=["a.png"])
    has_reason = any(note[:2] == (Section.HIDDEN, "post:1") for note in plan.notes)
    assert (plan.posts[0].is_public, not has_reason, not plan.files["a.png"].is_private) == (is_public,) * 3


@pytest.mark.parametrize(
    ("content", "meta", "lost"),
    [
        ('Nos fiches : [wpdm_package id="5"]', {}, "wpdm_package"),
        ("Voir [WPSM_AC id=5] ici", {}, "WPSM_AC"),
        ("Nos fiches\n\n[downloads]", {}, "downloads"),
        ("<!-- wp:shortcode -->\n[metaslider 12]\n<!-- /wp:shortcode -->", {}, "metaslider"),
        ('[ninja_tables id="3"]', {}, "ninja_tables"),
        ('[diaporama id="3" title="Nos équipes"]', {}, "diaporama"),
        ('[vc_row][vc_basic_grid post_type="post"][/vc_row]', {}, "vc_basic_grid"),
        ('[theme_card title="T" slogan="Tous ensemble contre le cancer"]', {}, "Tous ensemble"),
        ('<!-- wp:wpforms/form-selector {"formId":"5"} /-->', {}, "wpforms/form-selector"),
        ('<!-- wp:acme/map {"a":1} -->\n<div class="map"></div>\n<!-- /wp:acme/map -->', {}, "acme/map"),
        ('<!-- wp:block {"ref":99} /-->', {}, "réutilisable"),
        ("<form><input></form>", {}, "formulaire"),
        ("a", {"_elementor_edit_mode": "builder", "_elementor_data": '{"widgetType":"form"}'}, "Elementor"),
        ("", {"_bricks_page_content_2": "a:1:{}"}, "Bricks"),
        ("", {"_texte": "field_5e58"}, "ACF"),
        ("a", {"_couleur": "field_5e58"}, ""),
        ("Vu [1] [sic], [sous-groupe], [soit p=0,03], [avec HR=0,7] et [[gallery]].\n\n[sic]", {}, ""),
        ("[voir plus bas]\n\n[Communiqué]\n\n<em>[suite]</em>", {}, ""),
        ('[vc_row][vc_empty_space height="9px"][/vc_row][ez-toc]<hr>[toc]', {}, ""),
        ("<!-- wp:latest-posts /--><!-- wp:jetpack/sharing-buttons /-->", {}, ""),
        ("<!-- wp:acme/box --><div>Texte</div><!-- /wp:acme/box -->", {}, ""),
    ],
)
def test_page_that_lost_the_content_of_a_plugin_stays_a_draft_with_a_mark_and_the_reason(content, meta, lost):
    extra = "".join(make_meta(key, value) for key, value in meta.items())
    plan = make_plan(make_item(1, "Fiches", "/fiches/", content, extra=extra))
    preview = plan.preview()
    messages = [note[3] for note in preview.notes]
    marks = UNFILLED_PLACEHOLDER_PATTERN.findall(plan.html[1])
    assert preview.counts == ["1 brouillon" if lost else "1 actualité"]
    assert (INCOMPLETE_NOTE in messages) == bool(lost)
    assert [lost in mark for mark in marks] == ([True] if lost else [])
    assert lost in " ".join(messages)


def test_hidden_passage_blocks_publication_until_it_is_looked_at():
    assert UNFILLED_PLACEHOLDER_PATTERN.search(str(convert("[restrict]4242[/restrict]")[0]))


def test_restriction_covers_child_pages_and_the_posts_of_a_category():
    items = [
        make_item(1, "Mère", "/a/", "a", kind="page", extra=make_meta("_members_access_role", "editor")),
        make_item(2, "Fille", "/a/b/", "b", kind="page", parent=1),
        make_item(3, "Classé", "/c/", extra='<category domain="category" nicename="sein">Sein</category>'),
        make_item(4, "Libre", "/d/"),
    ]
    rule = make_meta("um_content_restriction", UM_SETTINGS.format(1)).replace("postmeta", "termmeta")
    content = make_export(items).read().replace(b"</wp:category>", f"{rule}</wp:category>".encode())
    assert [post.id for post in Plan(read_export(content), [], {}).posts if post.is_public] == [4]


@pytest.mark.parametrize(("status", "is_public"), [("publish", False), ("trash", True)])
def test_rules_that_the_export_lacks_keep_everything_a_draft(status, is_public):
    rule = make_item(2, "Règle", "/?p=2", kind="memberpressrule", status=status)
    assert make_plan(make_item(1, "Page", "/a/"), rule).posts[0].is_public == is_public


@pytest.mark.parametrize(
    ("url", "is_found"),
    [
        ("https://ancien.invalid/wp-content/uploads/sites/2/2024/03/b.pdf", True),
        (f"{SITE}/app/medias/2024/03/b.pdf", True),
        ("https://confrere.invalid/wp-content/uploads/2024/03/b.pdf", False),
    ],
)
def test_document_is_found_on_any_domain_or_folder_that_the_site_had(url, is_found):
    attachment = make_attachment(2, "2024/03/b.pdf").replace(
        UPLOADS, "https://ancien.invalid/wp-content/uploads/sites/2"
    )
    plan = make_plan(
        make_item(1, "A", "/a/", f'<a href="{url}">b</a>'), attachment, members=["2024/03/b.pdf"]
    )
    assert (plan.files_by_id[2].member, not plan.files_by_id[2].is_private) == ("2024/03/b.pdf", is_found)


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
        make_item(
            2, "s", "/s/", kind="attachment", parent=3, extra=make_meta("_wp_attached_file", "salaires.pdf")
        ),
        make_item(3, "Documents", "/documents/", f'<a href="{UPLOADS}/cite.pdf">Guide</a>'),
    ]
    plan = Plan(read_export(make_export(items).read()), ["cite.pdf", "salaires.pdf"], {})
    assert {file.member: file.is_private for file in plan.files.values()} == {
        "cite.pdf": False,
        "salaires.pdf": True,
    }
