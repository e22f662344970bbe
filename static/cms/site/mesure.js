/* Sends the number of this page, or the text of a search that found nothing. No cookie, nothing kept here.
   Whoever asked not to be followed is not counted (docs/privacy.md). */
"use strict";

(() => {
  const { page, search, to } = document.currentScript.dataset;
  const say = () => navigator.sendBeacon(to, search ? `search=${search}` : `page=${page}`);
  if (navigator.doNotTrack === "1" || navigator.globalPrivacyControl || !navigator.sendBeacon) return;
  if (document.prerendering) {
    document.addEventListener("prerenderingchange", say, { once: true });
  } else {
    say();
  }
})();
