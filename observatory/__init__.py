"""What the network measures, without any patient.

`deposits/` takes files of counts from the tumour boards, and refuses those that could hold patients.
`activity/` compares each fortnight with earlier years, raises alerts and publishes. `sentinels/` asks a
correspondent in each facility what goes wrong. `forwarding/` traces what is passed on to the authorities,
`lessons/` what follows from a crisis.
"""
