"""The observatory: what the network measures about cancer care, without any patient data.

`uploads/` receives files of counts from the tumour boards, and rejects those that could contain patient
data. `activity/` compares each fortnight with earlier years, raises alerts and publishes bulletins.
`sentinels/` surveys a correspondent in each facility about its difficulties. `forwarding/` records what is
sent to the authorities, and `lessons/` the follow-up actions of a crisis or an evaluation.

The other packages serve the yearly cycle. `indicators/` holds values computed from other apps or entered by
hand. `submissions/` collects the submissions of the 3Cs and the facilities. `audits/` holds practice audits.
`reports/` freezes, publishes and sends the reports.
"""
