// The certificate of somebody who came. See training/registration/documents.py for what `data` holds.
#import "letterhead.typ": data, letter, soft

#show: letter.with(title: data.title, reference: data.code)

#if data.revoked != "" [
  #block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold", data.revoked))
]

#data.provider#if data.activity_number != "" [, déclaration d’activité n°~#data.activity_number,] certifie que

#v(4pt)
#text(size: 15pt, weight: "bold", data.person)
#if data.organisation != "" [#linebreak() #data.organisation]
#if data.declared [#linebreak() #text(size: 9pt, fill: soft)[Nom et titre déclarés par la personne.]]
#v(4pt)

a suivi la formation

#v(4pt)
#text(size: 13pt, weight: "bold", data.course)
#v(4pt)

#data.dates#if data.where != "" [, #data.where], pendant *#data.hours*.

#for day in data.at("days", default: ()) [- #day]

#v(12pt)
Nature de l’action~: #data.kind.

La durée est celle des présences constatées, demi-journée par demi-journée. Les justificatifs sont conservés par l’organisme.

#v(16pt)
#align(right)[Fait le #data.issued_on.]
#v(24pt)
#grid(
  columns: (26mm, 1fr),
  column-gutter: 6mm,
  align: horizon,
  image(bytes(data.qr), format: "svg", width: 26mm, alt: "Adresse de vérification de ce certificat"),
  text(size: 9pt, fill: soft)[Pour vérifier ce certificat~: #link(data.address) \ Code *#data.code*],
)
