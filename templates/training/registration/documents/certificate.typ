// The certificate of an attendee. For a training course, it follows the « certificat de réalisation » of the
// ministry of Labour. See training/registration/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, letter, soft

#show: letter.with(title: data.title, reference: data.code)

#if data.revoked != "" [
  #block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold", data.revoked))
]

#let provider = [*#data.provider*#if data.is_training and data.activity_number != "" [ (déclaration d’activité n°~#data.activity_number)]]

#if data.signatory == "" [
  #provider atteste que
] else if data.is_training [
  Je soussigné(e) #data.signatory, représentant légal du dispensateur de l’action concourant au développement des compétences #provider, atteste que
] else [
  Je soussigné(e) #data.signatory, représentant #provider, atteste que
]

#v(4pt)
#text(size: 15pt, weight: "bold", data.person)
#if data.organisation != "" [#linebreak() Employeur ou lieu d’exercice~: #data.organisation]
#if data.declared [#linebreak() #text(size: 9pt, fill: soft)[Nom et titre déclarés par la personne.]]
#v(4pt)

#if data.is_training [a suivi l’action] else [a participé à l’événement]

#v(4pt)
#text(size: 13pt, weight: "bold", data.course)
#v(4pt)

#if data.is_training [qui s’est déroulée ]#data.dates#if data.where != "" [, #data.where], pour une durée de *#data.hours* (présences constatées).

#for day in data.at("days", default: ()) [- #day]

#if data.is_training [
  Nature de l’action concourant au développement des compétences~: *action de formation*.

  #text(size: 9pt)[Sans préjudice des délais imposés par les règles fiscales, comptables ou commerciales, je m’engage à conserver l’ensemble des pièces justificatives qui ont permis d’établir le présent certificat pendant une durée de 3~ans à compter de la fin de l’année du dernier paiement. En cas de cofinancement des fonds européens, la durée de conservation est étendue conformément aux obligations conventionnelles spécifiques.]
]

#v(10pt)
Fait #if data.city != "" [à #data.city, ]le #if data.duplicated_on == "" [#data.issued_on.] else [#data.duplicated_on (duplicata du document délivré le #data.issued_on).]

#if data.signatory == "" and not data.has_stamp [
  Délivré #if data.issued_by != "" [par #data.issued_by, pour] else [par] #data.provider.
] else { align(right, block(width: 85mm, inset: 8pt, stroke: 0.5pt + soft, breakable: false, align(left)[
  #text(size: 9pt, fill: soft)[Cachet et signature#if data.is_training [ du responsable du dispensateur de formation]]

  #data.signatory

  #if data.has_stamp { image("/stamp.png", width: 100%, height: 28mm, fit: "contain", alt: "Cachet et signature") } else { v(28mm) }
])) }
#v(10pt)
#grid(
  columns: (26mm, 1fr),
  column-gutter: 6mm,
  align: horizon,
  image(bytes(data.qr), format: "svg", width: 26mm, alt: "Adresse de vérification de ce certificat"),
  text(size: 9pt, fill: soft)[Pour vérifier ce certificat~: #link(data.address) \ Code *#data.code*],
)
