"""Unicode equivalents of the characters of the Symbol and Wingdings fonts.

These fonts draw signs in place of letters: in Symbol, "m" is drawn as "µ". Office stores such a sign as
the letter, or as the private-use character U+F000 + its code. The script that reads the clipboard
(static/cms/site/pages/clipboard-reader.js) receives these tables too.
"""

import re

PRIVATE_USE_OFFSET = 0xF000
PRIVATE_USE_SIGN_PATTERN = re.compile("[\uf020-\uf0ff]")


def _build_table(ranges: dict[int, str]) -> dict[int, str]:
    """Expand {first code: consecutive characters} to {code: character}."""
    return {code: sign for first, signs in ranges.items() for code, sign in enumerate(signs, start=first)}


#: Adobe's Symbol encoding, without the pieces that large brackets are built from.
SYMBOL_FONT_TO_UNICODE = _build_table(
    {
        0x20: " !∀#∃%&∋()*+,-./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
        0x61: "αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}~",
        0xA1: "ϒ′≤/∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…",
        0xBF: "↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√·¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑",
        0xF1: "⟩∫",
    }
)
#: The bullets, numbers, arrows and check marks of Wingdings. Its other pictures are not translated.
WINGDINGS_TO_UNICODE = _build_table(
    {
        0x20: " ",
        0x28: "☎",
        0x2A: "✉",
        0x46: "☞",
        0x4A: "☺😐☹",
        0x6C: "●○■□□□□◆◆◆❖◆☒",
        0x80: "⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿",
        0x9E: "·•▪○○○◉◎○▪□",
        0xAB: "★",
        0xD8: "➢",
        0xDF: "←→↑↓↖↗↙↘←→↑↓↖↗↙↘⇐⇒⇑⇓⇔⇕",
        0xFB: "✗✓☒☑",
    }
)
#: For a private-use character whose font is lost: Symbol, except where Wingdings is far more common.
UNKNOWN_FONT = SYMBOL_FONT_TO_UNICODE | {
    code: sign for code, sign in WINGDINGS_TO_UNICODE.items() if code in (0xA7, 0xA8, 0xD8) or code >= 0xDF
}


def translate_private_use(text: str) -> str:
    """Replace the private-use signs of a text whose font is lost; an unknown sign becomes U+FFFD."""
    return PRIVATE_USE_SIGN_PATTERN.sub(
        lambda sign: UNKNOWN_FONT.get(ord(sign[0]) - PRIVATE_USE_OFFSET, "\ufffd"), text
    )
