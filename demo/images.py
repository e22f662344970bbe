"""News images: woven patterns and landscapes, drawn identically at each load."""

from io import BytesIO

from django.core.files.base import ContentFile
from django.utils.text import slugify
from PIL import Image as Canvas
from PIL import ImageDraw
from wagtail.images import get_image_model

from cms.site.pages.models import ImageCredit
from demo import landscapes, meshes
from demo.chance import seeded_random

WIDTH, HEIGHT = 1200, 675
# Images are drawn at twice their size and then reduced, because Pillow does not antialias lines.
SCALE = 2

NIGHT, DUSK, SAND, PAPER, WATER, BLUSH = "#12303B", "#0C4F55", "#F1EADF", "#FFFFFF", "#EAF4F3", "#FFF6F0"
TEAL, MIST, MADDER, ROSE, LINE, INK, OCHRE = (
    "#0B6E6E", "#7FB5B2", "#B8412C", "#DCA08F", "#D9D3C7", "#12303B", "#C79A4B",
)  # fmt: skip

#: (title, description, drawing function, background, colours from back to front).
PICTURES = [
    ("Maille bleu-vert", "Motif de fils tissés bleu-vert", meshes.weave, SAND, [TEAL, "#6FA8A6", LINE]),
    ("Maille garance", "Motif de fils tissés rouge garance", meshes.weave, BLUSH, [MADDER, ROSE, LINE]),
    ("Maille de nuit", "Fils clairs tissés sur un fond de nuit", meshes.weave, NIGHT,
     ["#2F6B78", MIST, "#E9DFC9"]),
    ("Collines du matin", "Collines superposées, dans des tons bleu-vert", landscapes.hills, WATER,
     ["#CFE3E0", "#A5CAC6", "#6FA8A6", TEAL, DUSK]),
    ("Maille sable", "Fils sombres tissés sur un fond de sable", meshes.weave, SAND, [INK, "#9C8F78", TEAL]),
    ("Soir sur les crêtes", "Crêtes de montagne au soir, soleil bas", landscapes.ridges, "#FBE9DD",
     ["#F0C9B4", ROSE, "#C56B55", "#7A3A37", NIGHT]),
    ("Filet", "Filet à mailles en losange, un fil rouge le traverse", meshes.net, PAPER,
     [TEAL, MIST, MADDER]),
    ("Rivière", "Rivière sinueuse entre des champs", landscapes.river, SAND,
     ["#D8E6D9", "#E9DFC9", "#6FA8A6", TEAL]),
    ("Maille d’eau", "Fils tissés bleus sur un fond clair", meshes.weave, WATER, [TEAL, INK, "#B9D5D2"]),
    ("Toits de ville", "Toits de ville alignés sous un ciel clair", landscapes.roofs, BLUSH,
     ["#E9DFC9", ROSE, "#C56B55", MADDER, INK]),
    ("Filet de nuit", "Filet à mailles claires sur un fond de nuit", meshes.net, NIGHT,
     [MIST, "#2F6B78", "#E0907F"]),
    ("Causses", "Plateaux étagés sous un grand ciel", landscapes.plateaus, "#F6F1E7",
     ["#E9DFC9", OCHRE, "#8C8A5B", "#4F6B5A", DUSK]),
    ("Étoffe", "Étoffe tissée en bandes de couleur", meshes.cloth, SAND, [TEAL, MADDER, INK, LINE, OCHRE]),
    ("Lagune", "Lagune calme au lever du jour", landscapes.lagoon, "#FDF1E6",
     ["#F3D9C4", "#BFD9D6", "#8FBFBB", "#4F9492", TEAL]),
    ("Maille claire", "Fils tissés très clairs", meshes.weave, PAPER, ["#B9C9C8", TEAL, ROSE]),
    ("Étoffe d’hiver", "Étoffe tissée en bandes froides", meshes.cloth, WATER,
     [INK, TEAL, MIST, PAPER, LINE]),
]  # fmt: skip


def make(user):
    """Make the images. Returns them in the order of PICTURES."""
    return [create_image(user, picture) for picture in PICTURES]


def create_image(user, picture):
    """Draw and save one image from a tuple shaped like those of PICTURES."""
    title, description, draw, ground, colours = picture
    file = ContentFile(_render_png(title, draw, ground, colours), name=f"{slugify(title)}.png")
    image = get_image_model()(title=title, description=description, file=file, uploaded_by_user=user)
    image.save()
    ImageCredit.objects.create(image=image, author="Maillage", licence=ImageCredit.Licence.CC0)
    return image


def _render_png(seed, draw, ground, colours):
    canvas = Canvas.new("RGB", (WIDTH * SCALE, HEIGHT * SCALE), ground)
    draw(ImageDraw.Draw(canvas), WIDTH * SCALE, HEIGHT * SCALE, colours, seeded_random(seed))
    buffer = BytesIO()
    # This is by far the fastest way to reduce to 64 colours, and the drawings have hardly more.
    canvas.reduce(SCALE).quantize(64, Canvas.Quantize.FASTOCTREE).save(buffer, "PNG")
    return buffer.getvalue()
