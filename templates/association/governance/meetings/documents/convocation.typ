// The convocation of a governing body. See association/governance/meetings/convocation_document.py for what `data` holds.
#import "/cms/documents/letterhead.typ": data, day, letter, lines, soft

#show: letter.with(title: data.title, reference: "Convocation")

#let fact(label, value) = if value != "" {
  grid(columns: (32mm, 1fr), text(fill: soft, label), value)
}
#let small(body) = text(size: 9pt, fill: soft, body)

#fact("Instance", data.body)
#fact("Date", strong(data.when))
#fact("Lieu", strong(data.place))
#if data.link != "" { fact("À distance", link(data.link)[Rejoindre la visioconférence]) }
#fact("Convoquée par", data.called_by)
#fact("Envoyée le", day(data.sent_on))

#if data.second_call != "" [
  #block(inset: (y: 6pt), strong(data.second_call))
]

#if data.urgency != "" { block(above: 14pt)[*Convocation en urgence.* Motif : #data.urgency] }

#if data.note != "" { block(above: 14pt, lines(data.note)) }

== Ordre du jour
#for (heading, items) in data.agenda [
  #if heading != "" [=== #heading]
  #enum(..items.map(item => [
    #item.title #text(fill: soft)[– #item.about]
    #if item.papers.len() > 0 [\ #small[Documents~: #item.papers.join(", ")]]
  ]))
]

== Si vous ne pouvez pas venir
#data.proxies Pour répondre, donner pouvoir et consulter les documents, utilisez le lien personnel reçu par e-mail. Vous pouvez aussi répondre ou donner pouvoir sur papier auprès du secrétariat.

#let blank = box(width: 1fr, baseline: 2pt, repeat(text(fill: soft)[.]))
#if data.proxy_form {
  block(above: 20pt, breakable: false, width: 100%, inset: 12pt, radius: 3pt, stroke: (paint: soft, thickness: 0.5pt, dash: "dashed"))[
    #heading(level: 3, outlined: false)[Pouvoir, à remettre sur papier]
    #set par(leading: 1.1em)
    Je soussigné(e) #blank\
    #if data.is_assembly [représentant l’organisation membre #blank\ ]
    donne pouvoir à #blank\
    pour voter en mon nom à la séance «~#data.title~» (#data.when).
    #v(4pt)
    #grid(
      columns: (1fr, 1fr),
      [Fait à #h(22mm) le],
      [Signature, précédée de «~Bon pour pouvoir~»],
    )
    #v(14mm)
  ]
}

#v(8pt)
#small[#data.rules.]
