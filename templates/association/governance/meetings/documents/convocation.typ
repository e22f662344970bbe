// The convocation of a governing body. See association/governance/meetings/convocation_letter.py for what `data` holds.
#import "/cms/documents/brand.typ": brand
#import "/cms/documents/letterhead.typ": data, day, letter, lines, mark, soft, teal

#let address = data.network.postal.split("\n").map(line => line.trim()).filter(line => line != "")
#let small(body) = text(size: 9pt, fill: soft, body)
#let has-election = data.posts.len() > 0

#show: letter.with(
  title: upper(data.subject.first()) + data.subject.slice(1),
  cover: {
    grid(
      columns: (1fr, 1fr),
      column-gutter: 12pt,
      {
        brand(data.network, teal)
        if address.len() > 0 { block(small(address.join(linebreak()))) }
      },
      align(right)[#data.addressees \ #v(2pt) #data.place_and_date],
    )
    mark
    v(14pt)
    show heading: it => block(below: 14pt, text(size: 11.5pt, weight: "bold", it.body))
    heading(level: 1)[Objet~: #data.subject]
  },
)

#set par(spacing: 1.1em)

Madame, Monsieur,

#lines(data.opening)

#data.invitation

#if data.urgency != "" { par(data.urgency) }

#pad(left: 12pt, y: 2pt, grid(
  columns: (auto, 1fr),
  gutter: 7pt,
  text(fill: soft)[Date], strong(data.when),
  text(fill: soft)[Lieu], strong(data.place),
  ..if data.link != "" {
    // Each character is a box, so that a long address breaks anywhere and gains no hyphen.
    (text(fill: soft)[Visioconférence], link(data.link, data.link.clusters().map(box).join()))
  },
))

#lines(data.note)

L’ordre du jour est le suivant~:

#for (part, items) in data.agenda {
  if part != "" { block(sticky: true, strong(part)) }
  enum(indent: 12pt, ..items.map(item => {
    item.title
    if item.is_voted { text(fill: soft)[ (vote)] }
    if item.papers.len() == 1 { small[ – document~: #item.papers.first()] }
    if item.papers.len() > 1 { small[ – documents~: #item.papers.join(", ")] }
  }))
}

Je vous remercie de répondre avant la séance, par le lien personnel reçu par e-mail ou en retournant le coupon
ci-après. Ce lien donne aussi accès aux documents.
#if data.texts.len() > 0 [Le texte des résolutions est joint à cette lettre.]

#let ways = (
  if data.takes_delegates [vous faire remplacer par la personne de votre choix (réponse «~Quelqu’un d’autre vient~»)],
  if data.takes_written_votes [voter par correspondance],
  if data.proxy_form [donner pouvoir à un autre membre],
).filter(way => way != none)
#if ways.len() > 0 [Si vous ne pouvez pas participer, vous pouvez #ways.join(", ", last: " ou ").]
#data.proxies

#if has-election [
  Les sièges à pourvoir et les candidatures à ce jour figurent en annexe. Vous pouvez présenter ou retirer votre
  candidature #if data.takes_candidacies_by_link [par le même lien ou] auprès du secrétariat.
]

#block(breakable: false, width: 100%)[
  Je vous prie d’agréer, Madame, Monsieur, l’expression de ma considération distinguée.

  #pad(left: 55%, top: 6pt)[
    #if data.signer_name != "" [#strong(data.signer_name) \ ]
    #data.signer_office
    #v(10mm)
  ]
]

#pagebreak(weak: true)

#if data.texts.len() > 0 [
  == Résolutions soumises au vote
  #for (title, texts) in data.texts [
    === #title
    #for wording in texts { lines(wording) }
  ]
]

#if has-election [
  == Sièges à pourvoir et candidatures
  #for body in data.posts.map(post => post.body).dedup() [
    === #body
    #let posts = data.posts.filter(post => post.body == body)
    #let has-outgoing = posts.any(post => post.outgoing.len() > 0)
    #table(
      columns: (2fr, auto, 3fr, ..if has-outgoing { (3fr,) }),
      align: (left, center, left, left),
      table.header(
        strong[À pourvoir],
        strong[Sièges],
        strong[Candidatures au #day(data.today)],
        ..if has-outgoing { (strong[Sortants, sans candidature à cette date],) },
      ),
      ..posts.map(post => (
        post.name,
        str(post.seats),
        post.candidates.join(linebreak(), default: text(fill: soft)[Aucune pour le moment]),
        ..if has-outgoing { (post.outgoing.join(linebreak(), default: []),) },
      )).flatten(),
    )
    #for post in posts.filter(post => post.short_terms != "") { par[*#post.name.* #post.short_terms] }
  ]
]

#let blank = box(width: 1fr, baseline: 2pt, repeat(text(fill: soft)[.]))
#let choice(body) = grid(columns: (16pt, 1fr), box(width: 8pt, height: 8pt, stroke: 0.6pt), body)
#let return-to = (
  if address.len() > 0 { address.join(", ") },
  if data.network.email not in (none, "") { data.network.email },
).filter(way => way != none)
#let dashes = (paint: soft, thickness: 0.5pt, dash: "dashed")

#block(above: 24pt, breakable: false, width: 100%, inset: 12pt, stroke: dashes)[
  == Coupon-réponse#if data.proxy_form [ et pouvoir]
  #small[À découper et à retourner au secrétariat#if return-to.len() > 0 [~: #return-to.join(" ou ")].]

  #set par(leading: 1.1em, spacing: 1.3em)
  Réponse à la #data.subject.

  Nom et prénom~: #blank
  #if data.is_assembly [\ Organisation représentée~: #blank]

  #if data.mode != "remote" { choice[Je viens.] }
  #if data.mode != "on_site" { choice[Je participe à distance.] }
  #choice[Mon suppléant ou ma suppléante me remplace~: #blank]
  #if data.takes_delegates {
    choice[Quelqu’un d’autre vient et vote à ma place. Nom~: #blank \ Fonction~: #blank E-mail~: #blank]
  }
  #if data.proxy_form { choice[Je donne pouvoir, pour voter en mon nom, à~: #blank] }
  #choice[Je ne viens pas#if data.proxy_form [ et ne donne pas pouvoir].]
  #if has-election { block(above: 18pt, choice[Je présente ma candidature. Collège ou fonction~: #blank]) }

  #grid(
    columns: (1fr, 1fr),
    column-gutter: 16pt,
    [Fait à #blank, le #blank],
    [Signature #if data.proxy_form [\ #small[Pour un pouvoir, précédée de «~Bon pour pouvoir~»]]],
  )
  #v(12mm)
]
