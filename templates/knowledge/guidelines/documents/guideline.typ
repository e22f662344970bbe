// A guideline on paper. `data`: title, reference, warning, facts, parts, withdrawn, address,
// and brief: the summary, whose letters get smaller to hold on a page. Nothing is ever cut.
#import "/cms/documents/letterhead.typ": data, letter, madder, soft
#import "/cms/documents/html_parts.typ": drawn

// A page that is printed alone says it too.
#set page(background: if data.withdrawn {
  place(top + center, dy: 8mm, text(fill: madder, weight: "bold", data.warning))
})

#show: letter.with(title: data.title, reference: data.reference)

#let body = {
  if data.warning != "" {
    block(width: 100%, inset: 8pt, stroke: 1pt + madder, text(fill: madder, weight: "bold", data.warning))
  }
  par(text(fill: soft, data.facts))
  drawn(data.parts)
  v(8pt)
  par(text(fill: soft)[
    #if data.brief [Ce résumé ne remplace pas le texte complet :] else [La version qui fait foi :]
    #link(data.address)
  ])
}

#if data.brief {
  context {
    let room = 297mm - 26mm - here().position().y - 12mm
    let size = (10.5pt, 9.5pt, 8.5pt).find(size => measure(text(size: size, body), width: 166mm).height <= room)
    text(size: if size == none { 9.5pt } else { size }, body)
  }
} else { body }
