// BullMQ's producer ("produce") and worker ("work"). clients.py describes the files.
const { Queue, QueueEvents, Worker } = require("bullmq");
const Redis = require("ioredis");
const fs = require("fs");
const { setTimeout: sleep } = require("timers/promises");

const connection = { host: "127.0.0.1", port: Number(process.env.PORT) };
// Its scripts use keys that they do not declare, which several groups allow only under one hash tag.
const options = process.env.STORE_GROUPS === "1" ? { connection } : { connection, prefix: "{bull}" };
const DELAY_MS = 500;
const MANY = 5000;

const note = (file, line) => fs.appendFileSync(file, `${line}\n`);
const noteError = (error) => note("errors", String(error).replace(/\s+/g, " "));
const check = (passed, text) => note("checks", `${passed ? "ok" : "FAILED"} ${text}`);

async function waitFor(condition) {
  const deadline = Date.now() + 100_000; // A stalled job comes back after a minute.
  while (!(await condition()) && Date.now() < deadline) await sleep(100);
}

async function enqueueUntilStopped() {
  const queue = new Queue("jobs", options).on("error", noteError);
  const events = new QueueEvents("jobs", options).on("error", noteError);
  const waited = new Map();
  events.on("completed", ({ jobId, returnvalue }) => waited.set(jobId, returnvalue));
  await events.waitUntilReady();
  await sleep(500); // It hears only of what happens after its first read.
  const jobs = [];
  for (let number = 0; !fs.existsSync("stop"); number++) {
    const kind = [{}, { delay: DELAY_MS }, { priority: 1 + (number % 7) }][number % 3];
    try {
      jobs.push(await queue.add("record", { number }, kind));
      note("acknowledged", number);
    } catch (error) {
      noteError(error);
    }
    await sleep(40);
  }
  await waitFor(() => jobs.every((job) => waited.has(job.id)));
  const heard = jobs.filter((job) => waited.has(job.id));
  check(heard.length === jobs.length, `QueueEvents told of ${heard.length} of ${jobs.length} completions`);
  const delayed = heard.filter((job) => job.opts.delay);
  const early = delayed.filter((job) => !(waited.get(job.id) >= DELAY_MS));
  check(delayed.length > 0 && early.length === 0, `${delayed.length} delayed jobs, ${early.length} ran early`);
}

async function priorities() {
  const queue = new Queue("priorities", options);
  const given = Array.from({ length: 100 }, (_, n) => 1 + ((n * 37) % 100));
  for (const priority of given) await queue.add("rank", {}, { priority });
  const ran = [];
  const worker = new Worker("priorities", async (job) => void ran.push(job.opts.priority), options);
  await waitFor(() => ran.length >= given.length);
  await worker.close();
  const inOrder = ran.filter((priority, n) => priority === n + 1).length;
  check(inOrder === given.length, `${inOrder} of ${given.length} prioritized jobs ran in their order`);
}

async function filled(name) {
  const queue = new Queue(name, options);
  for (let added = 0; added < MANY; added += 250) {
    await queue.addBulk(Array.from({ length: 250 }, () => ({ name: "filler", data: {} })));
  }
  return queue;
}

// A script that stops halfway leaves jobs without data, or data without jobs.
async function checkRemoval(name, queue, remove) {
  const before = await queue.getJobCountByTypes("waiting", "completed");
  const start = Date.now();
  const error = await remove().then(() => "", (problem) => `, ${problem}`.replace(/\s+/g, " "));
  const took = Date.now() - start;
  const listed = await queue.getJobCountByTypes("waiting", "completed");
  const stored = (await new Redis(connection).keys(queue.toKey("[0-9]*"))).length;
  check(
    before === MANY && !error && listed + stored === 0,
    `${name} of ${before} jobs in ${took} ms leaves ${listed} listed and ${stored} stored${error}`,
  );
}

async function drain() {
  const queue = await filled("drained");
  await checkRemoval("drain", queue, () => queue.drain());
}

async function clean() {
  const queue = await filled("cleaned");
  const worker = new Worker("cleaned", async () => {}, { ...options, concurrency: 50 });
  await waitFor(async () => (await queue.getCompletedCount()) === MANY);
  await worker.close();
  await checkRemoval("clean", queue, () => queue.clean(0, MANY, "completed"));
}

async function produce() {
  for (const step of [enqueueUntilStopped, priorities, drain, clean]) {
    await step().catch((error) => check(false, `${step.name}: ${error}`.replace(/\s+/g, " ")));
  }
  process.exit(0);
}

function work() {
  const record = async (job) => {
    note("done", job.data.number);
    return Date.now() - job.timestamp;
  };
  new Worker("jobs", record, options).on("error", console.error);
}

({ produce, work })[process.argv[2]]();
