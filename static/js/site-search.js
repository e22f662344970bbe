// Titles proposed while one types a search (a combobox with its list). Without it, the form does it all.
const WAIT = 180;
const SHORTEST = 2;

function follow(form) {
  const input = form.querySelector("input[type=search]");
  const list = document.createElement("ul");
  const said = document.createElement("span");
  let options = [];
  let active = -1;
  let timer = 0;
  let asking = new AbortController();

  list.id = `${input.id}-titles`;
  list.className = "suggestions";
  list.hidden = true;
  list.setAttribute("role", "listbox");
  list.setAttribute("aria-label", "Suggestions");
  said.className = "visually-hidden";
  said.setAttribute("role", "status");
  input.setAttribute("role", "combobox");
  input.setAttribute("aria-autocomplete", "list");
  input.setAttribute("aria-expanded", "false");
  input.setAttribute("aria-controls", list.id);
  form.append(list, said);

  function close() {
    window.clearTimeout(timer);
    asking.abort();
    list.hidden = true;
    input.setAttribute("aria-expanded", "false");
    mark(-1);
  }

  function mark(place) {
    active = place;
    options.forEach((option, number) => option.setAttribute("aria-selected", String(number === place)));
    if (place < 0) {
      input.removeAttribute("aria-activedescendant");
    } else {
      input.setAttribute("aria-activedescendant", options[place].id);
      options[place].scrollIntoView({ block: "nearest" });
    }
  }

  function optionFor({ title, kind, url }, number) {
    const option = document.createElement("li");
    const name = document.createElement("span");
    const sort = document.createElement("span");
    option.id = `${list.id}-${number}`;
    option.className = "suggestion";
    option.dataset.url = url;
    option.setAttribute("role", "option");
    name.textContent = title;
    sort.textContent = kind;
    sort.className = "meta";
    option.append(name, " ", sort);
    return option;
  }

  function show(suggestions) {
    options = suggestions.map(optionFor);
    list.replaceChildren(...options);
    mark(-1);
    list.hidden = options.length === 0;
    input.setAttribute("aria-expanded", String(!list.hidden));
    const many = options.length > 1 ? "s" : "";
    said.textContent = options.length ? `${options.length} suggestion${many}` : "";
  }

  async function ask(text) {
    asking.abort();
    asking = new AbortController();
    const address = new URL(form.dataset.suggestions, window.location.href);
    address.searchParams.set("q", text);
    try {
      const response = await fetch(address, { signal: asking.signal, headers: { Accept: "application/json" } });
      if (response.ok) {
        show((await response.json()).suggestions);
      }
    } catch {
      // The network is away, or something else was typed: the form still works.
    }
  }

  input.addEventListener("input", () => {
    window.clearTimeout(timer);
    const text = input.value.trim();
    if (text.length < SHORTEST) {
      close();
    } else {
      timer = window.setTimeout(() => ask(text), WAIT);
    }
  });
  input.addEventListener("keydown", (event) => {
    if (list.hidden) {
      return;
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      // One place more than there are titles: the field itself.
      const places = options.length + 1;
      mark(((active + 1 + step + places) % places) - 1);
      event.preventDefault();
    } else if (event.key === "Enter" && active >= 0) {
      window.location.assign(options[active].dataset.url);
      event.preventDefault();
    } else if (event.key === "Escape") {
      close();
      event.preventDefault();
    }
  });
  input.addEventListener("blur", close);
  list.addEventListener("mousedown", (event) => event.preventDefault());
  list.addEventListener("click", (event) => {
    const option = event.target.closest("[role=option]");
    if (option) {
      window.location.assign(option.dataset.url);
    }
  });
}

document.querySelectorAll("[data-suggestions]").forEach(follow);
