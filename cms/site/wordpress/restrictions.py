"""Recognition of what a WordPress site hid from its visitors although it was published.

Each plugin has its own keys and shortcodes, so they are recognised by their words. In doubt, the content is
taken as hidden: a draft is soon published, but a leak cannot be undone.
"""

import re
from collections.abc import Mapping

#: The words of a key, of an attribute or of a module that restricts access.
WORDS = (
    r"restrict|access(?!ib|or)|(?<!team.)member|membre|adherent|reserve|protect|priv[ae](?!cy)|password"
    r"|paywall|(?<![a-z])roles\b|user_?role|menu_role|capabilit|permission|visib|logged|login_?(?:req|only)"
    r"|subscri[bp](?:er|tion)|(?:user|require).?level|groups.read|wpmem|pmpro|mepr|swpm|ihc_mb|um_nav_public"
    r"|display_cond|hidefrom"
)
WORD_PATTERN = re.compile(WORDS, re.IGNORECASE)
#: The values that plugins save when nothing is restricted. Ultimate Member saves its settings everywhere.
OPEN_VALUE_PATTERN = re.compile(
    r"|0|no|off|false|none|public|everyone|all|any|default|disabled|visible|W10=|\[\]|a:0:\{\}"
    r'|.*_um_custom_access_settings";(b:0|i:0|s:0|s:1:"0").*',
    re.IGNORECASE | re.DOTALL,
)
#: The attributes with which Divi, WPBakery and Avada switch a module off on every screen.
DISABLING_ATTRIBUTES = {
    "disabled_on": "on|on|on",
    "disabled": "on",
    "disable_element": "yes",
    "status": "draft",
}
#: The opening of a Gutenberg block that has a restriction, or of an HTML element that is not displayed.
HIDDEN_MARKUP_PATTERN = re.compile(
    rf'<!-- wp:(?:[\w/-]*?(?:{WORDS})|[^>]*?"(?:blockVisibility":|\w*?(?:{WORDS})\w*":(?!false|""|\[\]|0)))'
    r"[^>]*(?<!/--)>"
    r'|<(?:div|p|span|section|[uo]l|li|table|t[rd]|h\d|a|figure)\b(?![^<>]*role="tab)'
    r"[^<>]*?(?:display:\s*none|\shidden(?=[=>]|\s\w+=))[^<>]*>(?!\s*</)",
    re.IGNORECASE,
)
#: The settings of an Elementor element that is hidden on every screen, or shown under conditions.
HIDDEN_ELEMENTOR_PATTERN = re.compile(
    r'(?:"hide_(?:desktop|tablet|mobile)":"hidden[^{}]*?){3}|display_conditions":\["'
)
#: The traces of MemberPress, WooCommerce Memberships, Restrict User Access, Paid Memberships Pro and Simple
#: Membership, whose rules are not exported with the posts that they protect.
EXTERNAL_RULES_TYPES = {"memberpressrule", "wc_membership_plan", "restriction"}
EXTERNAL_RULES_PATTERN = re.compile(r"\[(pmpro|swpm)_|<!-- wp:pmpro/")
#: A page cannot be published while it has such a mark (cms/site/pages/editing/placeholders.py).
HIDDEN_START = "[à vérifier : début d’un passage que WordPress masquait ou réservait]"
HIDDEN_END = "[à vérifier : fin de ce passage]"


def find_restricting_key(settings: Mapping[str, str]) -> str:
    """Return the first of these custom fields or shortcode attributes that restricts access, or ""."""
    for key, value in settings.items():
        if DISABLING_ATTRIBUTES.get(key) == value:
            return key
        if WORD_PATTERN.search(key) and not OPEN_VALUE_PATTERN.fullmatch(value):
            return key
    return ""
