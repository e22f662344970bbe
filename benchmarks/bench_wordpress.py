"""A benchmark of the WordPress import: 600 posts and 1,100 files must take less than five minutes.

    make bench-wordpress        (python -m benchmarks.bench_wordpress)

The files are 900 PDFs of 300 kB and 200 photographs of 1,600 × 1,067 pixels. `seconds` is the preview plus
the import. The renditions, which the worker creates after the report, are not included.
"""

import os
from io import BytesIO

from PIL import Image

from benchmarks import databases
from benchmarks.measuring import SMOKE, timed

POSTS, DOCUMENTS, PHOTOS = (12, 18, 4) if SMOKE else (600, 900, 200)


def make_files():
    from tests import wordpress_export as sample

    Image.effect_noise((400, 267), 60).resize((1600, 1067)).convert("RGB").save(photo := BytesIO(), "JPEG")
    files = {f"2024/03/guide{number}.pdf": sample.PDF + os.urandom(300_000) for number in range(DOCUMENTS)}
    files |= {f"2024/03/photo{number}.jpg": photo.getvalue() for number in range(PHOTOS)}
    items = [sample.make_attachment(10_000 + number, path) for number, path in enumerate(files)]
    for number in range(1, POSTS + 1):
        content = (sample.GUTENBERG if number % 2 else sample.CLASSIC) + "<p>Un texte ordinaire.</p>" * 20
        content = content.replace("referentiel-sein-2024", f"guide{number}").replace(".png", ".jpg")
        content = content.replace("equipe", f"photo{number % PHOTOS}")
        items.append(sample.make_item(number, f"Article {number}", f"/2024/03/article-{number}/", content))
    return {"export": sample.make_export(items), "archive": sample.make_archive(files)}


def benchmark():
    with databases.scratch_database():
        return measure()


def measure():
    from association.people.models import User
    from cms.site.pages.models import NewsPage
    from cms.site.wordpress import services
    from cms.site.wordpress.models import WordPressImport
    from tests.public_site import make_site

    make_site.__wrapped__()
    user, files = User.objects.create(email="mesure@demo.invalid", is_superuser=True), make_files()
    preview = timed(lambda: services.create_import(**files, user=user))
    batch = WordPressImport.objects.get()
    services.start_import(batch=batch, user=user)
    seconds = preview + timed(lambda: services.run_import.call(batch.pk))
    return {
        "posts": NewsPage.objects.live().count(),
        "files": batch.items.filter(key__startswith="file:").count(),
        "preview_seconds": round(preview, 1),
        "seconds": round(seconds, 1),
    }


if __name__ == "__main__":
    databases.run(benchmark)
