"""An installation to back up, damage and restore with the real commands."""

import hashlib
import tarfile
import tempfile
from pathlib import Path

from django.conf import settings
from django.db import connections

from association.people.models import Person, PersonEmail
from cms.ops.backup.archive import ArchiveReader, ArchiveWriter
from tests import scratch

FILES = {
    "media/images/réunion.png": b"\x89PNG" + bytes(range(256)) * 40,
    "media/documents/convention.pdf": b"%PDF-1.7 convention",
    "private/signatures/1.pdf": b"%PDF-1.7 signature",
    "private/imports/.vide.csv": b"",
}


def add_person(first_name, last_name, **fields):
    person = Person(first_name=first_name, last_name=last_name, **fields)
    person.prepare_for_save()
    person.save(using=scratch.ALIAS)
    return person


class Installation:
    def __init__(self, folder, url):
        self.folder = folder
        self.backups = folder / "backups"
        self.env = scratch.build_environment(folder, url, SECRET_KEY=settings.SECRET_KEY)

    def populate(self):
        for rank in range(20):
            person = add_person("Éva", f"Durand {rank}", notes="l’année « passée »")
            PersonEmail(person=person, address=f"eva{rank}@chu.invalid").save(using=scratch.ALIAS)
        for name, content in FILES.items():
            path = self.folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        self.close_connection()

    def close_connection(self):
        """Close the test's own connection, because a restore needs exclusive access to the database."""
        connections[scratch.ALIAS].close()

    def manage(self, *arguments, **env):
        """Run a management command and return its exit code and its combined stdout and stderr."""
        self.close_connection()
        with tempfile.TemporaryFile() as output_file:
            process = scratch.start_command(
                *map(str, arguments), env=self.env | env, stdout=output_file, stderr=output_file
            )
            code = process.wait(timeout=300)
            output_file.seek(0)
            return code, output_file.read().decode()

    def back_up(self):
        code, output = self.manage("backup")
        assert code == 0, output
        return max(self.archives())

    def archives(self):
        return sorted(self.backups.glob("*.tar"))

    def restore(self, archive, *arguments, **env):
        return self.manage("restore", archive, *arguments, **env)

    def damage(self):
        """Change rows and files, as users would after the backup."""
        PersonEmail.objects.using(scratch.ALIAS).all().delete()
        Person.objects.using(scratch.ALIAS).update(last_name="Perdue")
        (self.folder / "media/documents/convention.pdf").write_bytes(b"ruined")
        (self.folder / "private/signatures/1.pdf").unlink()
        (self.folder / "media/newer.txt").write_text("newer")
        self.close_connection()

    def names(self):
        last_names = set(Person.objects.using(scratch.ALIAS).values_list("last_name", flat=True))
        self.close_connection()
        return last_names

    def tables(self):
        """Return {table name: sorted rows} for every table but that of the results, which a restore keeps."""
        connection = connections[scratch.ALIAS]
        rows_by_table = {}
        with connection.cursor() as cursor:
            for table in sorted(connection.introspection.table_names(cursor)):
                cursor.execute(f'SELECT * FROM "{table}"')
                rows_by_table[table] = sorted(map(repr, cursor.fetchall()))
        rows_by_table.pop("jobs_lastresult", None)
        self.close_connection()
        return rows_by_table

    def files(self):
        """Return {path: SHA-256} for every media and private file, including any leftover of a restore."""
        return {
            str(path.relative_to(self.folder)): hashlib.sha256(path.read_bytes()).hexdigest()
            for storage_folder in ("media", "private")
            for path in (self.folder / storage_folder).rglob("*")
            if path.is_file()
        }

    def state(self):
        return self.tables(), self.files()


def rebuild_archive(source, target, *, change=lambda manifest: None, without=(), renamed=None):
    """Rewrite an archive with a defect and sign it with the correct key."""
    with source.open("rb") as file, tempfile.TemporaryDirectory() as folder:
        reader = ArchiveReader(file)
        expected = dict(reader.manifest.members)
        writer = ArchiveWriter(target, reader.manifest)
        for rank, member in enumerate(reader.members):
            if member.name in without:
                continue
            path = Path(folder) / str(rank)
            path.write_bytes(reader.tar.extractfile(member).read())
            writer.add((renamed or {}).get(member.name, member.name), path)
        for name in without:
            writer.manifest.members[name] = expected[name]
        change(writer.manifest)
        writer.close()
    return target


def list_member_names(archive):
    with tarfile.open(archive) as tar:
        return tar.getnames()
