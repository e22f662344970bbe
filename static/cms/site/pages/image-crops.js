// Shows how an image will be cropped, and lets the editor choose its focal point (cms/site/pages/images/image_crops.py).
// It is a custom element because Wagtail inserts its upload forms after the page has loaded.
const NO_AREA = { x: 0.5, y: 0, width: 0, height: 0 };

customElements.define("image-crops", class extends HTMLElement {
  connectedCallback() {
    const form = this.closest("form");
    const button = this.querySelector("button");
    this.input = this.querySelector("input");
    this.picture = button.querySelector("img");
    // The edit screen has Wagtail's own focal area chooser: the crops follow it, until the file is replaced.
    this.chooser = form.querySelector(".focal-point-chooser") && form;
    if (this.chooser) {
      for (const type of ["mouseup", "touchend", "keyup", "click"]) {
        document.addEventListener(type, () => setTimeout(() => this.draw()));
      }
    }

    this.picture.addEventListener("load", () => this.draw());
    this.picture.addEventListener("error", () => this.postpone());
    form.querySelector("input[type=file]")?.addEventListener("change", ({ target }) => {
      if (!target.files.length) return;
      this.chooser = null;
      this.input.value = "";
      this.show(URL.createObjectURL(target.files[0]));
    });
    button.addEventListener("click", (event) => {
      if (!event.detail) return; // The keyboard or the label gives no position.
      const box = this.picture.getBoundingClientRect();
      this.choose((event.clientX - box.left) / box.width, (event.clientY - box.top) / box.height);
    });
    button.addEventListener("keydown", (event) => {
      const step = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key];
      if (!step) return;
      event.preventDefault();
      const { x, y } = this.getArea();
      this.choose(x + step[0] / 20, y + step[1] / 20);
    });

    // The server refuses a file name as a title, and the browser would then forget the chosen file.
    const title = form.querySelector("[data-file-name-pattern]");
    form.querySelector("[type=submit]")?.addEventListener("click", (event) => {
      if (!title || !form.querySelector("input[type=file]")?.files.length) return;
      if (!new RegExp(`^(?:${title.dataset.fileNamePattern}|)$`, "i").test(title.value.trim())) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      title.setCustomValidity("Décrivez l’image en quelques mots, plutôt que par le nom de son fichier.");
      title.reportValidity();
      title.select();
    }, { capture: true });
    title?.addEventListener("input", () => title.setCustomValidity(""));

    // An upload that waits for a title is not stored as an image yet: the uploader's thumbnail stands for it.
    const source = this.dataset.source || form.closest("li")?.querySelector(".thumb canvas")?.toDataURL();
    if (source) this.show(source);
    else if (form.closest("#upload-list")) this.postpone();
  }

  // Most browsers cannot show a HEIC photograph until the server has converted it.
  postpone() {
    const waiting = this.querySelector(".image-crops__waiting");
    waiting.textContent = "Les cadrages s’afficheront une fois l’image enregistrée.";
    waiting.hidden = false;
    this.querySelector(".image-crops__picker").hidden = true;
    this.querySelector(".image-crops__results").hidden = true;
  }

  show(source) {
    for (const image of this.querySelectorAll("img")) image.src = source;
  }

  choose(...point) {
    this.input.value = point.map((share) => Math.round(100 * Math.min(1, Math.max(0, share)))).join();
    this.draw();
  }

  // Returns the centre and size of the focal area, as shares of the image.
  getArea() {
    if (this.chooser) {
      const { originalWidth, originalHeight } = this.chooser.querySelector("[data-original-width]").dataset;
      const read = (name, side) => this.chooser.elements[`focal_point_${name}`].value / side;
      const [width, height] = [read("width", originalWidth), read("height", originalHeight)];
      return width ? { x: read("x", originalWidth), y: read("y", originalHeight), width, height } : NO_AREA;
    }
    if (!this.input.value) return NO_AREA;
    const [x, y] = this.input.value.split(",").map((percent) => percent / 100);
    return { x, y, width: Number(this.dataset.share), height: Number(this.dataset.share) };
  }

  draw() {
    const { x, y, width, height } = this.getArea();
    const ratio = this.picture.naturalWidth / this.picture.naturalHeight;
    // This is the rule of cms/site/pages/images/framing.py, along one axis. `kept` is the share that the crop keeps.
    const position = (centre, size, kept) => {
      if (kept >= 1) return "50%";
      const start = Math.max(Math.min(centre * (1 - kept), centre - size / 2), centre + size / 2 - kept);
      return `${100 * Math.min(1, Math.max(0, start / (1 - kept)))}%`;
    };
    for (const crop of this.querySelectorAll("figure img")) {
      const cropRatio = crop.getAttribute("width") / crop.getAttribute("height");
      const keptWidth = Math.min(1, Math.max(cropRatio / ratio, width));
      let keptHeight = Math.min(1, Math.max(ratio / cropRatio, height));
      if (!height && keptHeight < Number(this.dataset.minKeptHeight)) keptHeight = 1;
      // The padding stands for the blurred backdrop.
      const filled = (ratio * keptWidth) / keptHeight / cropRatio;
      const margin = (side, share) => `${(crop.getAttribute(side) * Math.max(0, 1 - share)) / 2}px`;
      crop.style.padding = `${margin("height", 1 / filled)} ${margin("width", filled)}`;
      crop.style.objectPosition = `${position(x, width, keptWidth)} ${position(y, height, keptHeight)}`;
    }
    const marker = this.querySelector("button span");
    marker.hidden = !height;
    Object.assign(marker.style, { left: `${100 * x}%`, top: `${100 * y}%` });
    this.querySelector(".image-crops__waiting").hidden = true;
    this.querySelector(".image-crops__picker").hidden = Boolean(this.chooser);
    this.querySelector(".image-crops__results").hidden = false;
  }
});
