// What panels are made of. Every string becomes a text node, so nothing is ever read as HTML.

/** An element. Attributes and children that are false, null or undefined are left out. */
export function h(tag, attributes, ...children) {
  const present = value => value !== false && value != null;
  const element = document.createElement(tag);
  for (const [key, value] of Object.entries(attributes).filter(([, value]) => present(value))) {
    key === 'style' ? Object.assign(element.style, value) : element.setAttribute(key, value);
  }
  element.append(...children.flat(Infinity).filter(present));
  return element;
}

/** Adds a panel's own style sheet, and completes when it applies. */
export function styles(url) {
  return new Promise(done => {
    const sheet = h('link', { rel: 'stylesheet', href: url });
    sheet.onload = sheet.onerror = done;
    document.head.append(sheet);
  });
}

export function address(panel, query) {
  const parameters = String(new URLSearchParams(query)).replaceAll('%2F', '/');
  return `#${panel}${parameters && '?'}${parameters}`;
}

export const link = (panel, query, ...text) => h('a', { href: address(panel, query) }, text);

/** Another node's page. An HTTP port is on its machine's loopback, so only this machine's nodes have one. */
export function nodeAddress(node, { self, nodes }) {
  const here = nodes.find(it => it.name === self);
  return node.reachable !== false && node.host === here?.host && node !== here
    && Number(location.port) === here.ports.http && `//${location.hostname}:${Number(node.ports.http)}/`;
}

/** A user's name for something. Characters that would hide or turn its text are spelt out. */
export function name(text) {
  return h('bdi', {}, text.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu,
    it => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`));
}

export const separated = (parts, between) => parts.map((part, i) => [i > 0 && between, part]);

export const heading = (title, ...beside) => h('div', { class: 'heading' }, h('h1', {}, title), beside);

export const section = (title, ...body) => h('section', {}, h('h2', {}, title), body);

export const empty = (title, ...body) => h('div', { class: 'empty' }, h('h2', {}, title), body);

export const note = (...text) => h('p', { class: 'note' }, text);

export const code = text => h('code', {}, text);

/** `tone` is good, warn, bad, busy, or none for grey. */
export const badge = (text, tone = '') => h('span', { class: `badge ${tone}` }, text);

export const notice = (tone, ...text) => h('p', { class: `notice ${tone}` }, text);

export const percent = part => `${(100 * Math.min(1, Math.max(0, part || 0))).toFixed(2)}%`;

export function meter(part, label, kind = '') {
  return h('div', {
    class: `meter ${kind}`, role: 'meter', 'aria-label': label, 'aria-valuenow': Math.floor(100 * part),
  }, h('div', { style: { width: percent(part) } }));
}

/** A row of figures, each [label, value, ...what stands below it]. */
export function tiles(...all) {
  return h('div', { class: 'tiles' }, all.filter(Boolean).map(([label, value, ...below]) =>
    h('div', {}, h('h3', {}, label), h('strong', {}, value), h('div', {}, below))));
}

/** A title that begins with # stands for a column of numbers. On a phone each row is a block. */
export function table(titles, rows) {
  const columns = titles.map(it => ({ title: it.replace(/^#/, ''), class: it[0] === '#' && 'number' }));
  return h('table', {},
    h('thead', {}, h('tr', {}, columns.map(it => h('th', { class: it.class }, it.title)))),
    h('tbody', {}, rows.map(row => h('tr', {}, columns.map((it, i) =>
      h('td', { class: it.class, 'data-title': it.title }, row[i]))))));
}

export const number = value => value.toLocaleString('en');

export const count = (value, thing) => `${number(value)} ${thing}${value === 1 ? '' : 's'}`;

export function bytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  const power = Math.min(Math.floor(Math.log2(Math.max(1, value)) / 10), units.length - 1);
  const scaled = value / 1024 ** power;
  return `${scaled.toFixed(power > 0 && scaled < 100 ? 1 : 0)}\u00a0${units[power]}`;
}

export function duration(millis) {
  const seconds = Math.max(0, millis) / 1000;
  if (seconds < 60) return `${+seconds.toFixed(seconds < 1 ? 2 : 1)}\u00a0s`;
  const [large, small, ...units] = seconds < 3600
    ? [seconds / 60, seconds % 60, 'min', 's'] : [seconds / 3600, seconds / 60 % 60, 'h', 'min'];
  const rest = small >= 1 ? `\u00a0${Math.floor(small)}\u00a0${units[1]}` : '';
  return `${Math.floor(large)}\u00a0${units[0]}${rest}`;
}

/** In the browser's time zone, and with the date unless that is today. */
export function time(when) {
  const date = new Date(when);
  const today = date.toDateString() === new Date().toDateString();
  return h('time', { title: date.toISOString() },
    date.toLocaleString([], { dateStyle: today ? undefined : 'medium', timeStyle: 'medium' }));
}
