"""What a passkey sends, checked before fido2 reads it.

Where it expects bytes, fido2 calls bytes() on what it is given: of a number, that makes as many bytes.
"""

import json
import struct

from django import forms
from fido2 import cbor
from fido2.utils import websafe_decode

#: Characters: a key that comes with its chain of certificates sends a few thousand.
LONGEST = 16_000
BINARY_PARTS = ("clientDataJSON", "authenticatorData", "signature", "userHandle", "attestationObject")
#: What the decoders of JSON, base64 and CBOR raise, and what reading their result does.
UNREADABLE = (AttributeError, LookupError, RecursionError, TypeError, ValueError, struct.error)


class CredentialField(forms.JSONField):
    def to_python(self, value):
        try:
            if not value or (len(value) <= LONGEST and _has_shape(json.loads(value))):
                return super().to_python(value)
        except UNREADABLE:
            pass
        raise forms.ValidationError("Cette clé n’est pas lisible.")

    def bound_data(self, data, initial):
        """A refused one is not shown again."""
        return initial


def _has_shape(credential):
    """Whether each part has its type, in the parts that are encoded too. Raises one of UNREADABLE."""
    # It is kept as it came, and PostgreSQL takes no NaN, no half of a character and no null one.
    if rb"\u0000" in json.dumps(credential, allow_nan=False, ensure_ascii=False).encode():
        return False
    response = credential["response"]
    parts = [credential.get("id"), credential.get("rawId"), *map(response.get, BINARY_PARTS)]
    if not all(part is None or isinstance(part, str) for part in parts):
        return False
    said = json.loads(websafe_decode(response["clientDataJSON"]))
    if not all(isinstance(said[name], str) for name in ("type", "challenge", "origin")):
        return False
    attestation = response.get("attestationObject")
    return attestation is None or isinstance(cbor.decode(websafe_decode(attestation))["authData"], bytes)
