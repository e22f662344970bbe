// The receipt of a payment. See association/finance/receipts.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, day, letter, soft

#show: letter.with(title: data.title, reference: data.payer)

#if data.cancelled_on != none [
  #block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold")[Paiement annulé le #day(data.cancelled_on)~: ce reçu n’est plus valable.])
]

Le réseau a reçu de#sym.space.nobreak:

#block(inset: (left: 8mm), data.payer)

la somme de *#data.amount*, le #day(data.received_on) (#data.means#if data.payment_reference != "" [, #data.payment_reference]).

#if data.uses.len() > 0 [
  Affectation#sym.space.nobreak:

  #list(..data.uses)
]

#v(8pt)
#align(right)[Reçu établi le #day(data.issued_on).]

#v(16pt)
#text(fill: soft, size: 9pt)[Ce reçu atteste un paiement~; il n’ouvre pas droit à une réduction d’impôt.]
