// Turns the field of a « Tableau » block into a grid. The field keeps the HTML, which the server rebuilds from bare
// tags (cms/site/pages/tables.py). The grid is a matrix of <td>, where a merged cell fills every place it covers.

(() => {
  const { read, readText, toHtml, toTableHtml, listCells } = window.clipboardReader;
  const { create, showChanges, keepGrids } = window.pastedText;
  const EMPTY_TABLE = `<table><thead><tr>${"<td>".repeat(3)}<tbody>${`<tr>${"<td>".repeat(3)}`.repeat(2)}</table>`;

  const createCell = (innerHTML = "") => create("td", { innerHTML, contentEditable: "true" });
  const transpose = (matrix) => matrix[0].map((_, column) => matrix.map((row) => row[column]));
  // A cell that is merged across the new row grows with it.
  const insertRow = (matrix, at) =>
    matrix.toSpliced(
      at,
      0,
      matrix[0].map((_, left) => (at && matrix[at - 1][left] === matrix[at]?.[left] ? matrix[at][left] : createCell())),
    );

  class TableGrid extends window.StimulusModule.Controller {
    connect() {
      // Moving a block disconnects its field and connects it again.
      if (this.table) return;
      this.table = create("table");
      this.history = [];
      const frame = create("div", { className: "bo-grid__frame" });
      const grid = create("div", { className: "bo-grid" });
      this.message = create("p", { className: "bo-grid__message", role: "status" });
      frame.append(this.table);
      grid.append(this.createToolbar(), this.message, frame);
      this.element.hidden = true;
      this.element.after(grid);
      this.element.addEventListener("table-grid:fill", () => this.load(this.element.value));
      this.table.addEventListener("focusin", ({ target }) => this.select(target.closest("td")));
      this.table.addEventListener("input", () => this.save());
      this.table.addEventListener("beforeinput", (event) => this.filterInput(event));
      this.table.addEventListener("paste", (event) => this.paste(event));
      this.load(this.element.value);
    }

    createToolbar() {
      const format = (command) => () => document.execCommand(command);
      const groups = {
        Ligne: {
          "Insérer avant": ({ top }) => this.addRow(top),
          "Insérer après": ({ top, rowSpan }) => this.addRow(top + rowSpan),
          Supprimer: (place) => this.removeRow(place),
          "En-tête": ({ top, rowSpan }) => {
            this.headerRows = top < this.headerRows ? top : top + rowSpan;
          },
        },
        Colonne: {
          "Insérer avant": ({ left }) => this.addColumn(left),
          "Insérer après": ({ left, colSpan }) => this.addColumn(left + colSpan),
          Supprimer: ({ left }) => {
            if (this.matrix[0].length > 1) this.matrix = this.matrix.map((row) => row.toSpliced(left, 1));
          },
        },
        Cellule: {
          "Fusionner à droite": (place) => this.merge(place, place.top, place.left + place.colSpan),
          "Fusionner en bas": (place) => this.merge(place, place.top + place.rowSpan, place.left),
          Séparer: (place) => this.split(place),
        },
        Texte: {
          Gras: format("bold"),
          Italique: format("italic"),
          Exposant: format("superscript"),
          Indice: format("subscript"),
          Lien: () => this.link(),
        },
      };
      const toolbar = create("div", { className: "bo-grid__toolbar" });
      for (const [name, actions] of Object.entries(groups)) {
        const group = create("div", { role: "group", ariaLabel: name });
        const buttons = Object.entries(actions).map(([label, action]) =>
          this.createButton(label, () => (name === "Texte" ? action() : this.reshape(action))),
        );
        group.append(create("span", { textContent: name, ariaHidden: "true" }), ...buttons);
        toolbar.append(group);
      }
      toolbar.append(this.createButton("Annuler", () => this.undo()));
      return toolbar;
    }

    createButton(textContent, action) {
      const button = create("button", { type: "button", textContent });
      // The cursor stays in its cell.
      button.addEventListener("mousedown", (event) => event.preventDefault());
      button.addEventListener("click", () => {
        this.message.textContent = "";
        action();
      });
      return button;
    }

    // Reading and writing the field

    load(html) {
      const table = new DOMParser().parseFromString(html || EMPTY_TABLE, "text/html").querySelector("table");
      const matrix = [...table.rows].map(() => []);
      [...table.rows].forEach((row, top) => {
        let left = 0;
        for (const { innerHTML, colSpan, rowSpan } of row.cells) {
          const cell = createCell(innerHTML);
          while (matrix[top][left]) left += 1;
          for (const covered of matrix.slice(top, top + rowSpan)) {
            for (let column = left; column < left + colSpan; column += 1) covered[column] = cell;
          }
        }
      });
      this.matrix = matrix;
      this.headerRows = table.tHead?.rows.length || 0;
      this.draw();
    }

    draw() {
      const rows = this.matrix.map(() => create("tr"));
      const places = listCells(this.matrix);
      for (const { cell, top, left, colSpan, rowSpan } of places) {
        rows[top].append(Object.assign(cell, { colSpan, rowSpan, title: `Ligne ${top + 1}, colonne ${left + 1}` }));
        if (top < this.headerRows) this.headerRows = Math.max(this.headerRows, top + rowSpan);
      }
      if (this.headerRows >= rows.length) this.headerRows = 0;
      const [head, body] = [create("thead"), create("tbody")];
      head.append(...rows.slice(0, this.headerRows));
      body.append(...rows.slice(this.headerRows));
      this.table.replaceChildren(head, body);
      if (!this.table.contains(this.cell)) this.select(this.matrix[0][0]);
    }

    select(cell) {
      this.cell?.classList.remove("bo-grid__current");
      this.cell = cell;
      cell.classList.add("bo-grid__current");
    }

    save() {
      const html = toTableHtml(this.matrix, this.headerRows);
      if (html === this.element.value) return;
      this.history = [...this.history.slice(-99), this.element.value];
      this.write(html);
    }

    write(html) {
      this.element.value = html;
      this.element.dispatchEvent(new Event("change", { bubbles: true }));
    }

    undo() {
      if (!this.history.length) return;
      this.write(this.history.pop());
      this.load(this.element.value);
    }

    // Rows, columns and merged cells

    reshape(action) {
      const place = listCells(this.matrix).find(({ cell }) => cell === this.cell);
      action(place);
      if (!this.matrix.flat().includes(this.cell)) {
        const row = this.matrix[place.top] || this.matrix.at(-1);
        this.select(row[place.left] || row.at(-1));
      }
      this.draw();
      this.save();
      this.cell.focus();
    }

    addRow(at) {
      this.matrix = insertRow(this.matrix, at);
      if (at < this.headerRows) this.headerRows += 1;
    }

    addColumn(at) {
      this.matrix = transpose(insertRow(transpose(this.matrix), at));
    }

    removeRow({ top }) {
      if (this.matrix.length === 1) return;
      this.matrix.splice(top, 1);
      if (top < this.headerRows) this.headerRows -= 1;
    }

    merge(place, top, left) {
      const other = listCells(this.matrix).find((next) => next.top === top && next.left === left);
      const side = top === place.top ? "rowSpan" : "colSpan";
      if (other?.[side] !== place[side]) {
        this.message.textContent = "Pour fusionner, il faut de ce côté une cellule voisine de même taille.";
        return;
      }
      const filled = [place.cell, other.cell].filter((cell) => cell.textContent.trim());
      place.cell.innerHTML = filled.map((cell) => cell.innerHTML).join("<br>");
      this.matrix = this.matrix.map((row) => row.map((cell) => (cell === other.cell ? place.cell : cell)));
    }

    split({ cell, top, left }) {
      this.matrix = this.matrix.map((row) => row.map((other) => (other === cell ? createCell() : other)));
      this.matrix[top][left] = cell;
    }

    // The text of a cell

    link() {
      const answer = window.prompt(
        "Adresse du lien, ou numéro d’une référence (12) ou d’une note (note 3). Laissez vide pour retirer le lien.",
      );
      if (answer === null) return;
      const [, isNote, number] = answer.trim().match(/^(note\s*)?(\d+)$/i) || [];
      const url = number ? `#${isNote ? "note" : "ref"}-${number}` : answer.trim().replace(/^www\./, "https://www.");
      const label = number ? `[${isNote ? "note " : ""}${number}]` : url;
      if (!url) document.execCommand("unlink");
      else if (getSelection().isCollapsed) this.insert(toHtml([{ runs: [{ text: label, link: url }] }]));
      else document.execCommand("createLink", false, url);
    }

    // The server keeps neither underlining nor what is dropped here: "≤" typed as an underlined "<" would change.
    filterInput(event) {
      if (["insertParagraph", "formatUnderline", "insertFromDrop", "deleteByDrag"].includes(event.inputType)) {
        event.preventDefault();
      }
      if (event.inputType === "insertParagraph") document.execCommand("insertLineBreak");
    }

    insert(html) {
      const selection = getSelection();
      if (!this.cell.contains(selection.anchorNode)) return;
      const range = selection.getRangeAt(0);
      range.deleteContents();
      // The cell is cut at the cursor, so that what is inserted after an exponent is not raised with it.
      range.setEnd(this.cell, this.cell.childNodes.length);
      const rest = range.extractContents();
      this.cell.insertAdjacentHTML("beforeend", html);
      const end = this.cell.childNodes.length;
      this.cell.append(rest);
      selection.collapse(this.cell, end);
      this.save();
    }

    paste(event) {
      event.preventDefault();
      const [html, text] = ["text/html", "text/plain"].map((type) => event.clipboardData.getData(type));
      const escaped = create("div", { textContent: text.trimEnd() }).innerHTML;
      const rows = `<table><tr><td>${escaped.replaceAll("\t", "<td>").replaceAll("\n", "<tr><td>")}`;
      const { blocks, changes } = html || text.includes("\t") ? read(html || rows) : readText(text);
      const tables = blocks.filter((block) => block.rows);
      if (!tables.length) {
        this.insert(toHtml(blocks));
      } else if (!this.table.textContent.trim() || window.confirm("Remplacer tout le tableau par celui-ci\u00a0?")) {
        this.load(tables[0].html);
        this.save();
        keepGrids(changes);
        if (blocks.length > 1) changes.set("aroundTable", new Set());
      } else {
        return;
      }
      showChanges(changes);
    }
  }

  window.wagtail.app.register("table-grid", TableGrid);
})();
