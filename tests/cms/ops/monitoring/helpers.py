import shutil

from cms.ops.backup import key_proof, verification
from cms.ops.jobs import heartbeat
from cms.ops.jobs.models import Operation, Worker
from cms.ops.jobs.results import record_result

GIGABYTE = 1024**3


def set_free_space(monkeypatch, gigabytes):
    """Make every disk one of 40 GB, with this much free."""
    usage = shutil._ntuple_diskusage(40 * GIGABYTE, (40 - gigabytes) * GIGABYTE, gigabytes * GIGABYTE)
    monkeypatch.setattr(shutil, "disk_usage", lambda path: usage)


def put_site_in_order(settings, monkeypatch, backup_folder):
    """Give the site the settings and the results with which every line of its state is in order."""
    set_free_space(monkeypatch, 20)
    settings.SITE_URL = "https://reseau.example"
    settings.BACKUP_DIR = str(backup_folder)
    settings.BACKUP_OFFSITE_URL = "sftp://host/folder"
    heartbeat.register_worker(Worker.Kind.WORKER)
    for operation in (Operation.MAIL, Operation.BACKUP, Operation.OFFSITE_COPY):
        record_result(operation)
    record_result(Operation.RESTORE, settings_digest=verification.get_settings_digest())
    record_result(Operation.KEYS, settings_digest=key_proof.get_settings_digest())
