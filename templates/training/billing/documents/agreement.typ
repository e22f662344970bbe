// An agreement with an employer, or a contract with somebody who pays for themselves, and the programme.
// See training/billing/documents.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, day, letter, lines, soft
#import "/association/finance/documents/sale.typ": amounts, customer, seller

#show: letter.with(title: data.title, reference: day(data.issued_on))

#let client = if data.alone [le stagiaire] else [le client]

#text(fill: soft)[#if data.alone [Code du travail, articles L6353-3 à L6353-7] else [Code du travail, articles L6353-1 et D6353-1]]

#if data.replaces.len() > 0 [*Ce document annule et remplace~: #data.replaces.join(", ").*]

#grid(
  columns: (1fr, 1fr),
  column-gutter: 10mm,
  [
    Entre l’organisme de formation

    #seller
  ],
  [
    et #client

    #customer(if data.payer_kind == "fund" { data.employer } else { data.payer }, data.siret)
  ],
)

il est convenu ce qui suit.

== 1. La formation
L’organisme dispense l’action de formation «~*#data.course.title*~», dont le programme est joint, #data.session.when (#lower(data.session.modality)). Elle dure #data.duration.

#for clause in data.course_clauses { par(clause) }

== 2. Participants et prix
#amounts[Participant]

#if data.payer_kind == "fund" [Ce prix est payé par #data.payer.join(", ")#if data.order_number != "" [, dossier~#data.order_number]. Toute somme non prise en charge par ce financeur reste due par le client.]

#if data.alone [
  Aucun paiement n’est dû avant la fin de la formation.
] else [
  Une facture est émise à l’issue de la formation.
] Seules les formations suivies sont facturées.
#data.payment_clauses.join(" ")

== 3. Le suivi
La présence est relevée à chaque créneau. #if data.course.evaluation != "" [Les acquis sont évalués~: #data.course.evaluation.] Un certificat de réalisation est remis à la fin.

// The signatures are never alone on a page.
#block(sticky: true, above: 16pt, if data.alone [
  == 4. Rétractation et interruption
  Le stagiaire peut se rétracter dans les dix jours qui suivent la signature, par lettre recommandée avec avis de réception. Si un cas de force majeure l’empêche de suivre la formation, le contrat est résilié et seules les prestations suivies sont dues.
] else [
  == 4. Remplacer, annuler
  Le client peut remplacer un participant, ou annuler~: une formation qui n’est pas suivie n’est pas facturée.
])

#v(10pt)
#block(sticky: true, below: 16pt)[Fait le #day(data.issued_on), en deux exemplaires.]
// Each party has a frame for a stamp and a signature, which the end of a page never shortens.
#block(breakable: false, grid(
  columns: (1fr, 1fr),
  rows: (auto, 30mm),
  column-gutter: 10mm,
  row-gutter: 3mm,
  [*Pour l’organisme* \ #data.seller.signatory],
  [*Pour #client* \ Nom, qualité, signature~:],
  ..(rect(width: 100%, height: 100%, stroke: 0.5pt + soft),) * 2,
))

#pagebreak()
== Programme~: #data.course.title
#if data.course.objectives.len() > 0 [
  === Objectifs
  #list(..data.course.objectives)
]
#if data.course.programme != "" [
  === Contenu
  #lines(data.course.programme)
]
=== Pour qui
#if data.course.professions.len() > 0 [#data.course.professions.join(", ").] Prérequis~: #if data.course.prerequisites != "" [#data.course.prerequisites] else [aucun].

#if data.course.trainers.len() > 0 [
  === Intervenants
  #list(..data.course.trainers)
]
#if data.session.slots.len() > 0 [
  === Horaires
  #list(..data.session.slots)
]
=== Accessibilité
#data.course.accessibility
