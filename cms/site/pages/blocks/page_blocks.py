"""StreamField blocks for the FAQ, links, team and press pages."""

from wagtail import blocks
from wagtail.images.blocks import ImageChooserBlock

from cms.site.pages.blocks import INLINE_FEATURES
from cms.site.pages.blocks.documents import OpenDocumentChooserBlock


class QuestionBlock(blocks.StructBlock):
    question = blocks.CharBlock(label="question", max_length=200)
    answer = blocks.RichTextBlock(label="réponse", features=[*INLINE_FEATURES, "ul", "ol"])

    class Meta:
        label = "Question"


class QuestionsBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="sujet", max_length=120)
    questions = blocks.ListBlock(QuestionBlock(), label="questions")

    class Meta:
        label = "Questions d’un sujet"
        description = "Un sujet, ses questions et leurs réponses. Chaque question a son propre lien."
        icon = "help"


class ReferenceBlock(blocks.StructBlock):
    label = blocks.CharBlock(label="titre du lien", max_length=160)
    url = blocks.URLBlock(label="adresse", help_text="https://…")
    publisher = blocks.CharBlock(
        label="éditeur du site", max_length=120, help_text="Organisme qui publie le site."
    )
    note = blocks.CharBlock(label="description", required=False, max_length=300)

    class Meta:
        label = "Lien"


class ReferencesBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="sujet", max_length=120)
    links = blocks.ListBlock(ReferenceBlock(), label="liens")

    class Meta:
        label = "Liens d’un sujet"
        description = "Un sujet et les sites que vous conseillez, avec leur éditeur."
        icon = "link"


class MemberBlock(blocks.StructBlock):
    name = blocks.CharBlock(label="nom", max_length=120)
    role = blocks.CharBlock(label="fonction", max_length=160)
    photo = ImageChooserBlock(
        label="photo",
        required=False,
        help_text="Avec l’accord de la personne. Sans photo, ses initiales sont affichées.",
    )
    email = blocks.EmailBlock(label="adresse e-mail", required=False)
    # Phone numbers are kept out of the search index.
    phone = blocks.CharBlock(label="téléphone", required=False, max_length=20, search_index=False)

    class Meta:
        label = "Personne"


class TeamBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="équipe ou pôle", max_length=120)
    people = blocks.ListBlock(MemberBlock(), label="personnes")

    class Meta:
        label = "Équipe"
        description = "Une équipe ou un pôle, et les personnes qui y travaillent."
        icon = "group"


class ReleaseBlock(blocks.StructBlock):
    date = blocks.DateBlock(label="date")
    title = blocks.CharBlock(label="titre", max_length=200)
    summary = blocks.TextBlock(label="résumé", required=False, max_length=400)
    document = OpenDocumentChooserBlock(label="communiqué", required=False)

    class Meta:
        label = "Communiqué"
        description = "Un communiqué daté, avec son fichier."
        icon = "doc-full"


class KitBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=160)
    note = blocks.CharBlock(label="description", required=False, max_length=300)
    document = OpenDocumentChooserBlock(label="document")

    class Meta:
        label = "Document pour la presse"
        description = "Un dossier, un logo, une photo à télécharger."
        icon = "folder-open-inverse"


FAQ_BLOCKS = [("questions", QuestionsBlock())]
REFERENCE_BLOCKS = [("links", ReferencesBlock())]
TEAM_BLOCKS = [("team", TeamBlock())]
PRESS_RELEASE_BLOCKS = [("release", ReleaseBlock())]
PRESS_KIT_BLOCKS = [("kit", KitBlock())]
