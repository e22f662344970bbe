"""A benchmark of the WordPress import: 600 posts and 1,100 files must take less than five minutes.

    make bench-wordpress

The files are 900 PDFs of 300 kB and 200 photographs of 1,600 × 1,067 pixels. `seconds` is the preview plus
the import. BENCH_POSTS changes the size. `ratio_to_publish` compares the time for a post and its files with
that of Wagtail adding and publishing an empty article. The renditions, which the worker creates after the
report, are not included.
"""

import os
from io import BytesIO

from django.db.models.signals import post_save
from PIL import Image

from association.people.models import User
from benchmarks.measuring import SMOKE, get_size, progress, timed
from cms.site.pages.models import NewsIndexPage, NewsPage
from cms.site.wordpress import services
from cms.site.wordpress.models import ImportedItem, WordPressImport
from tests import wordpress_export as sample
from tests.public_site import publish

POSTS = get_size("BENCH_POSTS", 600, smoke=12)
DOCUMENTS = POSTS * 3 // 2
PHOTOS = POSTS // 3
BARE_POSTS = 2 if SMOKE else 20


def make_files():
    Image.effect_noise((400, 267), 60).resize((1600, 1067)).convert("RGB").save(photo := BytesIO(), "JPEG")
    files = {f"2024/03/guide{number}.pdf": sample.PDF + os.urandom(300_000) for number in range(DOCUMENTS)}
    files |= {f"2024/03/photo{number}.jpg": photo.getvalue() for number in range(PHOTOS)}
    items = [sample.make_attachment(10_000 + number, path) for number, path in enumerate(files)]
    for number in range(1, POSTS + 1):
        content = (sample.GUTENBERG if number % 2 else sample.CLASSIC) + "<p>Un texte ordinaire.</p>" * 20
        content = content.replace("referentiel-sein-2024", f"guide{number}").replace(".png", ".jpg")
        content = content.replace("equipe", f"photo{number % PHOTOS}")
        # A gallery whose picture is missing would keep its post a draft.
        content = content.replace('ids="20"', f'ids="{10_000 + DOCUMENTS + number % PHOTOS}"')
        items.append(sample.make_item(number, f"Article {number}", f"/2024/03/article-{number}/", content))
    return {"export": sample.make_export(items), "archive": sample.make_archive(files)}


def measure():
    index = NewsIndexPage.objects.get()  # `migrate` has set the site up.
    progress(f"Writing an export of {POSTS} posts")
    user = User.objects.create(email="mesure@demo.invalid", is_superuser=True)
    files = make_files()
    progress("Previewing")
    preview = timed(lambda: services.create_import(**files, user=user))
    batch = WordPressImport.objects.get()
    services.start_import(batch=batch, user=user)
    report_progress()
    seconds = preview + timed(lambda: services.run_import.call(batch.pk))
    posts = NewsPage.objects.live().count()
    bare = timed(lambda: [publish(index, NewsPage(title=f"Vide {rank}")) for rank in range(BARE_POSTS)])
    return {
        "posts": posts,
        "files": batch.items.filter(key__startswith="file:").count(),
        "preview_seconds": round(preview, 1),
        "seconds": round(seconds, 1),
        "ratio_to_publish": round(seconds / POSTS / (bare / BARE_POSTS), 1),
    }


def report_progress():
    """Announce every two hundredth record that is imported from now on."""

    def report(instance, created, **kwargs):
        if created and instance.pk % 200 == 0:
            progress(f"{instance.pk} records imported")

    post_save.connect(report, ImportedItem, weak=False)
