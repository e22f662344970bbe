// An address in black for the sorting machines. Its letters shrink until it fits a frame.
#let address(lines, width, height) = context {
  let at(size) = {
    set text(size: size, fill: black)
    par(leading: 0.55em, lines.join(linebreak()))
  }
  let usual = 10pt
  let natural = measure(at(usual))
  // A line that only just fits could still be broken.
  let ratio = calc.min(1, (width - 1pt) / natural.width, height / natural.height)
  block(width: width, height: height, align(horizon, at(usual * ratio)))
}
