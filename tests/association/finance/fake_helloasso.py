"""A local HelloAsso: its tokens, its checkouts, and a payment page for browsers."""

import json
import re
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

import requests
from django.core.cache import cache
from django.test import override_settings
from django.urls import reverse
from django.utils import timezone

from association.finance.card.helloasso import TOKEN_CACHE_KEY
from tests.association.finance import helloasso_schema

KEYS = {"grant_type": "client_credentials", "client_id": "reseau", "client_secret": "secret de test"}
CHECKOUTS = "/v5/organizations/onco-exemple/checkout-intents"
PAYMENT_NUMBER_OFFSET = 9000
PAGE = """<!doctype html><html lang="fr"><meta charset="utf-8"><title>HelloAsso</title>
<link rel="icon" href="data:,"><h1>{itemName}</h1><p>{totalAmount} centimes</p>
<form method="post"><button>Payer</button></form><a href="{backUrl}">Retour</a>"""


def format_now():
    """Return the present instant as HelloAsso writes it, with seven decimals."""
    return timezone.localtime().isoformat(timespec="microseconds").replace("+", "0+")


class FakeHelloAsso(ThreadingHTTPServer):
    """The service. It refuses a request, and notes an answer, that does not fit `helloasso_schema`.

    Attributes:
        intents: The body that opened each checkout, by its number.
        tokens: The valid access tokens.
        broken: The numbers of the checkouts for which it answers 500.
        is_down: Whether it answers 503 to everything.
        refusal: The JSON with which it answers 400 to a new checkout, if any.
    """

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.intents = {}
        self.payments = {}
        self.tokens = []
        self.invalid = []
        self.broken = set()
        self.is_down = False
        self.refusal = None
        self.request_count = 0
        self.lock = threading.Lock()

    def pay(self, number=None, **changes):
        """Pay a checkout, by default the last, with a contribution of 3 €. Return its notification."""
        number = number or max(self.intents)
        intent = self.intents[number]
        self.payments[number] = {
            "id": PAYMENT_NUMBER_OFFSET + number,
            "amount": intent["totalAmount"],
            "amountTip": 300,
            "date": format_now(),
            "paymentMeans": "Card",
            "state": "Authorized",
            "refundOperations": [],
        } | changes
        return self.get_notification(number)

    def refund(self, euros=None, number=None, *, status="Processed", notify=""):
        """Refund some of a checkout's payment, by default all of the last one. Return its notification.

        The payment stays authorised until all of it is refunded, and its contribution with it.

        Args:
            notify: The URL of a running site, to which the notification is then posted.
        """
        number = number or max(self.payments)
        paid = self.payments[number]
        operations = paid["refundOperations"]
        left = paid["amount"] - sum(row["amount"] for row in operations if row["status"] == "Processed")
        cents = left if euros is None else int(euros * 100)
        operations.append(
            {
                "id": 100 * number + len(operations),
                "amount": cents,
                "amountTip": paid["amountTip"] if cents == left else 0,
                "status": status,
                "meta": {"createdAt": format_now()},
            }
        )
        if cents == left:
            paid["state"] = "Refunded" if status == "Processed" else "Refunding"
        notification = self.get_notification(number)
        if notify:
            requests.post(
                notify + reverse("helloasso_notification"), json=notification, timeout=30
            ).raise_for_status()
        return notification

    def set_state(self, state, number=None):
        """Change the state of a checkout's payment, as a dispute does. Return its notification."""
        number = number or max(self.payments)
        self.payments[number]["state"] = state
        return self.get_notification(number)

    def get_notification(self, number):
        metadata = self.intents[number]["metadata"]
        return {"eventType": "Payment", "data": self.payments[number], "metadata": metadata}

    def describe(self, number):
        intent = {"id": number, "redirectUrl": f"{self.url}/payer/{number}"}
        paid = self.payments.get(number)
        if paid and paid["state"] not in ("Refunded", "Refunding", "Contested"):
            order = {"id": number, "checkoutIntentId": number, "formType": "Checkout", "payments": [paid]}
            return intent | {"order": order, "metadata": self.intents[number]["metadata"]}
        return intent

    def is_valid(self, message, name):
        if not (is_valid := helloasso_schema.is_valid(message, name)):
            self.invalid.append((name, message))
        return is_valid


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def send(self, status, body="", **headers):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(body.encode())

    def send_json(self, message, name=None):
        if name:
            self.server.is_valid(message, name)
        self.send(200, json.dumps(message), Content_Type="application/json")

    def answer(self):
        service = self.server
        route = f"{self.command} {self.path}"
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        number = int(found[1]) if (found := re.search(r"/(\d+)$", self.path)) else None
        if route.startswith("GET /v5/payments/"):
            number -= PAYMENT_NUMBER_OFFSET
            route = "GET payment"
        service.request_count += 1
        if service.is_down:
            self.send(503)
        elif number in service.broken:
            self.send(500)
        elif number and number not in service.intents:
            self.send(404)
        elif route == f"GET /payer/{number}":
            self.send(200, PAGE.format(**service.intents[number]), Content_Type="text/html")
        elif route == f"POST /payer/{number}":
            service.pay(number)
            url = service.intents[number]["returnUrl"]
            self.send(303, Location=f"{url}&checkoutIntentId={number}&code=succeeded")
        elif route == "POST /oauth2/token" and dict(parse_qsl(body)) == KEYS:
            service.tokens.append(f"jeton-{service.request_count}")
            self.send_json({"access_token": service.tokens[-1], "token_type": "bearer", "expires_in": 1800})
        elif self.headers.get("Authorization", "").removeprefix("Bearer ") not in service.tokens:
            self.send(401)
        else:
            self.answer_api(route, number, body)

    def answer_api(self, route, number, body):
        service = self.server
        if route == f"GET {CHECKOUTS}/{number}":
            self.send_json(service.describe(number), "CheckoutIntentResponse")
        elif route == "GET payment":
            self.send_json(service.payments[number], "PaymentDetail")
        elif route == f"POST {CHECKOUTS}" and service.refusal:
            self.send(400, json.dumps(service.refusal), Content_Type="application/json")
        elif route == f"POST {CHECKOUTS}" and service.is_valid(json.loads(body), "InitCheckoutBody"):
            number = max(service.intents, default=0) + 1
            service.intents[number] = json.loads(body)
            self.send_json(service.describe(number), "InitCheckoutResponse")
        else:
            self.send(400)

    def do_GET(self):
        with self.server.lock:
            self.answer()

    do_POST = do_GET


@contextmanager
def serve_helloasso():
    """Switch payment by card on, with a local service that it yields. An invalid message fails the test."""
    with FakeHelloAsso() as service:
        threading.Thread(target=service.serve_forever, args=[0.01], daemon=True).start()
        cache.delete(TOKEN_CACHE_KEY)
        try:
            with override_settings(
                HELLOASSO_URL=service.url,
                HELLOASSO_SLUG="onco-exemple",
                HELLOASSO_CLIENT_ID=KEYS["client_id"],
                HELLOASSO_CLIENT_SECRET=KEYS["client_secret"],
            ):
                yield service
        finally:
            service.shutdown()
    assert service.invalid == []
