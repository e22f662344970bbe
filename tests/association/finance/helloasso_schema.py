"""The shapes of HelloAsso's messages that we rely on, and a check of a message against them.

Written from the OpenAPI description of its API v5 (github.com/HelloAsso/helloasso-open-api, `helloasso.json`,
February 2026), which is under the GPL and is not copied here. It describes neither tokens nor notifications,
whose shapes come from the examples of HelloAsso's guide.

A shape is a type, a set of values, a list of one shape, a check, or a dictionary. A field is optional unless
its name ends with "!", and no other field is allowed.
"""

from datetime import datetime


def text(longest=10_000):
    return lambda value: isinstance(value, str) and 1 <= len(value) <= longest


def int32(value):
    return type(value) is int and abs(value) < 2**31


STATES = {"Pending", "Authorized", "Refused", "Refunded", "Refunding", "Contested", "Registered", "Corrected"}
REFUND = {
    "id": int32,
    "amount": int32,
    "amountTip": int32,
    "status": {"Processing", "Processed"},
    "meta": {"createdAt": datetime.fromisoformat},
}
PAYMENT = {
    "id": int32,
    "amount": int32,
    "amountTip": int32,
    "date": datetime.fromisoformat,
    "paymentMeans": {"Card", "Sepa"},
    "state": STATES,
    "refundOperations": [REFUND],
}
SHAPES = {
    "PaymentDetail": PAYMENT,
    "InitCheckoutBody": {
        "totalAmount!": int32,
        "initialAmount!": int32,
        "itemName!": text(250),
        "backUrl!": text(),
        "errorUrl!": text(),
        "returnUrl!": text(),
        "containsDonation!": bool,
        "metadata": dict,
    },
    "InitCheckoutResponse": {"id": int32, "redirectUrl": text()},
    "CheckoutIntentResponse": {
        "id": int32,
        "redirectUrl": text(),
        "metadata": dict,
        "order": {"id": int32, "checkoutIntentId": int32, "formType": {"Checkout"}, "payments": [PAYMENT]},
    },
}


def matches_shape(value, shape):
    if isinstance(shape, dict):
        fields = {name.rstrip("!"): field for name, field in shape.items()}
        has_required = all(name[:-1] in value for name in shape if name.endswith("!"))
        return has_required and all(
            name in fields and matches_shape(item, fields[name]) for name, item in value.items()
        )
    if isinstance(shape, list):
        return all(matches_shape(item, shape[0]) for item in value)
    if isinstance(shape, set):
        return value in shape
    return isinstance(value, shape) if isinstance(shape, type) else bool(shape(value))


def is_valid(message, name):
    return matches_shape(message, SHAPES[name])
