// The frame: shows the panel that the address names, as in #jobs?job=ID, and renews it.
//
// A panel is a module whose default export is `async (query, read) => view`. `query` has the
// address's parameters, and `read(key, parameters, millis)` fetches the panel's data. The view is
// {title, body, every, loading}: `body` is a list of elements, `every` the milliseconds until the
// next call, by default 2000, and `loading` says that a part of the body is still to come.

import { enter, restore } from './place.js';
import { update } from './update.js';
import { h, badge, code, empty, link, nodeAddress, separated } from './view.js';

const EVERY = 2000;
const TIME_LIMIT = 15000;
const MAX_OFFERED_NODES = 5;

const main = document.querySelector('main');
const trouble = document.getElementById('trouble');
let frame; // the node's name, and its panels
let cluster; // the last answer about its nodes, for the time when this one is gone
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
    throw Object.assign(new Error(response ? `the node has answered with status ${response.status}`
      : `${frame?.node ?? 'the node'} does not answer`), { silent: !response });
  }
  if (!response.ok) {
    throw Object.assign(new Error(json.error), { lasting: response.status < 500 });
  }
  if (path === 'cluster/nodes') cluster = json;
  return json;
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

async function load(name, signal) {
  const failed = failedImports.get(name) ?? 0;
  try {
    return (await import(`./${name}/${name}.js?${failed}`)).default;
  } catch (error) {
    failedImports.set(name, failed + 1);
    await fetchJson('panels', {}, signal); // has the better error if the node is gone
    throw error;
  }
}

async function draw(name, query, signal) {
  if (!frame) {
    frame = await fetchJson('panels', {}, signal);
    if (name !== 'cluster') fetchJson('cluster/nodes', {}, new AbortController().signal).catch(() => {});
  }
  showTabs(name);
  if (!frame.panels.some(panel => panel.name === name && !panel.link)) {
    const why = `${frame.node} has no such panel. A node shows only the services that it runs`;
    throw Object.assign(new Error(why), { lasting: true });
  }
  const panel = await load(name, signal);
  return panel(query, (key, parameters, millis) => fetchJson(`${name}/${key}`, parameters, signal, millis));
}

/** Where the same view can be had while this page's node is silent. */
function otherNodes() {
  const links = (cluster?.nodes ?? []).map(node => [node.name, nodeAddress(node, cluster)]).filter(([, href]) => href)
    .slice(0, MAX_OFFERED_NODES).map(([node, href]) => h('a', { href: href + location.hash }, node));
  return links.length > 0 ? [' Open this page on ', separated(links, ', '), '.']
    : [' ', code('troupe page'), ' finds a node that answers.'];
}

function showFailure(error, shownAt, name) {
  if (shownAt && !error.lasting) {
    main.dataset.state = 'stale';
    main.querySelectorAll('.heading .badge').forEach(it => it.replaceWith(badge('unknown')));
    update(trouble, [h('p', { class: 'notice warn' },
      `This is the state of ${shownAt.toLocaleTimeString()}: ${error.message}. Trying again.`,
      error.silent && otherNodes())]);
    return;
  }
  main.dataset.state = 'failed';
  update(trouble, []);
  const back = frame?.panels.find(panel => panel.name === name) ?? frame?.panels[0];
  update(main, [empty('Nothing to show', h('p', { role: 'alert' }, error.message),
    h('p', {}, error.lasting && back ? link(back.name, {}, `Back to ${back.title}`) : 'Trying again.',
      error.silent && otherNodes()))]);
}

async function show() {
  visit?.abort();
  enter();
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
      restore(view.loading);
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
