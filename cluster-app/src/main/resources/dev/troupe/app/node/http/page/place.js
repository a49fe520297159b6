// Keeps the user's place in each entry of the browser's history, for Back, Forward and a reload.
// The browser cannot, because a view is still empty when it tries.

import { focusLink } from './update.js';

const main = document.querySelector('main');
const scrollers = () => [document.scrollingElement, ...main.querySelectorAll('[tabindex]')];

let entry; // the key of the history's entry that is shown
let link; // the address of the link that last had the focus
let pending; // the place to return to, until the view is whole or the user moves

function leave() {
  if (!entry || pending) return;
  const offsets = scrollers().map(it => [it.scrollLeft, it.scrollTop]);
  sessionStorage.setItem(entry, JSON.stringify({ link, offsets }));
}

/** Comes when the address has changed, and the old view is still there. */
export function enter() {
  try {
    leave();
    entry = history.state ?? `place-${Math.random()}`;
    history.replaceState(entry, '');
    pending = JSON.parse(sessionStorage.getItem(entry));
    history.scrollRestoration = 'manual';
  } catch {
    pending = null; // the browser's storage is full or switched off
  }
  link = undefined;
}

/** Comes after each drawing. */
export function restore(loading) {
  if (!pending) return;
  focusLink(main, pending.link);
  scrollers().forEach((it, i) => it.scrollTo(...pending.offsets[i] ?? [0, 0]));
  if (!loading) pending = null;
}

main.addEventListener('focusin', event => (link = event.target.getAttribute('href')));
addEventListener('pagehide', leave);
for (const move of ['wheel', 'pointerdown', 'keydown']) {
  // Not while the view is empty, since there is nowhere to move yet.
  addEventListener(move, () => main.dataset.state === 'shown' && (pending = null), { passive: true });
}
