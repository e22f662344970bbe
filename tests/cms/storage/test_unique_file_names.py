"""In an object store, a new file never takes the path of a deleted one."""

from django.core.files.base import ContentFile
from django.core.files.storage import InMemoryStorage

from cms.storage.unique_file_names import UniqueFileNames
from tests.public_site import create_public_image


class Store(UniqueFileNames, InMemoryStorage):
    def upload(self, content):
        return self.save(self.generate_filename("documents/rapport.pdf"), ContentFile(content))


def test_restored_public_document_does_not_expose_restricted_namesake():
    store = Store()
    public = store.upload(b"public")
    store.delete(public)
    restricted = store.upload(b"restricted")
    assert not store.exists(public)
    assert restricted.split("/")[::2] == ["documents", "rapport.pdf"]


def test_rendition_is_served_from_its_unique_folder(client, site, settings):
    settings.STORAGES = settings.STORAGES | {"default": {"BACKEND": f"{__name__}.Store"}}
    url = create_public_image().get_rendition("width-100|format-webp").url
    assert url.count("/") == 4
    assert client.get(url).getvalue().startswith(b"RIFF")
