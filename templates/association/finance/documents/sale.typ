// What invoices, quotes and agreements share: the seller, the customer, the lines and their total.
// See get_amounts_data() in association/finance/documents.py.
#import "/cms/documents/letterhead.typ": data, soft

#let seller = [
  *#data.seller.name* \
  #for part in data.seller.address.filter(part => part.trim() != "") [#part.trim() \ ]
  #data.seller.legal
  #for (key, label) in (siret: [SIRET], vat_number: [TVA n°]) {
    if data.seller.at(key, default: "") != "" [\ #label~#data.seller.at(key)]
  }
  #if data.seller.at("declaration", default: "") != "" [\ #data.seller.declaration]
]

#let customer(address, siret) = [
  *#address.first()* \
  #for part in address.slice(1) [#part \ ]
  #if siret != "" [SIRET~#siret]
]

#let parties(address, siret) = grid(columns: (1fr, 1fr), column-gutter: 10mm, seller, customer(address, siret))

#let amounts(heading) = {
  table(
    columns: (1fr, auto),
    align: (left, right),
    table.header(heading, if data.taxed [Montant hors taxes] else [Montant]),
    ..data.lines.map(line => (
      [#line.label#if line.description != "" [\ #text(size: 9pt, fill: soft, line.description)]],
      line.net,
    )).flatten(),
    ..if data.taxed { ([Total hors taxes], data.net, [TVA 20~%], data.vat) },
    ..if data.rounding != "" { ([Arrondi], data.rounding) },
    strong(if data.taxed [Total TTC] else [Total]), strong(data.total),
  )
  if data.vat_notice != "" { text(fill: soft, size: 9pt, data.vat_notice) }
}
