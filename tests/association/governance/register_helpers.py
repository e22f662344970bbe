"""Runs verify_register, and alters a copy of the register."""

import json
import zipfile
from io import BytesIO, StringIO

from django.core.management import CommandError, call_command

from association.governance.register import services


def run_verify_register(*copies):
    """Run verify_register and return its output, followed by the error message if it fails."""
    output = StringIO()
    try:
        call_command("verify_register", *copies, stdout=output)
    except CommandError as error:
        return f"{output.getvalue()}{error}"
    return output.getvalue()


def make_tampered_copy(content):
    """Return a copy of the exported register in which the first decision is changed to rejected."""
    changed = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as before, zipfile.ZipFile(changed, "w") as after:
        for name in before.namelist():
            file = before.read(name)
            if name == services.INDEX_FILE_NAME:
                index = json.loads(file)
                index[0][2]["decisions"][0][1] = "rejected"
                file = json.dumps(index).encode()
            after.writestr(name, file)
    return changed.getvalue()
