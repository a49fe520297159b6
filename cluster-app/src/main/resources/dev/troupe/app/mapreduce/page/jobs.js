// The tab Jobs: #jobs lists them, #jobs?job=ID shows one, and #jobs?job=ID&task=map-3 one task.
// A chain that the cluster drives is a job, whose page lists its steps. A pipeline that its command
// drives is one entry of the list too, and #jobs?pipeline=ID shows its stages, which are jobs.

import {
  h, badge, bytes, code, count, duration, empty, heading, link, meter, name, note, notice, number,
  section, separated, styles, table, tiles, time,
} from '../view.js';
import { attemptTable, isUnusual, timeline } from './timeline.js';

await styles('/page/jobs/jobs.css');

const LIVE = 500;
const ENDED = 10000;
const MOST_UNUSUAL = 20;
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

const stagesOf = (jobs, pipeline) => jobs.filter(job => job.stage?.pipeline === pipeline)
  .sort((a, b) => Date.parse(a.accepted) - Date.parse(b.accepted));

const stepsOf = (jobs, chain) => jobs.filter(job => job.chain === chain)
  .sort((a, b) => Date.parse(a.accepted) - Date.parse(b.accepted));

const pipelineLink = stage => link('jobs', { pipeline: stage.pipeline }, name(stage.name));

/** Only its command knows whether a pipeline goes on after a stage, so that is left open. */
function pipelinePhase(latest) {
  return latest.phase === 'done' && !latest.stage.last
    ? badge(`${latest.stage.number} of ${latest.stage.count} done`) : phase(latest);
}

const whole = stages => ({ accepted: stages[0].accepted, ended: stages.at(-1).ended });

/** An output is there only once its job is done, and that of a chain's step goes with the chain. */
const output = (job, path) => path && [' → ',
  job.phase === 'done' && !path.startsWith('/.mapreduce/') ? link('files', { path }, name(path)) : name(path)];

function jobRow(job) {
  return [
    [link('jobs', { job: job.job }, job.job),
      h('small', { class: 'detail' }, name(job.name), output(job, job.output))],
    phase(job), progress(job, 'map'), progress(job, 'reduce'), time(job.accepted), took(job, Date.now())];
}

function pipelineRow(stages) {
  const latest = stages.at(-1);
  return [
    [pipelineLink(latest.stage),
      h('small', { class: 'detail' }, `stage ${latest.stage.number} of ${latest.stage.count}: `, name(latest.stage.work),
        output(latest, latest.stage.output))],
    pipelinePhase(latest), progress(latest, 'map'), progress(latest, 'reduce'),
    time(stages[0].accepted), took(whole(stages), Date.now())];
}

function stageRow(job) {
  const counted = new Map(job.counters);
  const rows = counter => (counted.has(counter) || job.phase === 'done') && number(BigInt(counted.get(counter) ?? 0));
  return [
    [link('jobs', { job: job.job }, `Stage ${job.stage.number}`), h('small', { class: 'detail' }, name(job.stage.work))],
    phase(job), progress(job, 'map'), progress(job, 'reduce'), rows('rows in'), rows('rows out'), took(job, Date.now())];
}

/** The list has no counters, so each stage is asked for. */
async function pipeline(id, read) {
  const listed = stagesOf((await read('list')).jobs, id);
  if (listed.length === 0) {
    return { title: 'Jobs', every: ENDED, body: [empty('Nothing to show', h('p', {}, 'No stage of this pipeline is remembered.'))] };
  }
  const stages = await Promise.all(listed.map(stage => read('job', { job: stage.job })));
  const latest = stages.at(-1);
  const over = latest.phase === 'failed' || (latest.ended && latest.stage.last);
  return {
    title: latest.stage.name,
    every: over ? ENDED : 1000,
    body: [
      heading(separated([link('jobs', {}, 'Jobs'), name(latest.stage.name)], ' / '), pipelinePhase(latest),
        h('small', {}, `${count(latest.stage.count, 'stage')}, ${took(whole(stages), Date.now())}`, output(latest, latest.stage.output))),
      table(['Stage', 'Phase', 'Map', 'Reduce', '#Rows in', '#Rows out', '#Time'], stages.map(stageRow)),
      failure(latest),
    ],
  };
}

function list({ jobs, total }) {
  const rows = jobs.flatMap(job => {
    if (job.chain) return jobs.some(other => other.job === job.chain) ? [] : [jobRow(job)];
    if (!job.stage) return [jobRow(job)];
    const stages = stagesOf(jobs, job.stage.pipeline);
    return job === stages.at(-1) ? [pipelineRow(stages)] : [];
  });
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
      attemptTable(job, unusual.slice(-MOST_UNUSUAL), history.now, 'Task',
        it => link('jobs', { job: job.job, task: it.task }, it.task)),
      unusual.length > MOST_UNUSUAL && note(`The latest ${MOST_UNUSUAL} of ${number(unusual.length)}.`)),
  ];
}

function steps(jobs) {
  return section('Steps', table(['Step', 'Phase', 'Map', 'Reduce', '#Time'], jobs.map(job => [
    [link('jobs', { job: job.job }, `Step ${job.job.split('-').at(-1)}`), h('small', { class: 'detail' }, name(job.name))],
    phase(job), progress(job, 'map'), progress(job, 'reduce'), took(job, Date.now())])));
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
  const parent = job.chain ? link('jobs', { job: job.chain }, job.chain) : job.stage && pipelineLink(job.stage);
  return [
    heading(separated([link('jobs', {}, 'Jobs'), parent, job.job].filter(Boolean), ' / '),
      phase(job),
      // A stage's output is gone when its pipeline ends.
      h('small', {}, name(job.name), !parent && output(job, job.output))),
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
  if (query.pipeline) return pipeline(query.pipeline, read);
  if (!query.job) return list(await read('list'));
  // In this order, so that the time line of a job that has ended is whole.
  const job = await read('job', { job: query.job });
  const [history, found] = await Promise.all([
    orFailure(read('timeline', { job: job.job })), latestLogs(query, read, Boolean(job.ended))]);
  // A chain has no attempts of its own.
  const ownSteps = history.attempts?.length === 0 ? stepsOf((await read('list')).jobs, job.job) : [];
  return {
    title: query.task ?? job.job,
    every: job.ended && !found.asking && !history.failure ? ENDED : LIVE,
    body: query.task ? taskBody(job, query.task, history, found) : jobBody(job, history, found, ownSteps),
  };
}
