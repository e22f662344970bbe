// One letter for each recipient. See render_letters() in association/membership/postal/documents.py.
#import "/association/membership/postal/address.typ": address
#import "/cms/documents/brand.typ": brand
#import "/cms/documents/letterhead.typ": data, letter, soft, teal

// The window of a DL envelope shows a frame of 85 × 33 mm, 110 mm from the left of the sheet and 55 mm from its
// top. The margins are 22 mm.
#let window = (x: 110mm - 22mm, y: 55mm - 22mm, width: 80mm, height: 30mm)
#let sender = data.network.postal.split("\n").map(line => line.trim()).filter(line => line != "")

#show: letter.with(
  title: data.subject,
  cover: [],
  page-number: context if counter(page).get().first() > 1 [Page #counter(page).display()],
)
#show heading: it => block(above: 18pt, below: 16pt, text(size: 11pt, weight: "bold", it.body))
#set par(spacing: 1.2em)

#for recipient in data.recipients {
  pagebreak(weak: true, to: if data.is_two_sided { "odd" })
  counter(page).update(1)
  block(width: 100%, height: 80mm, {
    place(block(width: window.x - 8mm, {
      brand(data.network, teal)
      if sender.len() > 0 { block(text(size: 9pt, fill: soft, sender.join(linebreak()))) }
    }))
    place(dx: window.x, dy: window.y, address(recipient.lines, window.width, window.height))
    place(bottom, dx: window.x, data.place_and_date)
  })
  heading(level: 1)[Objet~: #data.subject]
  if recipient.greeting != "" { par(recipient.greeting) }
  let paragraphs = data.paragraphs.map(lines => par(lines.join(linebreak())))
  if recipient.closing != "" { paragraphs.push(par(recipient.closing)) }
  paragraphs.slice(0, -1).join()
  // A signature never stands alone on a page.
  block(sticky: true, paragraphs.last())
  block(breakable: false, inset: (left: window.x, top: 6pt), {
    strong(data.signer_name)
    if data.signer_office != "" { linebreak() + data.signer_office }
    v(16mm)
  })
}
