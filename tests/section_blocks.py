"""Sample values for the sections of the home page and of the landing pages."""

from tests.body_blocks import FULL, build_figures, build_image_value


def build_link(label, page=None, url=""):
    return {"label": label, "page": page, "url": url}


def build_audiences(*links, title="Patients et proches", text=""):
    return ("audiences", {"audiences": [{"title": title, "text": text, "links": list(links)}]})


def publish_with_blocks(page, *blocks):
    """Publish the page with these blocks. What a block leaves out takes its default value."""
    page.body = list(blocks)
    page.save_revision().publish()


def build_campaign_sections(variant=FULL, *, pages):
    image = build_image_value(variant)
    title = variant.text("Octobre rose")
    text = variant.text("Parlons-en.", 300)
    links = [build_link(variant.text("En savoir plus", 80), page) for page in pages[:2]]
    column = {"title": title, "image": image, "text": variant.rich_text("Un dépistage tous les deux ans.")}
    return [
        ("hero", {"text": text, "image": image, "layout": "cover", "links": links}),
        ("featured", {"items": [{"page": page} for page in pages]}),
        ("banner", {"title": title, "text": text, "image": image, "colour": "pink", "links": links}),
        ("columns", {"title": title, "columns": [column] * 3}),
        ("key_figures", build_figures(variant, pages)),
        ("courses", {}),
        ("logos", {"logos": [{"name": title, "image": image, "url": "https://a.invalid/"}, {"name": title}]}),
    ]


def build_congress_sections(variant=FULL, *, course):
    image = build_image_value(variant)
    title = variant.text("Ouverture de la journée")
    speaker = {"name": variant.text("Claire Exemple"), "role": variant.text("Oncologue", 160)}
    return [
        ("hero", {"text": variant.text("Le 12 mars, à Albi.", 400), "image": image}),
        ("paragraph", variant.rich_text("Une journée pour se rencontrer.")),
        ("programme", {"slots": [{"time": "9 h 30", "title": title, "text": speaker["name"]}] * 3}),
        ("speakers", {"people": [speaker, speaker | {"photo": image}]}),
        ("gallery", {"photos": [{"image": image, "caption": title}] * 3}),
        ("sign_up", {"course": course.pk}),
    ]
