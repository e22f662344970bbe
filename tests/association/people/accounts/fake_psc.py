"""A local fake of Pro Santé Connect: discovery, authorisation, token, userinfo and JWKS endpoints.

Like the real provider, it checks PKCE (S256), the client secret and the redirect URI, and its codes are
single-use. Its claims have the shape that the ANS documents, with no e-mail address.
"""

import base64
import hashlib
import json
import secrets
import threading
import time
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlencode, urlsplit

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa

CLIENT_ID = "maillage"
CLIENT_SECRET = "secret-du-reseau"
NUMBER = "99700024450"


def build_claims(number=NUMBER, first_name="Anne", last_name="Martin", **more):
    """Return the userinfo claims of a health professional."""
    exercise = {
        "codeProfession": "10",
        "codeCategorieProfessionnelle": "C",
        "nomDexercice": last_name,
        "prenomDexercice": first_name,
        "codeTypeSavoirFaire": "S",
        "codeSavoirFaire": "SM26",
        "activities": [
            {"codeModeExercice": "S", "raisonSocialeSite": "HOPITAL D’ESSAI", "codePostal": "31000"}
        ],
    }
    return {
        "sub": f"f:550dc1c8:{number}",
        "preferred_username": number,
        "SubjectNameID": f"8{number}",
        "given_name": first_name.upper(),
        "family_name": last_name.upper(),
        "SubjectRole": ["10^1.2.250.1.213.1.1.5.5"],
        "Palier_Authentification": "APPPRIP3^1.2.250.1.213.1.5.1.1.1",
        "otherIds": [{"identifiant": number, "origine": "RPPS", "qualite": 1}],
        "SubjectRefPro": {"codeCivilite": "MME", "exercices": [exercise]},
    } | more


@cache
def get_private_key():
    """Return the provider's key, which is slow to generate."""
    return rsa.generate_private_key(public_exponent=65537, key_size=2048)


class FakePscProvider(ThreadingHTTPServer):
    """A fake OpenID Connect provider that signs in `person`.

    `tokens`, `userinfo` and `configured` override its responses. It hangs up while `is_down` is set.
    """

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.person = build_claims()
        self.tokens = {}
        self.userinfo = {}
        self.configured = {}
        self.asked = []
        self.visits = []
        self.codes = {}
        self.access = {}
        self.is_down = False
        self.key = self.signing_key = get_private_key()
        self.thread = threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True)
        self.thread.start()

    @property
    def issuer(self):
        return f"http://127.0.0.1:{self.server_address[1]}"

    @property
    def discovery(self):
        return f"{self.issuer}/.well-known/wallet-openid-configuration"

    def verify_request(self, request, client_address):
        return not self.is_down

    def close(self):
        self.shutdown()
        self.thread.join()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        path = urlsplit(self.path).path
        query = {k: v[0] for k, v in parse_qs(urlsplit(self.path).query).items()}
        self.server.asked.append(path)
        if path == "/.well-known/wallet-openid-configuration":
            self.answer(self.configuration() | self.server.configured)
        elif path == "/auth":
            self.authorize(query)
        elif path == "/userinfo":
            person = self.server.access.get(self.headers.get("Authorization", "").removeprefix("Bearer "))
            self.answer(
                person | self.server.userinfo if person else {"error": "invalid_token"},
                200 if person else 401,
            )
        elif path == "/certs":
            key = json.loads(jwt.algorithms.RSAAlgorithm.to_jwk(self.server.key.public_key()))
            self.answer({"keys": [key | {"kid": "essai", "use": "sig", "alg": "RS256"}]})
        else:
            self.answer({"error": "not_found"}, 404)

    def do_POST(self):
        self.server.asked.append(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        params = {name: values[0] for name, values in parse_qs(body).items()}
        authorization = self.server.codes.pop(params.get("code"), None)
        verifier = hashlib.sha256(params.get("code_verifier", "").encode()).digest()
        challenge = base64.urlsafe_b64encode(verifier).rstrip(b"=").decode()
        is_valid = (
            self.path == "/token"
            and authorization
            and (params.get("client_id"), params.get("client_secret")) == (CLIENT_ID, CLIENT_SECRET)
            and params.get("redirect_uri") == authorization["redirect_uri"]
            and challenge == authorization["code_challenge"]
        )
        if not is_valid:
            return self.answer({"error": "invalid_grant"}, 400)
        access_token = secrets.token_urlsafe()
        self.server.access[access_token] = authorization["person"]
        return self.answer(
            {
                "access_token": access_token,
                "token_type": "Bearer",
                "expires_in": 300,
                "id_token": self.id_token(authorization),
            }
        )

    def configuration(self):
        issuer = self.server.issuer
        return {
            "issuer": issuer,
            "authorization_endpoint": f"{issuer}/auth",
            "token_endpoint": f"{issuer}/token",
            "userinfo_endpoint": f"{issuer}/userinfo",
            "end_session_endpoint": f"{issuer}/logout",
            "jwks_uri": f"{issuer}/certs",
            "token_endpoint_auth_methods_supported": ["client_secret_post"],
            "response_types_supported": ["code"],
        }

    def authorize(self, query):
        """Sign in `server.person` without a prompt and redirect to the callback with a code."""
        required = {"client_id": CLIENT_ID, "response_type": "code", "code_challenge_method": "S256"}
        if any(query.get(name) != value for name, value in required.items()) or not query.get("nonce"):
            return self.answer({"error": "invalid_request"}, 400)
        self.server.visits.append(query)
        code = secrets.token_urlsafe()
        self.server.codes[code] = query | {"person": dict(self.server.person)}
        self.send_response(302)
        callback_query = urlencode({"code": code, "state": query["state"]})
        self.send_header("Location", f"{query['redirect_uri']}?{callback_query}")
        self.send_header("Content-Length", "0")
        return self.end_headers()

    def id_token(self, visit):
        now = int(time.time())
        token = {
            "iss": self.server.issuer,
            "aud": CLIENT_ID,
            "sub": visit["person"]["sub"],
            "iat": now,
            "exp": now + 300,
            "acr": "eidas1",
            "auth_time": now,
            "nonce": visit["nonce"],
        }
        return jwt.encode(
            token | self.server.tokens,
            jwt.Key.load(self.server.signing_key, "RS256"),
            algorithm="RS256",
            headers={"kid": "essai"},
        )

    def answer(self, data, status=200):
        body = json.dumps(data).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *args):
        """Log nothing: the tests read the requested paths from `server.asked`."""
