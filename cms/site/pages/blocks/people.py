"""Team and timeline blocks."""

from wagtail import blocks

from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP
from cms.site.pages.blocks.text import INLINE_FEATURES


class TimelineEntryBlock(blocks.StructBlock):
    date = blocks.CharBlock(label="date", max_length=40, help_text="« 1999 », « mars 2020 »…")
    title = blocks.CharBlock(label="événement", max_length=160)
    text = blocks.RichTextBlock(label="précisions", required=False, features=INLINE_FEATURES)

    class Meta:
        label = "Événement"


class TimelineBlock(blocks.ListBlock):
    def __init__(self, child_block=None, **kwargs):
        super().__init__(child_block or TimelineEntryBlock(), **kwargs)

    class Meta:
        label = "Frise"
        icon = "date"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/timeline.html"
        description = "Des événements par ordre chronologique."
        preview_value = [
            {"date": "1999", "title": "Convention constitutive", "text": "<p>Signée par les fondateurs.</p>"},
            {"date": "2018", "title": "Fusion des deux réseaux de la région", "text": ""},
        ]


class PersonBlock(blocks.StructBlock):
    name = blocks.CharBlock(label="nom", max_length=120)
    role = blocks.CharBlock(label="fonction", max_length=160)

    class Meta:
        label = "Personne"


class PeopleBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="équipe ou pôle", max_length=120)
    people = blocks.ListBlock(PersonBlock(), label="personnes")

    class Meta:
        label = "Équipe"
        icon = "group"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/people.html"
        description = "Les personnes d’un pôle ou d’un site, avec leur fonction."
        preview_value = {
            "title": "Pôle médical",
            "people": [
                {"name": "Claire Exemple", "role": "Médecin coordonnatrice"},
                {"name": "Paul Exemple", "role": "Pharmacien"},
            ],
        }
