// The tab Jobs: #jobs lists them, #jobs?job=ID shows one, and #jobs?job=ID&task=map-3 one task.
// A chain or a pipeline is one entry, and each of its steps is a job below it.

import {
  h, badge, bytes, code, count, duration, empty, heading, link, meter, name, note, notice, number,
  section, separated, styles, table, tiles, time,
} from '../view.js';
import { attemptTable, isUnusual, timeline } from './timeline.js';

await styles('/page/jobs/jobs.css');

const LIVE = 500;
const ENDED = 10000;
const MAX_UNUSUAL = 20;
const MAX_LISTED_INPUTS = 3;
const MAX_LISTED_STEPS = 10;
const TONES = { mapping: 'busy', reducing: 'busy', done: 'good', failed: 'bad' };

const killed = job => job.error === 'killed';
const phase = job => (killed(job) ? badge('killed') : badge(job.phase, TONES[job.phase]));
const took = (job, now) => duration((job.ended ? Date.parse(job.ended) : now) - Date.parse(job.accepted));
const done = tasks => `${number(tasks.done)} of ${number(tasks.total)}`;

const failure = job => job.error && !killed(job) && section('Failure', h('pre', { class: 'failure', tabindex: 0 }, job.error));

/** A part that fails leaves the rest of the page standing. */
const orFailure = reading => reading.catch(error => ({ failure: error.message }));

function progress(job, kind) {
  const tasks = job[kind];
  return tasks.total === 0 ? h('small', {}, 'none')
    : [h('small', {}, done(tasks)), meter(tasks.part, `${kind} phase`, kind)];
}

/** A pattern or a table's version is no path that the tab Files could open. */
const input = path => (/[*?[{@]|^\/\.mapreduce\//.test(path) ? name(path) : link('files', { path }, name(path)));

/** An output may not be there until its job is done. A step's paths are its chain's working folders. */
function paths(job, maxInputs = Infinity) {
  if (job.chain) return null;
  const shown = job.inputs.slice(0, maxInputs);
  const more = job.inputs.length - shown.length + job.omittedInputs;
  return [': ', separated(shown.map(input), ', '), more > 0 && ` and ${number(more)} more`,
    job.output && [' → ', job.phase === 'done' ? link('files', { path: job.output }, name(job.output)) : name(job.output)]];
}

const stepLink = step => link('jobs', { job: step.job }, `Step ${step.job.split('-').at(-1)}`);

function jobRow(job) {
  const shown = job.steps.slice(-MAX_LISTED_STEPS);
  return [
    [link('jobs', { job: job.job }, job.job),
      h('small', { class: 'detail' }, name(job.name), paths(job, MAX_LISTED_INPUTS)),
      h('small', { class: 'detail' }, shown.length < job.steps.length && '… ', separated(shown.map(stepLink), ' · '))],
    phase(job), progress(job, 'map'), progress(job, 'reduce'), time(job.accepted), took(job, Date.now())];
}

function list({ jobs, total }) {
  const rows = jobs.map(jobRow);
  return {
    title: 'Jobs',
    every: 1000,
    body: [
      heading('Jobs'),
      rows.length > 0 ? table(['Job', 'Phase', 'Map', 'Reduce', '#Accepted', '#Time'], rows)
        : empty('No jobs yet', h('p', {}, code('troupe mr wordcount /texts /words'), ' runs one.')),
      total > jobs.length && note(`The latest ${jobs.length} of ${number(total)} jobs. `, code('troupe mr list'), ' shows all.'),
    ],
  };
}

function phaseTile(job, title, kind) {
  const tasks = job[kind];
  return tasks.total === 0 ? [title, 'none'] : [title, done(tasks), meter(tasks.part, `${kind} phase`, kind),
    `${Math.floor(100 * tasks.part)}%`, !job.ended && `, ${number(tasks.running)} running`];
}

function attempts(job, history) {
  if (history.failure) return section('Attempts', notice('warn', `No time line: ${history.failure}.`));
  if (history.attempts.length === 0) {
    return section('Attempts', note(job.ended ? 'None are remembered.'
      : job.phase === 'waiting' ? 'The job waits for a coordinator.' : 'None has begun yet.'));
  }
  const unusual = history.attempts.filter(isUnusual);
  return [
    section('Attempts', timeline(job, history)),
    unusual.length > 0 && section('Faults, re-runs and backup tasks',
      attemptTable(job, unusual.slice(-MAX_UNUSUAL), history.now, 'Task',
        it => link('jobs', { job: job.job, task: it.task }, it.task)),
      unusual.length > MAX_UNUSUAL && note(`The latest ${MAX_UNUSUAL} of ${number(unusual.length)}.`)),
  ];
}

function stepRow(step) {
  const counted = new Map(step.stage && step.counters);
  const rows = counter => (counted.has(counter) || step.phase === 'done') && number(BigInt(counted.get(counter) ?? 0));
  return [
    [stepLink(step), h('small', { class: 'detail' }, name(step.stage ? `stage ${step.stage.number} of ${step.stage.count}: ${step.stage.work}` : step.name))],
    phase(step), progress(step, 'map'), progress(step, 'reduce'), took(step, Date.now()),
    ...(step.stage ? [rows('rows in'), rows('rows out')] : [])];
}

function steps(all) {
  const counts = all.some(step => step.stage) ? ['#Rows in', '#Rows out'] : [];
  return section('Steps', table(['Step', 'Phase', 'Map', 'Reduce', '#Time', ...counts], all.map(stepRow)));
}

function counters(job) {
  return section('Counters', job.counters.length === 0 ? note('Counters appear when a task is done.')
    : h('dl', { class: 'card counters' }, job.counters.map(([counter, value]) =>
      h('div', {}, h('dt', {}, name(counter)), h('dd', {}, number(BigInt(value)))))));
}

/** `show` draws the logs, if there are any. */
function logSection(job, found, show) {
  if (found.loading) return section('Task logs', note('Loading…'));
  if (found.failure) return section('Task logs', notice('warn', `No logs: ${found.failure}.`));
  return section('Task logs',
    found.silent.length > 0 && notice('warn', `No answer from ${found.silent.slice(0, 10).join(', ')}`,
      found.silent.length > 10 && ' and others', ', so logs may be missing.'),
    found.logs.length > 0 ? show(found.logs) : note('Nothing was printed, or the logs are no longer kept.'),
    found.omitted > 0 && note(`${count(found.omitted, 'more log')}: `, code(`troupe mr logs ${job.job}`)));
}

function logLinks(job, logs) {
  return h('p', { class: 'card logs' }, [...new Set(logs.map(log => log.task))].map(task =>
    link('jobs', { job: job.job, task }, task)));
}

function logText(log, mostBytes) {
  const cut = log.bytes > mostBytes ? `the last ${bytes(mostBytes)} of ` : '';
  return h('figure', {},
    h('figcaption', { class: 'note' }, log.step > 0 && `Step ${log.step}: `, `Attempt ${log.attempt} on ${log.node}, ${cut}${bytes(log.bytes)}`),
    log.text === null ? notice('warn', `${log.node} does not answer.`) : h('pre', { tabindex: 0 }, log.text));
}

/** All workers are asked for logs, and a dead one takes seconds. The rest does not wait for that. */
let logs = {};

async function latestLogs(query, read, ended) {
  if (logs.query !== query) logs = { query, found: { loading: true }, due: 0 };
  const own = logs;
  if (performance.now() >= own.due || (ended && !own.ended)) {
    Object.assign(own, { due: Infinity, ended });
    own.asked = orFailure(read('logs', query))
      .then(found => Object.assign(own, { found, due: performance.now() + 3000 }));
    await Promise.race([own.asked, new Promise(later => setTimeout(later, 200))]);
  }
  return { ...own.found, asking: own.due === Infinity };
}

function jobBody(job, history, found, ownSteps) {
  const parent = job.chain && link('jobs', { job: job.chain }, job.chain);
  return [
    heading(separated([link('jobs', {}, 'Jobs'), parent, job.job].filter(Boolean), ' / '),
      phase(job),
      h('small', {}, name(job.name), paths(job))),
    tiles(phaseTile(job, 'Map tasks', 'map'), phaseTile(job, 'Reduce tasks', 'reduce'),
      ['Time', took(job, history.now ?? Date.now()), 'accepted ', time(job.accepted)],
      ['Workers', number(job.workers), count(job.failures, 'failed attempt')]),
    // Empty rather than missing, so that what follows keeps its elements when the job fails.
    h('div', {}, failure(job)),
    h('div', {}, ownSteps.length > 0 ? steps(ownSteps) : attempts(job, history)),
    counters(job),
    logSection(job, found, all => logLinks(job, all)),
  ];
}

function taskBody(job, task, history, found) {
  const plain = text => text.replace(/-0*(?=\d)/, '-');
  const own = history.attempts?.filter(it => plain(it.task) === plain(task));
  return [
    heading(separated([link('jobs', {}, 'Jobs'), link('jobs', { job: job.job }, job.job), name(task)], ' / ')),
    section('Attempts', history.failure ? notice('warn', `No attempts: ${history.failure}.`)
      : own.length > 0 ? attemptTable(job, own, history.now, 'Attempt', it => it.attempt)
        : note('None has begun, or none is remembered.')),
    logSection(job, found, all => all.map(log => logText(log, found.mostBytes))),
  ];
}

export default async function (query, read) {
  if (!query.job) return list(await read('list'));
  // In this order, so that the time line of a job that has ended is whole.
  const job = await read('job', { job: query.job });
  const [history, found] = await Promise.all([
    orFailure(read('timeline', { job: job.job })), latestLogs(query, read, Boolean(job.ended))]);
  // A list has no counters, so each stage of a pipeline is asked for its rows.
  const ownSteps = await Promise.all(job.steps.map(step => (step.stage ? read('job', { job: step.job }) : step)));
  return {
    title: query.task ?? job.job,
    every: job.ended && !found.asking && !history.failure ? ENDED : LIVE,
    loading: found.loading,
    body: query.task ? taskBody(job, query.task, history, found) : jobBody(job, history, found, ownSteps),
  };
}
