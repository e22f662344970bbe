"""The StreamField blocks that editors can use in the body of a page.

BODY_BLOCKS lists them all. TEXT_FEATURES and INLINE_FEATURES are the allowed rich text features.

Every rich text allows superscript and subscript, whatever its features. Pasted content is parsed by
`static/cms/site/pages/clipboard-reader.js`, because the editor and the browser ignore superscripts, symbol
fonts and strikethrough, which changes doses. Tables have a block of our own: the cells of Wagtail's
table_block have no exponents or links, and its typed_table_block cannot merge cells.
"""

from cms.site.pages.blocks.charts import ChartBlock
from cms.site.pages.blocks.figures import KeyFiguresBlock, TableBlock
from cms.site.pages.blocks.files import DocumentsBlock, VideoBlock
from cms.site.pages.blocks.forms import FormBlock
from cms.site.pages.blocks.links import ButtonBlock, LinkBlock
from cms.site.pages.blocks.people import PeopleBlock, TimelineBlock
from cms.site.pages.blocks.pictures import PictureBlock
from cms.site.pages.blocks.places import PlacesBlock
from cms.site.pages.blocks.related import RelatedPagesBlock
from cms.site.pages.blocks.text import (
    INLINE_FEATURES,
    TEXT_FEATURES,
    AccordionBlock,
    CalloutBlock,
    ParagraphBlock,
    QuoteBlock,
)

__all__ = ["BODY_BLOCKS", "INLINE_FEATURES", "TEXT_FEATURES", "LinkBlock"]

#: These names are stored in the pages' JSON, so they must not change.
BODY_BLOCKS = [
    ("paragraph", ParagraphBlock()),
    ("callout", CalloutBlock()),
    ("quote", QuoteBlock()),
    ("accordion", AccordionBlock()),
    ("picture", PictureBlock()),
    ("video", VideoBlock()),
    ("document", DocumentsBlock()),
    ("figures", KeyFiguresBlock()),
    ("table", TableBlock()),
    ("chart", ChartBlock()),
    ("button", ButtonBlock()),
    ("form", FormBlock()),
    ("related", RelatedPagesBlock()),
    ("people", PeopleBlock()),
    ("timeline", TimelineBlock()),
    ("places", PlacesBlock()),
]
