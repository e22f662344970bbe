from care.entries.services import batches
from care.models import ValidationBatch
from tests.care.factories import days_from_today
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    batch = ValidationBatch.objects.create()
    batches.send_link(batch=batch, to=ADDRESS, due_on=days_from_today(30))
    batch.refresh_from_db()
    return Scenario(
        batch,
        answer=lambda: batches.record_answer(
            batch=batch, refusal_reasons_by_change_id={}, signatory="Durand"
        ),
        close=lambda: batches.withdraw_batch(batch=batch),
        readdress=lambda address: batches.send_link(batch=batch, to=address, due_on=days_from_today(32)),
    )
