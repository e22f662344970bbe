"""What the network measures, without any patient.

`deposits/` takes files of counts from the tumour boards, and refuses those that could hold patients.
`activity/` compares each fortnight with earlier years, raises alerts and publishes. `sentinels/` asks a
correspondent in each facility what goes wrong. `forwarding/` traces what is passed on to the authorities,
`lessons/` what follows from a crisis or an evaluation.

Each year: `indicators/` are read from the apps or typed, `returns/` asks the 3Cs and the facilities for
theirs, `audits/` measure practice, and `reports/` freezes, publishes and sends the whole.
"""
