// The counter, 1 of 3: reads a CSV or XLSX file into rows of texts, in the memory of the browser.
"use strict";

async function rowsOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (bytes[0] === 0xd0 && bytes[1] === 0xcf) {
    throw new Error("Ce classeur est d’un ancien format, ou protégé\u00a0: enregistrez-le en CSV.");
  }
  const rows = bytes[0] === 0x50 && bytes[1] === 0x4b ? await workbookRows(bytes) : csvRows(decoded(bytes));
  return rows.map((row) => Array.from(row, (cell) => (cell ?? "").trim())).filter((row) => row.some(Boolean));
}

function decoded(bytes) {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

function csvRows(text) {
  const sample = text.slice(0, 5000).replace(/"[^"]*"/g, "");
  const [separator] = [";", "\t", ",", "|"].sort((a, b) => sample.split(b).length - sample.split(a).length);
  const rows = [[""]];
  let quoted = false;
  for (let at = 0; at < text.length; at++) {
    const sign = text[at];
    const row = rows.at(-1);
    if (quoted && sign === '"' && text[at + 1] === '"') row[row.length - 1] += text[at++];
    else if (sign === '"' && (quoted || !row.at(-1))) quoted = !quoted;
    else if (!quoted && sign === separator) row.push("");
    else if (!quoted && (sign === "\n" || sign === "\r")) rows.push([""]);
    else row[row.length - 1] += sign;
  }
  if (quoted) throw new Error("Un guillemet de ce fichier n’est jamais refermé\u00a0: sa fin est illisible.");
  return rows;
}

// Name of each part of a zip archive → a function that gives its text.
function zipParts(bytes) {
  const view = new DataView(bytes.buffer);
  const short = (at) => view.getUint16(at, true);
  const long = (at) => view.getUint32(at, true);
  let end = bytes.length - 22;
  while (long(end) !== 0x06054b50) end--;
  const parts = new Map();
  for (let at = long(end + 16), left = short(end + 10); left > 0; left--) {
    const [packed, size, header] = [short(at + 10), long(at + 20), long(at + 42)];
    const start = header + 30 + short(header + 26) + short(header + 28);
    parts.set(new TextDecoder().decode(bytes.subarray(at + 46, at + 46 + short(at + 28))), () => {
      const stream = new Blob([bytes.subarray(start, start + size)]).stream();
      return new Response(packed ? stream.pipeThrough(new DecompressionStream("deflate-raw")) : stream).text();
    });
    at += 46 + short(at + 28) + short(at + 30) + short(at + 32);
  }
  return parts;
}

// The longest sheet is the export; the others are covers and summaries.
async function workbookRows(bytes) {
  const parts = zipParts(bytes);
  const within = (node, name) => Array.from(node.getElementsByTagNameNS("*", name));
  const read = async (name) => new DOMParser().parseFromString(await parts.get(name)(), "application/xml");
  const textOf = (node) => within(node, "t").map((piece) => piece.textContent).join("");
  const shared = parts.has("xl/sharedStrings.xml") ? within(await read("xl/sharedStrings.xml"), "si").map(textOf) : [];
  let longest = [];
  for (const name of parts.keys()) {
    if (!/^xl\/worksheets\/[^/]+\.xml$/.test(name)) continue;
    const rows = within(await read(name), "row").map((row) => {
      const cells = [];
      for (const cell of row.children) {
        const letters = (cell.getAttribute("r") ?? "").replace(/\d/g, "");
        const column = letters ? [...letters].reduce((sum, one) => sum * 26 + one.charCodeAt(0) - 64, 0) - 1 : cells.length;
        const value = within(cell, "v")[0]?.textContent;
        cells[column] = cell.getAttribute("t") === "s" ? shared[value] : (value ?? textOf(cell));
      }
      return cells;
    });
    if (rows.length > longest.length) longest = rows;
  }
  return longest;
}
