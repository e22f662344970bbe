// Reads the HTML that Word, Excel, LibreOffice or a browser puts on the clipboard, as its author sees it.
//
// read(html) returns { blocks, changes }:
// - a block is a paragraph { runs, heading, list, isCaption } or a table { rows, html }, whose rows hold plain
//   texts and whose HTML keeps merged cells and the format of their text;
// - a run is { text, bold, italic, underline, script, link }, where script is "sup" or "sub";
// - changes maps each kind of change (see MESSAGES in pasted-text.js) to the passages it concerns.

window.clipboardReader = (() => {
  // The tables come from cms/core/symbol_fonts.py and cms/core/rich_text.py.
  const { fonts, scripts, baseline } = JSON.parse(document.currentScript.dataset.characters);

  const BASELINE_SUPERSCRIPT = new RegExp(`^(?:${baseline})$`);
  // A page that holds one of these marks cannot be published (cms/site/pages/editing/placeholders.py).
  const UNKNOWN_SIGN = "[à vérifier\u00a0: symbole]";
  const MISSING_EQUATION = "[à compléter\u00a0: formule]";
  const COLORED_CELL = "[à compléter\u00a0: cellule en couleur]";
  // A space would make one number of "1" and "500 mg"; a slash or a dash would make a ratio or a range.
  const LINE_SEPARATOR = "\u00a0; ";
  const MERGED_CELL = "(cellule fusionnée)";
  const UNDERLINED_SIGNS = { "<": "≤", ">": "≥", "+": "±" };
  const PICTURE_FONT = /^(wingdings|webdings|(itc )?zapf ?dingbats|marlett|mt extra|monotype sorts)/;
  const PRIVATE_USE = /[\ue000-\uf8ff]/;
  // The characters that Windows-1252 puts at the codes 0x80 to 0x9F.
  const WINDOWS_1252 = new TextDecoder("windows-1252").decode(Uint8Array.from({ length: 32 }, (_, n) => 0x80 + n));
  const BLOCKS = `address, article, aside, blockquote, caption, dd, div, dt, figcaption, figure, footer, h1, h2, h3,
    h4, h5, h6, header, hr, li, ol, p, pre, section, summary, table, td, th, tr, ul`;
  // Word underlines these itself: the author did not mean "≤".
  const AUTOMATIC_UNDERLINE = "a, ins, .msoIns, .MsoHyperlink, .TrackChangeTextInsertion";

  // Styles

  const parseDeclarations = (text) =>
    Object.fromEntries(
      text
        .toLowerCase()
        .split(";")
        .map((declaration) => declaration.split(":").map((part) => part.replace("!important", "").trim()))
        .filter((parts) => parts.length === 2),
    );

  // Returns the body and a function that gives the declarations of an element. Styles are parsed here because a
  // browser ignores the mso-* properties, and because our Content-Security-Policy forbids inline styles.
  const parseDocument = (html) => {
    let css = "";
    const source = html
      .replace(/<style\b[^>]*>(.*?)<\/style>/gis, (_, sheet) => {
        css += sheet;
        return "";
      })
      .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\sstyle\s*=/i, " data-style="));
    // Outside a table, the parser would ignore the tags of cells and join their texts.
    const hasBareCells = /<td\b/i.test(source) && !/<table\b/i.test(source);
    const { body } = new DOMParser().parseFromString(hasBareCells ? `<table>${source}` : source, "text/html");
    const sheet = css.replace(/<!--|-->|\/\*.*?\*\//gs, "").replace(/@[^{};]*\{(?:[^{}]|\{[^{}]*\})*\}/g, "");
    const rules = [...sheet.matchAll(/([^{}]+)\{([^{}]*)\}/g)]
      .flatMap(([, selectors, text]) => selectors.split(",").map((selector) => [selector.trim(), text]))
      .filter(([selector]) => /^(?:[a-z]\w*|(?:[a-z]\w*)?\.[a-z][\w-]*)$/i.test(selector))
      .sort(([first], [second]) => first.includes(".") - second.includes("."));
    const getStyle = (element) => {
      const matching = rules.filter(([selector]) => element.matches(selector)).map(([, text]) => text);
      return parseDeclarations([...matching, element.getAttribute("data-style") || ""].join(";"));
    };
    return { body, getStyle };
  };

  const toChannels = (color) => {
    if (color.startsWith("rgb")) return color.match(/[\d.]+/g)?.slice(0, 3).map(Number);
    const digits = color.match(/^#([\da-f]{6}|[\da-f]{3})\b/)?.[1];
    return digits?.match(digits.length === 3 ? /./g : /../g).map((pair) => parseInt(pair.padEnd(2, pair), 16));
  };

  const isWhite = (color = "") => color === "white" || Boolean(toChannels(color)?.every((value) => value > 250));

  // Black, white and greys are the ordinary colours of a text: any other may carry a meaning.
  const isColored = (color = "") => {
    const channels = toChannels(color);
    if (channels) return Math.max(...channels) - Math.min(...channels) > 60;
    return /^(red|green|blue|yellow|orange|lime|aqua|cyan|fuchsia|magenta|purple|maroon|teal|olive)\b/.test(color);
  };

  const getScript = (element, style) => {
    if (element.matches("sup, sub")) return element.localName;
    // Word's "raised" and "lowered" character positions, in points.
    const raise = parseFloat(style["mso-text-raise"]);
    if (style["vertical-align"] === "super" || raise >= 2) return "sup";
    return style["vertical-align"] === "sub" || raise <= -2 ? "sub" : undefined;
  };

  // Returns the kind of change under which the text of an element is left out, if it is.
  const getRemoval = (element, style) => {
    if (element.matches("del, .msoDel, .TrackChangeTextDeletion")) return "deleted";
    // Word writes the text boxes of a drawing in the order in which they were drawn, not read.
    if (element.localName === "v:textbox" || (element.matches("div") && element.hasAttribute("v:shape"))) return "image";
    const role = style["mso-element"] || style["mso-special-character"] || "";
    if (role.startsWith("comment") || element.matches(".msocomanchor, .msocomoff")) return "comment";
    const isHidden = style.display === "none" || style.visibility === "hidden" || style["mso-hide"] === "all";
    return isHidden || element.hidden ? "hidden" : undefined;
  };

  // Returns the format of the text inside an element, given that of its parent.
  const getFormat = (element, style, parent) => {
    const format = { ...parent };
    const decoration = style["text-decoration-line"] || style["text-decoration"] || "";
    const font = style["mso-symbol-font-family"] || style["font-family"] || element.getAttribute("face");
    const background = style["background-color"] || style.background || element.getAttribute("bgcolor");
    const weight = style["font-weight"];
    if (font) format.font = font.toLowerCase().split(",")[0].replace(/["']/g, "").replace(/\s+/g, " ").trim();
    if (background && !/^(none|transparent)/.test(background)) format.background = background.toLowerCase();
    format.color = style.color || element.getAttribute("color")?.toLowerCase() || parent.color;
    format.bold = weight ? /bold|[6-9]00/.test(weight) : parent.bold || element.matches("b, strong");
    format.italic = style["font-style"] ? style["font-style"] !== "normal" : parent.italic || element.matches("i, em");
    format.script = getScript(element, style) || parent.script;
    format.removal = parent.removal || getRemoval(element, style);
    if (style["white-space"] || element.matches("pre")) format.keepsLines = /^pre/.test(style["white-space"] ?? "pre");
    if (element.matches("a") && /^(https?|mailto|tel):/i.test(element.getAttribute("href"))) {
      // The browser completes the links to references that are copied from a cell of the grid.
      format.link = element.getAttribute("href").replace(`${location.origin}${location.pathname}#`, "#");
    }
    if (decoration.startsWith("none")) format.underline = false;
    // Excel gives a cell the format of its first word, then cancels it in a <font> for the others.
    if (decoration.startsWith("none") && element.matches("font")) format.struck = false;
    if (element.matches("s, strike") || decoration.includes("line-through")) format.struck = true;
    if (element.matches("u") || (decoration.includes("underline") && !element.closest(AUTOMATIC_UNDERLINE))) {
      format.underline = !format.link;
    }
    return format;
  };

  // Characters

  const note = (changes, kind, passage = "") => {
    const passages = changes.get(kind) || new Set();
    changes.set(kind, passage.trim() ? passages.add(passage.replace(/\s+/g, " ").trim()) : passages);
  };

  // Translates the signs of Symbol and Wingdings, whether they are written as letters or as private-use characters.
  const translateSigns = (text, font = "", changes) => {
    const table = /^symbol( ?mt)?$/.test(font) ? fonts.symbol : font === "wingdings" ? fonts.wingdings : undefined;
    const isSignFont = Boolean(table) || PICTURE_FONT.test(font);
    return text.replace(isSignFont ? /\S/g : new RegExp(PRIVATE_USE, "g"), (character) => {
      let code = character.charCodeAt(0);
      if (PRIVATE_USE.test(character)) code -= 0xf000;
      else if (WINDOWS_1252.includes(character) && table !== fonts.symbol) code = 0x80 + WINDOWS_1252.indexOf(character);
      else if (code > 0xff) return character;
      const sign = (isSignFont ? table : fonts.unknown)?.[code];
      if (!sign) note(changes, "unknownSign");
      else if (sign !== character) note(changes, isSignFont ? "sign" : "guessedSign", sign);
      return sign || UNKNOWN_SIGN;
    });
  };

  // The same rule as format_script() in cms/core/rich_text.py.
  const formatScript = (text, script) => {
    const content = text.trim();
    const characters = scripts[script];
    if ([...content].every((character) => characters[character])) {
      return text.replace(/\S/g, (character) => characters[character]);
    }
    if (script === "sup" && BASELINE_SUPERSCRIPT.test(content)) return text;
    return text.replace(content, () => `${script === "sup" ? "^" : "_"}(${content})`);
  };

  const joinRuns = (runs) => runs.map((run) => run.text).join("");

  // Splits runs into groups of neighbours that have the same value for a property.
  const groupRuns = (runs, property) =>
    runs.reduce((groups, run, index) => {
      if (index && (run[property] || false) === (runs[index - 1][property] || false)) groups.at(-1).push(run);
      else groups.push([run]);
      return groups;
    }, []);

  const toPlainText = (runs) =>
    groupRuns(runs, "script")
      .map((group) => (group[0].script ? formatScript(joinRuns(group), group[0].script) : joinRuns(group)))
      .join("");

  // Returns paragraphs and tables on one line, for a table cell or a one-line field.
  const toLine = (blocks) =>
    blocks
      .flatMap((block) => (block.rows ? block.rows.map((row) => row.join(" | ")) : toLines(block)))
      .map((line) => line.trim())
      .filter(Boolean)
      .join(LINE_SEPARATOR);

  // Returns the lines of a paragraph as plain text, after the bullet or the number of a list item.
  const toLines = ({ list, runs }) => `${list ? `${list.marker}\u00a0` : ""}${toPlainText(runs)}`.split("\n");

  // A sign that is underlined alone is how many authors type ≤, ≥ and ±. In a longer passage, only they can tell.
  const translateUnderlines = (runs, changes) => {
    for (const group of groupRuns(runs, "underline").filter(([run]) => run.underline)) {
      const passage = joinRuns(group).trim();
      if (Object.hasOwn(UNDERLINED_SIGNS, passage)) {
        for (const run of group) run.text = run.text.replace(passage, UNDERLINED_SIGNS[passage]);
        note(changes, "underlinedSign", UNDERLINED_SIGNS[passage]);
      } else if (passage) {
        note(changes, /[<>+]/.test(passage) ? "ambiguousUnderline" : "emphasis", toPlainText(group));
      }
    }
  };

  // Collapses spaces across runs, as a browser does, and returns the runs that still hold some text.
  const collapseSpaces = (runs) => {
    let previous = "\n";
    for (const run of runs) {
      if (/[ \n]$/.test(previous)) run.text = run.text.replace(/^ /, "");
      previous = run.text || previous;
    }
    for (const run of [...runs].reverse()) {
      run.text = run.text.trimEnd();
      if (run.text) break;
    }
    return runs.filter((run) => run.text);
  };

  // Structure

  // Reads the children of an element as a list of blocks. source: { getStyle, changes, isFromWord }.
  const readBlocks = (root, rootFormat, source) => {
    const { getStyle, changes, isFromWord } = source;
    const blocks = [];
    let runs = [];
    let paragraph = {};

    const endParagraph = () => {
      for (const group of groupRuns(runs, "removal").filter(([run]) => run.removal)) {
        if (joinRuns(group).trim()) note(changes, group[0].removal, toPlainText(group));
      }
      const kept = collapseSpaces(runs.filter((run) => !run.removal));
      runs = [];
      if (!kept.length) return;
      translateUnderlines(kept, changes);
      for (const group of groupRuns(kept, "isColored")) {
        if (group[0].isColored && !paragraph.heading) note(changes, "emphasis", toPlainText(group));
      }
      blocks.push({ ...paragraph, runs: kept });
      // The following paragraphs of the same list item have no bullet of their own.
      paragraph.list = undefined;
    };

    const addText = (text, format) => {
      const isInvisible = isFromWord && isWhite(format.color) && isWhite(format.background ?? "white");
      const removal = format.removal || (format.struck && "struck") || (isInvisible && "hidden");
      runs.push({
        ...format,
        removal,
        isColored: !format.link && (isColored(format.background) || (!format.isInserted && isColored(format.color))),
        text: translateSigns(text, format.font, removal ? new Map() : changes),
      });
    };

    const addEquation = (format) => {
      addText(MISSING_EQUATION, { removal: format.removal });
      if (!format.removal) note(changes, "equation");
    };

    // Word writes a list as paragraphs that start with their bullet or number.
    const readMarker = (element, format) => {
      const marker = translateSigns(element.textContent.trim(), format.font, new Map());
      if (paragraph.heading) return addText(`${marker} `, { ...format, font: "" });
      const isOrdered = /\d|^\(?[a-z]+[.)]$/i.test(marker);
      const isPlainBullet = ["o", "", UNKNOWN_SIGN].includes(marker);
      paragraph.list = { depth: paragraph.level || 0, isOrdered, marker: isPlainBullet ? "•" : marker };
    };

    const describeParagraph = (element, style) => ({
      heading: element.matches(".MsoTitle") ? 1 : Number(element.localName.match(/^h(\d)$/)?.[1]) || paragraph.heading,
      isCaption: element.matches("caption, .MsoCaption"),
      level: Number(style["mso-list"]?.match(/level(\d+)/)?.[1] || 1) - 1,
      list: element.matches("li") ? describeListItem(element) : element.matches("ul, ol") ? undefined : paragraph.list,
    });

    const readNode = (node, parentFormat) => {
      if (node.nodeType === Node.TEXT_NODE) {
        const spaces = parentFormat.keepsLines ? /[ \t\r]+/g : /[ \t\r\n]+/g;
        return addText(node.data.replace(spaces, " "), parentFormat);
      }
      if (node.nodeType === Node.COMMENT_NODE) {
        // Word puts equations, drawings and text boxes in conditional comments.
        if (/^\[if gte msEquation/.test(node.data)) addEquation(parentFormat);
        else if (/^\[if gte vml/.test(node.data) && !parentFormat.removal) note(changes, "image");
        return;
      }
      if (node.nodeType !== Node.ELEMENT_NODE || node.matches("script, style, title, xml, noscript")) return;
      const style = getStyle(node);
      const format = getFormat(node, style, parentFormat);
      format.isInserted ||= node.matches("ins, .msoIns");
      if (node.matches("math")) return addEquation(format);
      if (node.matches("br")) return addText("\n", format);
      if (style["mso-list"] === "ignore") return readMarker(node, format);
      if (node.matches("img, svg, video, object, iframe")) return format.removal || note(changes, "image");
      if (!node.matches(BLOCKS)) return readChildren(node, format);

      endParagraph();
      const outer = paragraph;
      paragraph = describeParagraph(node, style);
      if (isDataTable(node)) {
        if (node.caption) readNode(node.caption, format);
        const table = readTable(node, format, source);
        if (table.rows.length) blocks.push(table);
      } else {
        if (node.matches("tr") && node.cells.length > 1) note(changes, "nestedTable");
        readChildren(node, format);
      }
      endParagraph();
      if (!paragraph.list) outer.list = undefined;
      paragraph = outer;
    };

    const readChildren = (node, format) => {
      for (const child of node.childNodes) readNode(child, format);
    };

    readChildren(root, rootFormat);
    endParagraph();
    return blocks;
  };

  const describeListItem = (item) => {
    const list = item.closest("ul, ol");
    let depth = -1;
    for (let parent = list; parent; parent = parent.parentElement.closest("ul, ol")) depth += 1;
    const isOrdered = Boolean(list?.matches("ol"));
    const number = isOrdered && list.start + [...list.querySelectorAll(":scope > li")].indexOf(item);
    return { depth: Math.max(depth, 0), isOrdered, marker: isOrdered ? `${item.value || number}.` : "•" };
  };

  // A table of one column, or one that holds other tables, only lays out the page it was copied from.
  const isDataTable = (element) =>
    element.matches("table") && !element.querySelector("table") && [...element.rows].some((row) => row.cells.length > 1);

  // Returns each cell of a matrix once, with its place and size. A merged cell fills every place that it covers.
  const listCells = (matrix) => {
    const places = new Map();
    matrix.forEach((row, top) => {
      row.forEach((cell, left) => {
        const place = places.get(cell) || { cell, top, left };
        places.set(cell, Object.assign(place, { rowSpan: top - place.top + 1, colSpan: left - place.left + 1 }));
      });
    });
    return [...places.values()];
  };

  const toTableHtml = (matrix, headerRows) => {
    const rows = matrix.map(() => "<tr>");
    for (const { cell, top, colSpan, rowSpan } of listCells(matrix)) {
      rows[top] += `<td colspan="${colSpan}" rowspan="${rowSpan}">${cell.innerHTML}</td>`;
    }
    return `<table><thead>${rows.slice(0, headerRows).join("")}<tbody>${rows.slice(headerRows).join("")}</table>`;
  };

  // Returns paragraphs as the HTML of a cell.
  const toHtml = (blocks) => {
    const quote = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
    const writeRun = ({ text, bold, italic, script, link }) => {
      const tags = [script, italic && "i", bold && "b"].filter(Boolean);
      const html = tags.reduce((inner, tag) => `<${tag}>${inner}</${tag}>`, quote(text).replaceAll("\n", "<br>"));
      return link ? `<a href="${quote(link)}">${html}</a>` : html;
    };
    return blocks
      .map(({ list, runs }) => (list ? `${quote(list.marker)}\u00a0` : "") + runs.map(writeRun).join(""))
      .join("<br>");
  };

  // Reports the fills that are neither those of the first row and column, nor stripes. A cell that only held a
  // colour gets a mark: without one, its row or its column could be left out.
  const noteCellColors = (rows, changes) => {
    const body = rows.slice(1).filter((row) => new Set(row).size > 1);
    const isStriped = body.every((row, top) => row.at(-1).fill === body[top % 2].at(-1).fill);
    for (const row of body) {
      const cells = row.filter((cell) => cell !== row[0] && !rows[0].includes(cell));
      const compared = cells.some((cell) => cell.text) ? cells : row;
      const isUniform = new Set(compared.map((cell) => cell.fill)).size === 1;
      if (isUniform && isStriped) continue;
      for (const cell of cells.filter(({ fill, text }) => fill && text !== COLORED_CELL)) {
        note(changes, "cellColor", cell.text);
        if (!cell.text && !isUniform) Object.assign(cell, { text: COLORED_CELL, innerHTML: COLORED_CELL });
      }
    }
  };

  // Leaves out empty rows and columns. In plain text a merged cell is not repeated: it may be a total dose.
  const readTable = (table, tableFormat, source) => {
    const rows = [...table.rows].map(() => []);
    const inherit = (format, element) => getFormat(element, source.getStyle(element), format);
    [...table.rows].forEach((row, top) => {
      let left = 0;
      for (const cell of row.cells) {
        const format = [row.parentElement, row, cell].reduce(inherit, tableFormat);
        const blocks = readBlocks(cell, format, source);
        const fill = format.removal || isWhite(format.background) ? undefined : format.background;
        const content = { text: toLine(blocks), innerHTML: toHtml(blocks), fill };
        if (blocks.flatMap(toLines).length > 1) note(source.changes, "cellLines", content.text);
        while (rows[top][left]) left += 1;
        for (const covered of rows.slice(top, top + (cell.rowSpan || rows.length))) {
          for (let column = left; column < left + cell.colSpan; column += 1) covered[column] = content;
        }
        if (content.text && (cell.colSpan > 1 || cell.rowSpan !== 1)) note(source.changes, "mergedCell", content.text);
      }
    });
    noteCellColors(rows, source.changes);
    const columns = [...Array(Math.max(...rows.map((row) => row.length))).keys()];
    const filled = columns.filter((column) => rows.some((row) => row[column]?.text));
    const matrix = rows
      .filter((row) => row.some((cell) => cell.text))
      .map((row) => filled.map((column) => row[column] || { text: "", innerHTML: "" }));
    const texts = matrix.map((row) => row.map((cell) => cell.text && MERGED_CELL));
    let headerRows = table.tHead?.rows.length || 1;
    for (const { cell, top, left, rowSpan } of listCells(matrix)) {
      texts[top][left] = cell.text;
      if (top < headerRows) headerRows = Math.max(headerRows, top + rowSpan);
    }
    return { rows: texts, html: toTableHtml(matrix, headerRows) };
  };

  const read = (html) => {
    const { body, getStyle } = parseDocument(html);
    const changes = new Map();
    const isFromWord = /urn:schemas-microsoft-com:office:word|class="?Mso/.test(html);
    return { blocks: readBlocks(body, {}, { getStyle, changes, isFromWord }), changes };
  };

  // Reads a clipboard that has no HTML. Its private-use characters have lost their font.
  const readText = (text) => {
    const changes = new Map();
    const lines = translateSigns(text, "", changes).split(/\r?\n/);
    return { blocks: lines.map((line) => ({ runs: [{ text: line }] })), changes };
  };

  return { read, readText, note, listCells, toHtml, toLine, toLines, toPlainText, toTableHtml };
})();
