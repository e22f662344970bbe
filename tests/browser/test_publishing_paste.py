"""Text pasted from Word or Excel keeps its meaning, and a notice lists what was changed."""

import json
import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.pages.models import NewsPage
from cms.site.pages.tables import table_to_text
from tests.browser.conftest import fill_page_title

pytestmark = pytest.mark.browser

#: The HTML that Word puts on the clipboard.
WORD_CLIPBOARD_HTML = """<html xmlns:o="urn:schemas-microsoft-com:office:office"><body
    lang=FR><!--StartFragment-->
<h1>Le dépistage en 2025<o:p></o:p></h1><p class=MsoNormal><o:p>&nbsp;</o:p></p>
<p class=MsoCaption>Personnes invitées</p>
<table class=MsoTableGrid>
<tr><td><p class=MsoNormal>Département<o:p></o:p></p></td><td><p>Invités</p></td></tr>
<tr><td><p>Gard</p></td><td><p>1 024</p></td></tr>
<tr><td><p>Hérault</p></td><td><p>4 133</p></td></tr></table>
<h2>Ensuite</h2><h3>Trois</h3><h4>Quatre</h4><h5>Cinq</h5>
<p class=MsoNormal>Une campagne en mars.</p><!--EndFragment--></body></html>"""
PASTE = """(text, html) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/html", html);
    text.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


WORD = """<html xmlns:w="urn:schemas-microsoft-com:office:word"><head><style><!--
@font-face {font-family:Symbol; panose-1:5 5 1 2 1 7 6 2 5 7;}
p.MsoNormal, li.MsoNormal {margin:0cm; font-family:"Calibri",sans-serif;}
span.msoIns {mso-style-type:export-only; text-decoration:underline; color:teal;}
span.MsoFootnoteReference {vertical-align:super;}
span.Ancien {text-decoration:line-through;}
@list l0:level1 {mso-level-number-format:bullet;}
--></style></head><body lang=FR>
<!--StartFragment-->%s<!--EndFragment-->
</body></html>"""
COPY = """([html, text]) => navigator.clipboard.write([new ClipboardItem({
    "text/plain": new Blob([text], { type: "text/plain" }),
    ...(html && { "text/html": new Blob([html], { type: "text/html" }) }),
})])"""


def in_font(font, text):
    return f"<span style='font-family:\n\"{font}\";mso-ascii-font-family:Calibri'>{text}</span>"


def list_item(level, marker, text):
    return (
        f"<p class=MsoListParagraph style='mso-list:l0 level{level} lfo1'><![if !supportLists]>"
        f"<span style='mso-list:Ignore'>{marker}<span>&nbsp;&nbsp; </span></span><![endif]>{text}</p>"
    )


#: Each case is (Word's clipboard HTML, the saved HTML, text expected in the paste notice).
PARAGRAPHS = [
    ("PNN &lt; 1,5 × 10<sup>9</sup>/L", "PNN &lt; 1,5 × 10<sup>9</sup>/L", ""),
    ("62<span class=MsoFootnoteReference>3</span> CO<sub>2</sub>", "62<sup>3</sup> CO<sub>2</sub>", ""),
    ("😀 10<span style='position:relative;mso-text-raise:3.0pt'>6</span>", "😀 10<sup>6</sup>", ""),
    (f"5 {in_font('Symbol', 'm')}g/kg", "5 µg/kg", "« µ »"),
    (f"âge {in_font('Symbol', '³')} 75 ans", "âge ≥ 75 ans", "« ≥ »"),
    (f"Hb {in_font('Symbol', '&#xF0A3;')} 8 {in_font('Wingdings', 'à')} avis", "Hb ≤ 8 → avis", "« → »"),
    (f"{in_font('Segoe UI Symbol', 'mg')} et 3 &#xF06D;g", "mg et 3 µg", "police de ces symboles"),
    (f"Voir {in_font('Wingdings 3', 'p')}", "Voir [à vérifier : symbole]", "pas été reconnu"),
    ("ECOG <u>&lt;</u> 2, <u>&gt; </u>1, 5 <u>+</u> 1", "ECOG ≤ 2, ≥ 1, 5 ± 1", "signes soulignés"),
    ("<u>si T &lt; 38</u>", "si T &lt; 38", "≤, ≥ ou ± dans : « si T < 38 »"),
    ("Hb <span class=msoIns><ins>&lt;</ins></span> 9", "Hb &lt; 9", ""),
    ("<s>100</s> 50 <span class=Ancien>g</span>mg", "50 mg", "barré n’a pas été collé : « 100 », « g »"),
    ("J<span class=msoDel><del>1</del></span><ins>8</ins>", "J8", "modifications n’a pas été collé : « 1 »"),
    ("20<span style='display:none;mso-hide:all'>0</span> mg", "20 mg", "masqué n’a pas été collé : « 0 »"),
    ("30<span style='color:white'>00</span> mg", "30 mg", "« 00 »"),
    ("40<a class=msocomanchor href='#_msocom_1'>[A1]</a> mg", "40 mg", "commentaires"),
    (
        "Cl = <!--[if gte msEquation 12]><m:oMath/><![endif]--><img>",
        "Cl = [à compléter : formule]",
        "formule",
    ),
    ("<span style='color:red'>Jamais</span> en <b>IV</b>", "Jamais en <b>IV</b>", "retiré : « Jamais »"),
    ("3. J1<br>5 mg", "3. J1<br/>5 mg", ""),
    ("<a href='https://a.invalid/'>m<sup>2</sup></a>", '<a href="https://a.invalid/">m<sup>2</sup></a>', ""),
]
TABLE = f"""<table><tr><td><p>Jour</p></td><td><p>Seuil</p></td></tr>
<tr><td><p>J1</p><p>5 mg</p></td><td><p>10<sup>9</sup>/L<br><s>1</s>2 {in_font("Symbol", "m")}g</p></td></tr>
<tr><td colspan=2>2400 mg</td></tr><tr style='display:none'><td>J2</td><td>9</td></tr></table>"""
TABLE_CELLS = "Jour\tSeuil\nJ1 ; 5 mg\t10⁹/L ; 2 µg\n2400 mg\t(cellule fusionnée)"
CALENDAR = """<table><tr style='background:#D9D9D9'><td></td><td>M3</td><td>M6</td></tr>
<tr><td>Scanner</td><td>&nbsp;</td><td style='background:#E2EFD9'>&nbsp;</td></tr>
<tr style='background:#F2F2F2'><td>ACE</td><td>X</td><td></td></tr></table>"""
TEXT_BOX = """<![if !mso]><table><tr><td><![endif]><div v:shape="Zone_x0020_2" class=shape>
<p class=MsoNormal>6 mg/jour</p></div><![if !mso]></td></tr></table><![endif]>"""
#: Excel styles a cell like its first word, and styles the other words through CSS classes.
EXCEL = """<html><head><style>.xl65 {text-decoration:line-through;} .font5 {text-decoration:none;}
.font6 {text-decoration:none; font-family:Symbol, serif;}</style></head><body><table><tr><td class=xl65>
<s>100</s><font class=font5> 50 </font><font class=font6>m</font><font class=font5>g</font></td>
</tr></table></body></html>"""


@pytest.fixture
def news_editor(site, open_page_as_user, create_staff_user, settings):
    """Open the editor of a new news item, with the cursor in an empty text block."""
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    page = open_page_as_user(
        create_staff_user(Role.COMMUNICATION_OFFICER), permissions=["clipboard-read", "clipboard-write"]
    )
    page.goto(f"/admin/pages/add/pages/newspage/{site.news.pk}/")
    fill_page_title(page, "Doses")
    page.locator(".public-DraftEditor-content").click()
    return page


def paste(page, html, text="texte brut"):
    """Paste with the keyboard, from the browser's real clipboard."""
    page.evaluate(COPY, [html, text])
    page.keyboard.press("Control+V")


def with_plain_spaces(text):
    return text.replace("\u00a0", " ")


def save_body(page, last_words):
    """Wait until `last_words` reaches the editor's hidden input, save the draft, and return its blocks."""
    expect(page.locator(f"input[type=hidden][value*={json.dumps(last_words)}]")).to_have_count(1)
    page.get_by_role("button", name="Enregistrer le brouillon").click()
    expect(page.locator(".messages")).to_contain_text("brouillon")
    return NewsPage.objects.get(draft_title="Doses").get_latest_revision_as_object().body


def get_html(block):
    return with_plain_spaces(re.sub(r' data-block-key="\w+"', "", block.value.source))


def test_word_paste_keeps_table_and_headings(news_editor):
    news_editor.locator(".public-DraftEditor-content").evaluate(PASTE, WORD_CLIPBOARD_HTML)
    expect(news_editor.get_by_role("textbox", name="titre du tableau")).to_have_value("Personnes invitées")
    expect(news_editor.locator("input[type=hidden][value*='Le dépistage en 2025']")).to_have_count(1)
    before, table, after = save_body(news_editor, "Une campagne en mars.")
    assert "<h2" in before.value.source
    assert "Le dépistage en 2025" in before.value.source
    assert table_to_text(table.value["cells"], "|") == "Département|Invités\nGard|1 024\nHérault|4 133"
    assert re.findall("<h(.)", after.value.source) == ["3", "4", "5", "5"]


def test_table_is_edited_as_a_grid(news_editor):
    news_editor.locator(".public-DraftEditor-content").evaluate(PASTE, WORD_CLIPBOARD_HTML)
    expect(news_editor.locator(".bo-paste-notice")).to_contain_text("Vérifiez le niveau de : « Cinq »")
    news_editor.get_by_role("button", name="Fermer").click()
    grid = news_editor.locator(".bo-grid")

    def press(group, name):
        grid.get_by_role("group", name=group).get_by_role("button", name=name).click()

    grid.get_by_text("Gard").click()
    press("Cellule", "Fusionner en bas")
    press("Cellule", "Fusionner à droite")
    expect(grid).to_contain_text("une cellule voisine de même taille")
    grid.get_by_text("1 024").click()
    press("Ligne", "Insérer après")
    press("Colonne", "Supprimer")
    grid.get_by_role("button", name="Annuler").click()
    grid.locator("tbody tr:nth-child(2) td").click()
    news_editor.keyboard.type("J1\n10")
    press("Texte", "Exposant")
    news_editor.keyboard.type("9")
    press("Texte", "Exposant")
    paste(news_editor, WORD % f"<p>{in_font('Symbol', 'm')}g</p>")
    news_editor.once("dialog", lambda dialog: dialog.accept("12"))
    press("Texte", "Lien")
    _, table, _ = save_body(news_editor, "Une campagne en mars.")
    assert table.value["cells"].endswith(
        '<tbody><tr><td rowspan="3">Gard<br>Hérault</td><td>1 024</td></tr><tr><td>J1<br>10<sup>9</sup>µg'
        '<a href="#ref-12">[12]</a></td></tr><tr><td>4 133</td></tr></tbody></table>'
    )


def test_word_paste_keeps_doses_and_reports_changes(news_editor):
    paragraphs = "\n".join(f"<p class=MsoNormal>{copied}<o:p></o:p></p>" for copied, _, _ in PARAGRAPHS)
    items = list_item(1, "3.", "Un") + list_item(2, "o", "Deux") + list_item(3, "§", "Trois")
    news_editor.locator(".public-DraftEditor-content").evaluate(
        PASTE, WORD % f"{paragraphs}{TEXT_BOX}{TABLE}{items}{list_item(4, '·', 'Quatre')}"
    )
    notice = news_editor.locator(".bo-paste-notice")
    for message in [*(message for _, _, message in PARAGRAPHS), "Vérifiez les renvois à : « 3. »"]:
        expect(notice).to_contain_text(message)
    expect(notice).to_contain_text("zones de texte n’ont pas été collés : « 6 mg/jour »")
    expect(notice).not_to_contain_text("cellules fusionnées")
    expect(news_editor.locator(".bo-grid")).to_be_visible()
    notice.get_by_role("button", name="Fermer").click()
    text, table, lists = save_body(news_editor, "Quatre")
    assert re.findall("<p>(.*?)</p>", get_html(text)) == [saved for _, saved, _ in PARAGRAPHS]
    assert table.value["cells"] == (
        "<table><thead><tr><th>Jour</th><th>Seuil</th></tr></thead><tbody><tr><td>J1<br>5 mg</td>"
        '<td>10<sup>9</sup>/L<br>2 µg</td></tr><tr><td colspan="2">2400 mg</td></tr></tbody></table>'
    )
    assert get_html(lists).startswith("<ol><li>Un<ul><li>Deux<ul><li>Trois<ul><li>Quatre")


def test_paste_inside_a_sentence_keeps_surrounding_text(news_editor):
    news_editor.keyboard.type("Seuil fin")
    for _ in "fin":
        news_editor.keyboard.press("ArrowLeft")
    paste(
        news_editor, '<b style="font-weight:normal">10<span style="vertical-align:super">9</span></b>', "109 "
    )
    expect(news_editor.locator(".public-DraftEditor-content")).to_have_text("Seuil 109 fin")
    expect(news_editor.locator(".bo-paste-notice")).to_have_count(0)
    paste(news_editor, WORD % TABLE)
    expect(news_editor.locator(".bo-grid")).to_be_visible()
    expect(news_editor.locator("input[type=hidden][value*='⟦']")).to_have_count(0)
    before, table, after = save_body(news_editor, "Seuil 109")
    assert get_html(before).replace(" <", "<") == "<p>Seuil 10<sup>9</sup></p>"
    assert (table.block_type, get_html(after)) == ("table", "<p>fin</p>")


def test_toolbar_has_superscript_and_subscript(news_editor):
    news_editor.keyboard.type("109")
    news_editor.keyboard.press("Shift+ArrowLeft")
    expect(news_editor.get_by_role("button", name="Indice")).to_be_visible()
    news_editor.get_by_role("button", name="Exposant").click()
    (text,) = save_body(news_editor, "SUPERSCRIPT")
    assert get_html(text) == "<p>10<sup>9</sup></p>"


def test_plain_fields_keep_pasted_doses_and_dropped_superscript_is_refused(news_editor):
    title = news_editor.locator("#id_title")
    summary = news_editor.locator("textarea#id_summary")
    for field, html, text, expected in [
        (
            title,
            WORD % "<p>10<sup>9</sup>/L</p><p>C<sub>max</sub> 1<sup>er</sup></p>",
            "x",
            "10⁹/L ; C_(max) 1er",
        ),
        (title, EXCEL, "100 50 mg", "50 µg"),
        (title, "", "5 \uf06dg", "5 µg"),
        (title, "<b>Rien de spécial</b>", "collage ordinaire", "collage ordinaire"),
        (summary, WORD % TABLE, "x", TABLE_CELLS),
        (summary, WORD % CALENDAR, "x", "\tM3\tM6\nScanner\t\t[à compléter : cellule en couleur]\nACE\tX\t"),
    ]:
        field.fill("")
        paste(news_editor, html, text)
        expect(field).not_to_have_value("")
        assert with_plain_spaces(field.input_value()) == expected
    expect(news_editor.locator(".bo-paste-notice")).to_contain_text("Le texte barré n’a pas été collé")

    transfer = news_editor.evaluate_handle("new DataTransfer()")
    transfer.evaluate("(transfer) => transfer.setData('text/html', '10<sup>9</sup>')")
    news_editor.locator(".public-DraftEditor-content").dispatch_event("drop", {"dataTransfer": transfer})
    expect(news_editor.locator(".bo-paste-notice")).to_contain_text("Copiez-le, puis collez-le")
