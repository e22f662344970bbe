"""A form field that validates a WebAuthn credential before fido2 parses it.

fido2 calls bytes() on values that should be binary. Given a number, that allocates that many bytes.
"""

import json
import struct
from typing import Any, cast

from django import forms
from fido2 import cbor
from fido2.utils import websafe_decode

#: A passkey that includes its certificate chain sends a few thousand characters.
MAX_CREDENTIAL_LENGTH = 16_000
BINARY_PARTS = ("clientDataJSON", "authenticatorData", "signature", "userHandle", "attestationObject")
#: The exceptions raised when decoding malformed JSON, base64 or CBOR, or when reading the result.
CREDENTIAL_PARSE_ERRORS = (AttributeError, LookupError, RecursionError, TypeError, ValueError, struct.error)


class CredentialField(forms.JSONField):
    def to_python(self, value: Any) -> Any:
        try:
            if not value or (len(value) <= MAX_CREDENTIAL_LENGTH and _has_valid_structure(json.loads(value))):
                return super().to_python(value)
        except CREDENTIAL_PARSE_ERRORS:
            pass
        raise forms.ValidationError("Cette clé n’est pas lisible.")

    def bound_data(self, data: Any, initial: Any) -> Any:
        """Never render a rejected credential back into the form."""
        return initial


def _has_valid_structure(credential: dict) -> bool:
    """Return whether every part, encoded ones included, has the right type.

    Malformed input may raise any of CREDENTIAL_PARSE_ERRORS instead.
    """
    # The credential is stored as received, and PostgreSQL rejects NaN, lone surrogates and null characters.
    if rb"\u0000" in json.dumps(credential, allow_nan=False, ensure_ascii=False).encode():
        return False
    response = credential["response"]
    parts = [credential.get("id"), credential.get("rawId"), *map(response.get, BINARY_PARTS)]
    if not all(part is None or isinstance(part, str) for part in parts):
        return False
    client_data = json.loads(websafe_decode(response["clientDataJSON"]))
    if not all(isinstance(client_data[name], str) for name in ("type", "challenge", "origin")):
        return False
    attestation = response.get("attestationObject")
    if attestation is None:
        return True
    decoded = cast(dict, cbor.decode(websafe_decode(attestation)))
    return isinstance(decoded["authData"], bytes)
