// The receipt of a payment. See association/membership/documents.py for what `data` holds.
#import "letterhead.typ": data, day, letter, soft

#show: letter.with(title: data.title, reference: data.reference)

#if data.cancelled != "" [
  #block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold", data.cancelled))
]

Le réseau a reçu de#sym.space.nobreak:

#block(inset: (left: 8mm))[#for line in data.payer [#line #linebreak()]]

la somme de *#data.amount*, le #day(data.received_on), par #data.means#if data.payment_reference != "" [ (#data.payment_reference)], au titre de la cotisation de l’année *#data.year*.

#v(8pt)
#align(right)[Reçu établi le #day(data.issued_on).]

#v(16pt)
#text(fill: soft, size: 9pt)[Ce reçu porte le numéro #data.number dans la série de l’année. Il atteste un paiement~; il n’ouvre pas droit à une réduction d’impôt.]
