// The figures of a report's chapter: a click on one inserts it at the cursor, as a word that cannot be edited.
window.draftail.registerPlugin(
  {
    type: "FIGURE",
    decorator: ({ children }) =>
      window.React.createElement("span", { className: "quoted-figure", title: "Chiffre tenu à jour" }, children),
  },
  "entityTypes",
);

document.addEventListener("click", (event) => {
  const button = event.target.closest("button[data-figure]");
  if (!button) return;
  const { EditorState, Modifier } = window.DraftJS;
  const editor = document.getElementById("id_text").draftailEditor;
  const state = editor.getEditorState();
  const content = state.getCurrentContent().createEntity("FIGURE", "IMMUTABLE", { code: button.dataset.figure });
  const key = content.getLastCreatedEntityKey();
  const changed = Modifier.replaceText(content, state.getSelection(), button.value, state.getCurrentInlineStyle(), key);
  const pushed = EditorState.push(state, changed, "insert-fragment");
  editor.onChange(EditorState.forceSelection(pushed, changed.getSelectionAfter()));
});
