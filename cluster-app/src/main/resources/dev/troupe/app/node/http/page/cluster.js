// The tab Cluster: what GET /nodes says.

import {
  h, badge, bytes, code, count, heading, meter, name, nodeAddress, note, notice, number, section, separated,
  table, tiles,
} from '../view.js';

const MAX_NODES = 100;
const MAX_PROBLEMS = 10;
const GROUPS = new Map([['kv', 'the store'], ['masters', 'of GFS, MapReduce and Frangipani']]);

const sum = (all, value) => all.reduce((total, it) => total + (value(it) ?? 0), 0);
const answers = node => node.reachable !== false;
const services = node => Object.entries(node.services ?? {});

const ails = node => !answers(node) || services(node).some(([, it]) => !it.ready || it.damage);

/** The node's sentences have their commands between backticks. */
const advice = problem => problem.split('`').map((part, i) => (i % 2 ? code(part) : part));

/** By group. A deposed leader may not know it yet, so the highest term counts. */
function leaders(nodes) {
  const groups = new Map();
  const claim = (group, leader, term) => {
    const known = groups.get(group);
    const alive = nodes.some(node => node.name === leader && answers(node)) ? leader : null;
    if (!known || term > known.term || (term === known.term && alive)) {
      groups.set(group, { group, leader: alive, term });
    }
  };
  for (const node of nodes) {
    node.groups?.forEach(it => claim(it.group, it.leader, it.term));
    services(node).filter(([, it]) => 'term' in it)
      .forEach(([service, it]) => claim(service, it.leader ?? it.active, it.term));
  }
  return [...groups.values()];
}

function summary(nodes) {
  const running = service => nodes.map(node => node.services?.[service]).filter(Boolean);
  const [gfs, workers, voters] = [running('gfs'), running('mapreduce'), nodes.filter(it => it.votes)];
  const files = gfs.find(it => it.files)?.files;
  const jobs = workers.find(it => it.coordinates)?.coordinates;
  return tiles(
    ['Nodes up', `${number(nodes.filter(answers).length)} of ${number(nodes.length)}`,
      `${count(voters.length, 'voter')} among them`],
    gfs.length > 0 && ['Stored in GFS', bytes(sum(gfs, it => it.usedBytes)),
      files?.active ? `replicas of ${count(files.files, 'file')}` : 'its master is not known'],
    workers.length > 0 && ['Task slots in use',
      `${number(sum(workers, it => it.running))} of ${number(sum(workers, it => it.slots))}`,
      jobs ? `${count(jobs.running, 'job')} running, ${number(jobs.waiting)} waiting` : 'the jobs’ node is not known']);
}

function room(service) {
  if (service?.usedBytes === undefined) return null;
  const { usedBytes: used, freeBytes: free } = service;
  return [h('small', {}, `${bytes(used)} used, ${bytes(free)} free`),
    meter(used / Math.max(1, used + free), 'Room in use')];
}

function disk(node, { folder, totalBytes, freeBytes, systems }) {
  const users = systems.filter(it => it.short || it.usedBytes >= 2 ** 20)
    .toSorted((a, b) => b.usedBytes - a.usedBytes);
  return [
    [h('b', {}, node.name), h('small', { class: 'detail' }, name(folder))],
    [h('small', {}, `${bytes(freeBytes)} of ${bytes(totalBytes)} free`),
      meter(1 - freeBytes / Math.max(1, totalBytes), 'Room in use')],
    separated(users.map(it =>
      badge(`${it.system} ${bytes(it.usedBytes)}${it.short ? ', short of room' : ''}`, it.short ? 'warn' : '')), ' '),
  ];
}

function build({ version, commit, date, format } = {}) {
  return h('span', { class: 'build' }, version ?? 'unknown',
    [commit, date, format && `format ${format}`].filter(Boolean).map(it => h('small', { class: 'detail' }, it)));
}

function row(node, href) {
  const tone = it => (it.ready ? (it.damage ? 'warn' : '') : 'bad');
  const state = !answers(node) ? badge('no answer', 'bad')
    : ails(node) ? badge('has a problem', 'warn') : badge('ready', 'good');
  return [
    [h('b', {}, href ? h('a', { href }, node.name) : node.name),
      h('small', { class: 'detail host' }, separated([node.host, node.votes === false && 'no vote'].filter(Boolean), ', '))],
    state,
    separated(services(node).map(([service, it]) => badge(service, tone(it))), ' '),
    room(node.services?.gfs),
    room(node.services?.frangipani),
    build(node.build),
  ];
}

export default async function (query, read) {
  const { self, nodes, problems } = await read('nodes');
  const here = nodes.find(node => node.name === self);
  const rank = node => (ails(node) ? 0 : node.votes ? 1 : 2);
  const shown = new Set(nodes.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_NODES));
  const groups = leaders(nodes);
  const disks = nodes.filter(node => shown.has(node)).flatMap(node => (node.disks ?? []).map(it => disk(node, it)));
  return {
    title: 'Cluster',
    every: Math.max(2000, 20 * nodes.length), // every node is asked each time
    body: [
      heading('Cluster',
        problems.length > 0 ? badge(count(problems.length, 'problem'), 'warn') : badge('all is well', 'good')),
      problems.length > 0 && notice('warn', separated(problems.slice(0, MAX_PROBLEMS).map(advice), '\n'),
        problems.length > MAX_PROBLEMS && '\n…'),
      summary(nodes),
      section('Nodes',
        table(['Node', 'State', 'Services', 'Room for GFS', 'Room for Frangipani', 'Build'],
          nodes.filter(node => shown.has(node)).map(node => row(node, nodeAddress(node, { self, nodes })))),
        here?.clusterVersion && note(`The cluster version is ${here.clusterVersion.version}`
          + (here.clusterVersion.waitsFor ? `, because ${here.clusterVersion.waitsFor}.` : '.')),
        nodes.length > shown.size && note(`${shown.size} of ${number(nodes.length)} nodes are shown: `
          + 'first those with a problem, then the voters.')),
      groups.length > 0 && section('Leaders', table(['Group', 'Leader', '#Term'], groups.map(it => [
        [it.group, ' ', h('small', {}, GROUPS.get(it.group))],
        it.leader ?? badge('none', 'bad'), number(it.term)]))),
      disks.length > 0 && section('Disks', table(['Disk', 'Room', 'Used by'], disks)),
    ],
  };
}
