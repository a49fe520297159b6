// The frame: shows the panel that the address names, as in #jobs?job=ID, and renews it.
//
// A panel is a module whose default export is `async (query, read) => view`. `query` has the
// address's parameters, and `read(key, parameters, millis)` fetches the panel's data. The view is
// {title, body, every}: `body` is a list of elements, and `every` the milliseconds until the next
// call, by default 2000.

import { h, link, empty } from './view.js';

const EVERY = 2000;
const TIME_LIMIT = 15000;

const main = document.querySelector('main');
const trouble = document.getElementById('trouble');
let frame; // the node's name, and its panels
let visit; // is aborted when the address changes

async function fetchJson(path, parameters, signal, millis = TIME_LIMIT) {
  let response, json;
  try {
    // With the origin, because a browser refuses a relative address if the page's own has a login.
    response = await fetch(`${location.origin}/page/${path}?${new URLSearchParams(parameters)}`, {
      signal: AbortSignal.any([signal, AbortSignal.timeout(millis)]),
    });
    json = await response.json();
  } catch {
    throw new Error(response ? `the node has answered with status ${response.status}`
      : `${frame?.node ?? 'the node'} does not answer`);
  }
  if (!response.ok) {
    throw Object.assign(new Error(json.error), { lasting: response.status < 500 });
  }
  return json;
}

/** Changes only what differs, so that a selection, the focus and a scrolled log stay. */
function update(parent, wanted) {
  wanted.forEach((next, index) => {
    const old = parent.childNodes[index];
    if (old?.nodeName !== next.nodeName) {
      old ? old.replaceWith(next) : parent.append(next);
    } else if (next.nodeType === Node.TEXT_NODE) {
      if (old.data !== next.data) old.data = next.data;
    } else if (!old.isEqualNode(next)) {
      old.getAttributeNames().filter(name => !next.hasAttribute(name))
        .forEach(name => old.removeAttribute(name));
      for (const { name, value } of next.attributes) {
        // The policy forbids the attribute style, but not the property.
        name === 'style' ? (old.style.cssText = value) : old.setAttribute(name, value);
      }
      update(old, [...next.childNodes]);
    }
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function showTabs(current) {
  document.getElementById('node').textContent = `served by ${frame.node}`;
  update(document.querySelector('nav'), frame.panels.map(panel => h('a', {
    href: (panel.link ? '/' : '#') + panel.name,
    'aria-current': panel.name === current && 'page',
  }, panel.title)));
}

/** A browser remembers that an import has failed, so each further try needs another address. */
const failedImports = new Map();

async function load(name) {
  const failed = failedImports.get(name) ?? 0;
  try {
    return (await import(`./${name}/${name}.js?${failed}`)).default;
  } catch (error) {
    failedImports.set(name, failed + 1);
    throw error;
  }
}

async function draw(name, query, signal) {
  frame ??= await fetchJson('panels', {}, signal);
  showTabs(name);
  if (!frame.panels.some(panel => panel.name === name && !panel.link)) {
    const why = `${frame.node} has no such panel. A node shows only the services that it runs`;
    throw Object.assign(new Error(why), { lasting: true });
  }
  const panel = await load(name);
  return panel(query, (key, parameters, millis) => fetchJson(`${name}/${key}`, parameters, signal, millis));
}

function showFailure(error, shownAt, name) {
  if (shownAt && !error.lasting) {
    main.dataset.state = 'stale';
    update(trouble, [h('p', { class: 'notice warn' },
      `This is the state of ${shownAt.toLocaleTimeString()}: ${error.message}. Trying again.`)]);
    return;
  }
  main.dataset.state = 'failed';
  update(trouble, []);
  const back = frame?.panels.find(panel => panel.name === name) ?? frame?.panels[0];
  update(main, [empty('Nothing to show', h('p', { role: 'alert' }, error.message),
    h('p', {}, error.lasting && back ? link(back.name, {}, `Back to ${back.title}`) : 'Trying again.'))]);
}

async function show() {
  visit?.abort();
  const { signal } = (visit = new AbortController());
  const [, named, parameters] = location.hash.match(/^#?([^?]*)\??(.*)/s);
  const name = named || 'cluster';
  const query = Object.fromEntries(new URLSearchParams(parameters));
  main.dataset.state = 'loading';
  main.replaceChildren(h('p', { class: 'loading' }, 'Loading…'));
  update(trouble, []);
  let shownAt;
  while (!signal.aborted) {
    const began = performance.now();
    let every = EVERY;
    try {
      const view = await draw(name, query, signal);
      if (signal.aborted) return;
      document.title = `${view.title} · Troupe`;
      update(main, [...h('div', {}, view.body).childNodes]);
      update(trouble, []);
      main.dataset.state = 'shown';
      shownAt = new Date();
      every = view.every ?? EVERY;
    } catch (error) {
      if (signal.aborted) return;
      if (error.lasting) shownAt = undefined;
      showFailure(error, shownAt, name);
    }
    // A slow cluster is asked less often, and a hidden page gets no frame and so asks nothing.
    await new Promise(done => setTimeout(done, Math.max(every, performance.now() - began)));
    await new Promise(requestAnimationFrame);
  }
}

addEventListener('hashchange', show);
show();
