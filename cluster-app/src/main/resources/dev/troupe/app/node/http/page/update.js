// Changes only what differs, so that a selection, the focus and a scrolled log stay.

/** What a link or a row stands for. Such an element never becomes another, under the user's hands. */
function keyOf(node) {
  if (node?.nodeName === 'A') return node.getAttribute('href');
  if (node?.nodeName !== 'TR') return null;
  return node.querySelector('a')?.getAttribute('href') ?? node.firstChild?.textContent;
}

function patch(old, next) {
  if (next.nodeType === Node.TEXT_NODE) {
    if (old.data !== next.data) old.data = next.data;
  } else if (!old.isEqualNode(next)) {
    old.getAttributeNames().filter(name => !next.hasAttribute(name))
      .forEach(name => old.removeAttribute(name));
    for (const { name, value } of next.attributes) {
      // The policy forbids the attribute style, but not the property.
      name === 'style' ? (old.style.cssText = value) : old.setAttribute(name, value);
    }
    patchChildren(old, [...next.childNodes]);
  }
}

function patchChildren(parent, wanted) {
  const keys = new Set([null, ...wanted.map(keyOf)]);
  [...parent.childNodes].filter(old => !keys.has(keyOf(old))).forEach(old => old.remove());
  wanted.forEach((next, index) => {
    const old = parent.childNodes[index] ?? null;
    if (old?.nodeName === next.nodeName && keyOf(old) === keyOf(next)) {
      patch(old, next);
    } else if (old && keyOf(old) === null) {
      old.replaceWith(next);
    } else {
      parent.insertBefore(next, old);
    }
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

export function focusLink(parent, href) {
  [...parent.querySelectorAll('a')].find(it => keyOf(it) === href)?.focus({ preventScroll: true });
}

export function update(parent, wanted) {
  const focused = document.activeElement;
  patchChildren(parent, wanted);
  // A link that has moved is a new element.
  if (focused?.nodeName === 'A' && !focused.isConnected) focusLink(parent, keyOf(focused));
}
