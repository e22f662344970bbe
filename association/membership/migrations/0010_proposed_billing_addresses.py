"""Turn the billing address of each decided proposal into a proposed contact."""

import hashlib
import json

from django.db import migrations


def convert(proposal):
    old, new = proposal.values.pop("billing_email")
    is_accepted = "billing_email" in proposal.accepted
    accepted = [name for name in proposal.accepted if name != "billing_email"]
    if "contacts" in proposal.values and is_accepted != ("contacts" in accepted):
        # The contacts have a single decision, which is not that of the address.
        decision = "acceptée" if is_accepted else "refusée"
        note = f"E-mail de facturation\u00a0: {old or 'vide'} → {new or 'vide'} (modification {decision})."
        proposal.comment = f"{proposal.comment}\n{note}".strip()
    else:
        sides = proposal.values.setdefault("contacts", [[], []])
        for side, email in zip(sides, (old, new), strict=True):
            if email:
                side.append(
                    {"role": "billing", "name": "", "label": "", "phone": "", "email": email, "public": False}
                )
        if is_accepted and "contacts" not in accepted:
            accepted.append("contacts")
    proposal.accepted = accepted


def hash_columns(proposal):
    """Return the hashes by which the journal of a merge knows that a row has not changed."""
    hashes = {}
    for name in ("values", "accepted", "comment"):
        text = json.dumps(getattr(proposal, name), sort_keys=True, ensure_ascii=False)
        hashes[name] = hashlib.blake2b(text.encode(), digest_size=6).hexdigest()
    return hashes


def convert_billing_addresses(apps, schema_editor):
    rehashed = {}
    proposals = apps.get_model("membership", "ChangeProposal").objects
    for proposal in proposals.filter(values__has_key="billing_email"):
        before = hash_columns(proposal)
        convert(proposal)
        proposal.save(update_fields=["values", "accepted", "comment"])
        rehashed[proposal.pk] = (before, hash_columns(proposal))
    if not rehashed:
        return
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        for label, pk, hashes in merge.journal["row_hashes"]:
            if label == "membership.changeproposal" and pk in rehashed:
                before, after = rehashed[pk]
                hashes.update({name: after[name] for name in before if hashes.get(name) == before[name]})
        merge.save(update_fields=["journal"])


class Migration(migrations.Migration):
    dependencies = [("membership", "0009_assumed_deadlines"), ("merging", "0001_initial")]

    operations = [migrations.RunPython(convert_billing_addresses, migrations.RunPython.noop)]
