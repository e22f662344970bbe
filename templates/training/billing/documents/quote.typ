// A quote. See training/billing/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, day, letter, soft
#import "/association/finance/documents/sale.typ": amounts, parties

#show: letter.with(title: data.title, reference: day(data.issued_on))

#parties(data.payer, if data.payer_kind == "fund" { "" } else { data.siret })
#v(8pt)
#if data.order_number != "" [Votre référence~: *#data.order_number*]

#if data.replaces.len() > 0 [*Ce document annule et remplace~: #data.replaces.join(", ").*]

== #data.course.title
#for line in data.description [#par(line)]

#amounts[Participant]

Ce devis est valable jusqu’au *#day(data.due_on)*.
#if data.is_flat [
  Le prix d’une place est dû en entier, même en cas d’absence, sauf annulation dans le délai indiqué à l’inscription.
] else [Seules les heures suivies sont facturées.]

#v(8pt)
#block(breakable: false)[
  Bon pour accord, date, nom et signature~:
  #rect(width: 50%, height: 30mm, stroke: 0.5pt + soft)
]
