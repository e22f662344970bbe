"""The demo's illustrations, portraits and logos. Their files and licences are in data/."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.core.files.base import ContentFile
from django.utils.text import slugify
from PIL import Image
from wagtail.images import get_image_model
from wagtail.signals import page_published

from cms.site.pages.images import renditions
from cms.site.pages.models import ImageCredit
from demo.utils.files import DATA_DIR

FOLDER = DATA_DIR / "pictures"
CREDIT = "Open Peeps (Pablo Stanley) et Health Icons"

#: {file name: (title, description)}.
SCENES = {
    "activite": ("Activité physique", "Deux marcheurs et une cycliste dans la campagne"),
    "aines": ("Consultation d’oncogériatrie", "Un couple âgé aux côtés d’une soignante"),
    "assemblee": ("Assemblée des membres", "Sept personnes réunies, dont deux demandent la parole"),
    "atelier": ("Atelier autour d’un café", "Trois personnes discutent autour d’une table"),
    "concertation": ("Réunion de concertation", "Quatre médecins étudient un dossier devant un écran"),
    "congres": ("Séance plénière", "Une oratrice présente un graphique à son public"),
    "consultation": ("En consultation", "Une médecin et sa patiente se parlent en souriant"),
    "depistage": ("Mars bleu", "Un homme et une femme discutent sous un ruban bleu"),
    "ecoute": ("Un temps d’écoute", "Une psychologue écoute un homme dans un salon"),
    "ensemble": ("Soignants et patients réunis", "Une patiente entourée de proches et de soignants"),
    "formation": ("En formation", "Une formatrice commente un graphique, un participant prend des notes"),
    "lecture": ("Lecture d’un document", "Un homme à lunettes lit une fiche"),
    "marche": ("Marche d’Octobre rose", "Quatre personnes marchent dans un paysage rose"),
    "parcours": ("Chacun son rythme", "Une soignante accompagne deux patients, dont un en fauteuil roulant"),
    "permanence": ("Permanence téléphonique", "Une écoutante consulte ses notes pour répondre à un appel"),
    "pharmacie": ("À la pharmacie", "Une pharmacienne explique son ordonnance à un patient"),
    "proches": ("Avec ses proches", "Une femme coiffée d’un foulard, entre son fils et sa fille"),
    "recherche": ("Recherche clinique", "Une chercheuse lit ses résultats près d’un microscope"),
    "ville": ("Soins en ville", "Un médecin et une infirmière avec une patiente, dans un village"),
    "visio": ("Réunion à distance", "Six professionnels en visioconférence"),
}  # fmt: skip
PORTRAITS = (
    "Claire Vaissière", "Denis Nougaret", "Émile Roques", "Florence Delmas", "Jeanne Escande",
    "Pauline Azéma", "Théo Quinta", "Yasmine Laporte",
)  # fmt: skip
LOGOS = {
    "logo-canceropole": "Cancéropôle du Midi",
    "logo-universite": "Université du Midi",
    "logo-aidants": "Fédération des aidants du Midi",
    "logo-patients": "Paroles de patients",
}


def create_images(user):
    """Create the images and return them by file name."""
    texts = SCENES | {slugify(name): (name, f"Portrait de {name}") for name in PORTRAITS}
    texts |= {file_name: (f"Logo {name}", name) for file_name, name in LOGOS.items()}
    images = {
        name: get_image_model().objects.create(
            title=title, description=description, uploaded_by_user=user, **_store(f"{name}.webp")
        )
        for name, (title, description) in texts.items()
    }
    ImageCredit.objects.bulk_create(
        ImageCredit(image=images[name], author=CREDIT, licence="cc0") for name in SCENES
    )
    return images


@contextmanager
def defer_renditions() -> Iterator[None]:
    """Leave the images of the pages that the block publishes to be resized when somebody opens them."""
    page_published.disconnect(dispatch_uid="pages.renditions")
    try:
        yield
    finally:
        renditions.connect_signals()


def _store(file_name):
    """Store a picture and return its fields. Given the file itself, Wagtail decodes it twice for its size."""
    model = get_image_model()
    path = FOLDER / file_name
    name = model.file.field.storage.save(model().get_upload_to(file_name), ContentFile(path.read_bytes()))
    with Image.open(path) as picture:
        return {"file": name, "width": picture.width, "height": picture.height}
