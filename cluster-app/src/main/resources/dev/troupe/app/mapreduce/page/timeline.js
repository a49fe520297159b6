// A job's attempts: as bars on the time line of each worker, and as a table.

import { h, address, badge, duration, name, note, number, percent, table } from '../view.js';

/** Rows of bars. Further workers are left out, those without a fault first. */
const MAX_TRACKS = 64;
const MAX_TALL_TRACKS = 24;
const MAX_TICKS = 7;

const OUTCOMES = {
  running: ['running', 'busy'],
  done: ['done', 'good'],
  failed: ['failed', 'bad'],
  lost: ['lost with its worker', 'bad'],
  stopped: ['stopped', ''],
  'output-lost': ['done, output lost', 'warn'],
};

const LEGEND = [
  ['map', 'map'], ['reduce', 'reduce'], ['lost', 'worker lost'], ['failed', 'failed'],
  ['rerun', 're-run'], ['backup', 'backup task'], ['output-lost', 'output lost'],
  ['stopped', 'stopped'], ['running', 'running'], ['takeover', 'new coordinator'],
];

const cause = attempt => (attempt.backup ? 'backup task' : attempt.rerun ? 're-run' : null);
const lasted = (attempt, now) => duration((attempt.ended || now) - attempt.began);

export const isUnusual = attempt =>
  cause(attempt) !== null || ['failed', 'lost', 'output-lost'].includes(attempt.outcome);

function classes(attempt) {
  return [attempt.task.split('-')[0], attempt.outcome, attempt.rerun && 'rerun', attempt.backup && 'backup']
    .filter(Boolean);
}

/** `title` and `cell` make its first column. */
export function attemptTable(job, attempts, now, title, cell) {
  return table([title, 'Worker', 'Began as', 'Outcome', '#Began at', '#Time'], attempts.map(it => [
    cell(it),
    it.node,
    cause(it) ?? 'ordinary',
    [badge(...OUTCOMES[it.outcome]), it.why ? h('div', { class: 'why' }, h('small', {}, name(it.why))) : null],
    duration(it.began - Date.parse(job.accepted)),
    lasted(it, now)]));
}

/**
 * Workers, each with as many tracks as it ran attempts at once. A slot is free a moment before the
 * coordinator knows how its attempt has ended, so the next may begin up to `slack` earlier.
 */
function workers(attempts, slack) {
  const byNode = new Map();
  for (const attempt of attempts) {
    if (!byNode.has(attempt.node)) byNode.set(attempt.node, { node: attempt.node, tracks: [], unusual: 0 });
    const worker = byNode.get(attempt.node);
    const free = worker.tracks.find(track => {
      const before = track.at(-1);
      return before.ended && before.ended - Math.min(slack, (before.ended - before.began) / 2) <= attempt.began;
    });
    free ? free.push(attempt) : worker.tracks.push([attempt]);
    worker.unusual += isUnusual(attempt);
  }
  return [...byNode.values()].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
}

function fitting(all) {
  const kept = new Set();
  let tracks = 0;
  for (const worker of all.toSorted((a, b) => b.unusual - a.unusual)) {
    if (tracks >= MAX_TRACKS) break;
    kept.add(worker);
    tracks += worker.tracks.length;
  }
  return { shown: all.filter(worker => kept.has(worker)), tracks };
}

/** Round times between two, in milliseconds. */
function ticks(from, to) {
  const seconds = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600];
  const least = (to - from) / MAX_TICKS / 1000;
  const step = 1000 * (seconds.find(it => it >= least) ?? 3600 * Math.ceil(least / 3600));
  const all = [];
  for (let at = Math.ceil(from / step) * step; at < to; at += step) all.push(at);
  return all;
}

export function timeline(job, { attempts, takeovers, cut, now }) {
  const accepted = Date.parse(job.accepted);
  const first = attempts[0].began;
  const end = Math.max(first + 100, job.ended ? Date.parse(job.ended) : now, ...attempts.map(it => it.ended));
  // Time in the queue is left out where it would take most of the width.
  const start = first - accepted > (end - first) / 4 ? first : Math.min(first, accepted);
  const place = millis => percent((millis - start) / (end - start));
  const all = workers(attempts, (end - start) / 50);
  const { shown, tracks } = fitting(all);
  const marks = takeovers.filter(at => at >= start);
  const seen = new Set([...attempts.flatMap(classes), marks.length > 0 && 'takeover']);

  const bar = (attempt, index, track) => {
    const until = Math.min(attempt.ended || end, track[index + 1]?.began ?? end);
    const words = [`${attempt.task} on ${attempt.node}`, cause(attempt), OUTCOMES[attempt.outcome][0],
      lasted(attempt, now), attempt.why].filter(Boolean).join(', ');
    return h('a', {
      class: ['bar', ...classes(attempt)].join(' '),
      href: address('jobs', { job: job.job, task: attempt.task }),
      title: words,
      'aria-label': words,
      tabindex: !isUnusual(attempt) && -1,
      style: { left: place(attempt.began), width: place(start + until - attempt.began) },
    }, h('span', {}, Number(attempt.task.split('-')[1])));
  };

  return [
    h('div', { class: 'card' },
      h('div', { class: `timeline ${tracks > MAX_TALL_TRACKS ? 'dense' : ''}` },
        h('div', { class: 'axis' },
          ticks(start - accepted, end - accepted).map(at =>
            h('div', { class: 'tick', style: { left: place(accepted + at) } },
              accepted + at < end - (end - start) / 10 && duration(at))),
          marks.map(at => h('div', { class: 'takeover', style: { left: place(at) } }))),
        shown.map(worker => h('div', { class: 'worker' },
          h('div', { title: worker.node }, worker.node),
          h('div', {}, worker.tracks.map(track => h('div', { class: 'track' }, track.map(bar))))))),
      h('ul', { class: 'legend' }, LEGEND.filter(([kind]) => seen.has(kind)).map(([kind, words]) =>
        h('li', {}, h('i', { class: kind === 'takeover' ? kind : `bar ${kind}` }), words)))),
    cut && note('The job has too many attempts to keep: older ones are left out, those that went well first.'),
    all.length > shown.length && note(`${shown.length} of ${number(all.length)} workers are shown, first those with faults.`),
  ];
}
