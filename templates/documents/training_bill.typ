// A quote, an invoice or a credit note. See training/billing/documents.py for what `data` holds.
#import "letterhead.typ": data, day, letter, lines, soft
#import "training_sale.typ": amounts, employer, parties, vat

#show: letter.with(title: data.title, reference: day(data.issued_on))

#parties
#v(8pt)
#if data.order_number != "" [Votre référence~: *#data.order_number* \ ]
#if data.corrects != "" [#data.corrects. Motif~: #data.reason]

== #data.course.title
#if data.attendance.any(attended => attended != "") [
  Action de formation. Seules les heures suivies sont facturées.
] else [
  Action de formation, #data.course.hours.replace(".", ",")~heures par personne, #data.session.when.
]

#employer

#amounts
#vat

#if data.kind == "quote" [
  Ce devis est valable jusqu’au *#day(data.due_on)*. Seules les formations suivies sont facturées.

  #v(8pt)
  #if data.agreed != "" [#data.agreed] else [Bon pour accord, date, nom et signature~:]
] else if data.kind == "invoice" [
  À payer au plus tard le *#day(data.due_on)*, en rappelant le numéro *#data.number*.

  #if data.how_to_pay != "" [
    == Comment payer
    #lines(data.how_to_pay)
  ]
  #if not data.alone [
    #text(fill: soft, size: 9pt)[Pas d’escompte pour paiement anticipé. En cas de retard~: pénalités de trois fois le taux d’intérêt légal, et indemnité de 40~€ pour frais de recouvrement (Code de commerce, L441-10 et D441-5).]
  ]
] else [
  Ce montant vient en déduction de la facture, ou vous est remboursé si elle est déjà payée.
]
