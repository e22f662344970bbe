"""A software passkey that produces the WebAuthn responses a browser would send."""

import json
import os

from allauth.account.utils import user_pk_to_url_str
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from fido2.cose import ES256
from fido2.utils import sha256, websafe_encode
from fido2.webauthn import AttestationObject, AttestedCredentialData, AuthenticatorData, CollectedClientData

HOST = "testserver"
ORIGIN = f"https://{HOST}"
PRESENT = 0x01
VERIFIED = 0x04
ATTESTED = 0x40
ADD = "/compte/second-facteur/webauthn/add/"
LOGIN = "/compte/second-facteur/webauthn/login/"


class Passkey:
    """A software authenticator; `verifies` enables user verification (fingerprint or PIN)."""

    def __init__(self, user, *, verifies=True):
        self.holder = websafe_encode(user_pk_to_url_str(user).encode())
        self.flags = PRESENT | (VERIFIED if verifies else 0)
        self.number = os.urandom(16)
        self.secret = ec.generate_private_key(ec.SECP256R1())

    def created(self, challenge, origin=ORIGIN):
        """Return the registration response (attestation) for a challenge."""
        key = AttestedCredentialData.create(
            b"\0" * 16, self.number, ES256.from_cryptography_key(self.secret.public_key())
        )
        data = AuthenticatorData.create(sha256(HOST.encode()), self.flags | ATTESTED, 0, key)
        client_data = CollectedClientData.create("webauthn.create", challenge, origin)
        return self._sent(client_data, attestationObject=AttestationObject.create("none", data, {}))

    def signed(self, challenge, origin=ORIGIN):
        """Return the sign-in response (assertion) for a challenge."""
        data = AuthenticatorData.create(sha256(HOST.encode()), self.flags, 0)
        client_data = CollectedClientData.create("webauthn.get", challenge, origin)
        signature = self.secret.sign(data + client_data.hash, ec.ECDSA(SHA256()))
        return self._sent(client_data, authenticatorData=data, signature=signature)

    def _sent(self, overrides, **response):
        credential_id = websafe_encode(self.number)
        encoded = {name: websafe_encode(value) for name, value in response.items()}
        return {
            "id": credential_id,
            "rawId": credential_id,
            "type": "public-key",
            "clientExtensionResults": {"credProps": {"rk": True}},
            "response": {"clientDataJSON": websafe_encode(overrides), "userHandle": self.holder, **encoded},
        }


def get_registration_challenge(client):
    """Return the WebAuthn challenge of the page that adds a passkey."""
    return client.get(ADD).context["js_data"]["creation_options"]["publicKey"]["challenge"]


def register_passkey(client, passkey, **overrides):
    credential = passkey.created(get_registration_challenge(client), **overrides)
    return client.post(ADD, {"name": "Clé", "passwordless": "on", "credential": json.dumps(credential)})


def get_sign_in_challenge(client):
    options = client.get(LOGIN, headers={"x-requested-with": "XMLHttpRequest"}).json()
    return options["request_options"]["publicKey"]["challenge"]


def post_credential(client, credential):
    return client.post(LOGIN, {"credential": json.dumps(credential)})
