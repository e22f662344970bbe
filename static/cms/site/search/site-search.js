// Suggestions shown while one types a search, a town or a workplace (a combobox with its list). The forms work without them.
const WAIT = 180;
const SHORTEST = 2;

// `source` is the URL of the suggestions, `holder` receives their list, and `choose` is given the chosen one.
function follow(input, holder, source, choose) {
  const list = document.createElement("ul");
  const said = document.createElement("span");
  let suggestions = [];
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
  holder.append(list, said);

  function close() {
    window.clearTimeout(timer);
    asking.abort();
    list.hidden = true;
    input.setAttribute("aria-expanded", "false");
    mark(-1);
  }

  function mark(place) {
    active = place;
    options.forEach((option, number) => {
      option.setAttribute("aria-selected", String(number === place));
    });
    if (place < 0) {
      input.removeAttribute("aria-activedescendant");
    } else {
      input.setAttribute("aria-activedescendant", options[place].id);
      options[place].scrollIntoView({ block: "nearest" });
    }
  }

  function optionFor({ title, kind = "" }, number) {
    const option = document.createElement("li");
    const name = document.createElement("span");
    const sort = document.createElement("span");
    option.id = `${list.id}-${number}`;
    option.className = "suggestion";
    option.setAttribute("role", "option");
    name.textContent = title;
    sort.textContent = kind;
    sort.className = "meta";
    option.append(name, " ", sort);
    return option;
  }

  function pick(place) {
    close();
    choose(suggestions[place]);
  }

  function show(received) {
    suggestions = received;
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
    const address = new URL(source, window.location.href);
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
      pick(active);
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
      pick(options.indexOf(option));
    }
  });
}

document.querySelectorAll("[data-suggestions]").forEach((form) => {
  follow(form.querySelector("input[type=search]"), form, form.dataset.suggestions, ({ url }) => window.location.assign(url));
});

// Returns the element that holds the suggestions of a form field, just under it.
function addHolder(input) {
  const holder = document.createElement("div");
  holder.className = "field-suggestions";
  input.after(holder);
  return holder;
}

document.querySelectorAll("[data-workplaces] input[name=organisation]").forEach((input) => {
  input.autocomplete = "off";
  follow(input, addHolder(input), input.form.dataset.workplaces, ({ title }) => {
    input.value = title;
    input.dispatchEvent(new Event("change", { bubbles: true }));
  });
});

// A search names its town field "commune", and a postal address names it "city".
const townsUrl = document.currentScript.dataset.towns;
document.querySelectorAll("input[name=commune], input[name=city]").forEach((input) => {
  const postcodeInput = input.form.elements.postcode;
  if (!postcodeInput) {
    input.autocomplete = "off";
  }
  follow(input, addHolder(input), townsUrl, ({ title: town, kind: postcode }) => {
    input.value = postcodeInput ? town : `${town} (${postcode})`;
    // A postcode that was typed is kept: it may be a CEDEX code, or one of the town's other postcodes.
    if (postcodeInput && (!postcodeInput.value || postcodeInput.value === postcodeInput.dataset.suggested)) {
      postcodeInput.value = postcodeInput.dataset.suggested = postcode;
    }
  });
});
