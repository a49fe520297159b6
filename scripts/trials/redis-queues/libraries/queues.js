// The programs of Bull, BullMQ, node-resque and GroupMQ: queues.js LIBRARY ROLE. ../queues.py describes them.
const Redis = require("ioredis");
const fs = require("fs");
const { setTimeout: sleep } = require("timers/promises");

const { PORT, SENTINELS, DATABASE, JOBS, LEASE_SECONDS } = process.env;
const host = "127.0.0.1";
const address = SENTINELS
  ? { name: "mymaster", sentinels: SENTINELS.split(",").map((port) => ({ host, port: Number(port) })) }
  : { host, port: Number(PORT) };
const connection = { ...address, db: Number(DATABASE) };
const lease = 1000 * Number(LEASE_SECONDS);
const leases = (...names) => Object.fromEntries(lease ? names.map((name) => [name, lease]) : []);
const note = (file, line) => fs.appendFileSync(file, `${line}\n`);

async function perform(number) {
  if (fs.existsSync("hang")) {
    note("hanging", number);
    await sleep(1_000_000);
  }
  note("done", number);
}

const libraries = {
  bull() {
    const settings = leases("lockDuration", "stalledInterval");
    const queue = new (require("bull"))("jobs", { redis: connection, settings }).on("error", console.error);
    return {
      add: (number) => queue.add({ number }),
      addAll: (numbers) => queue.addBulk(numbers.map((number) => ({ data: { number } }))),
      count: () => queue.getWaitingCount(),
      work: () => queue.process(10, (job) => perform(job.data.number)),
    };
  },

  bullmq() {
    const { Queue, Worker } = require("bullmq");
    const queue = new Queue("jobs", { connection }).on("error", console.error);
    const options = { connection, concurrency: 10, ...leases("lockDuration", "stalledInterval") };
    return {
      add: (number) => queue.add("job", { number }),
      addAll: (numbers) => queue.addBulk(numbers.map((number) => ({ name: "job", data: { number } }))),
      count: () => queue.getWaitingCount(),
      work: () => new Worker("jobs", (job) => perform(job.data.number), options).on("error", console.error),
    };
  },

  async resque() {
    const { Queue, Worker, Scheduler } = require("node-resque");
    const connected = async (Kind, options) => {
      const made = new Kind({ connection: { redis: new Redis(connection) }, ...options }, { job: { perform } });
      await made.on("error", console.error).connect();
      return made;
    };
    const queue = await connected(Queue);
    const upkeep = { timeout: 1000, leaderLockTimeout: 5, retryStuckJobs: true, ...leases("stuckWorkerTimeout") };
    return {
      add: (number) => queue.enqueue("jobs", "job", [number]),
      count: () => queue.length("jobs"),
      async work() {
        (await connected(Scheduler, upkeep)).start();
        (await connected(Worker, { queues: ["jobs"], timeout: 1000 })).start();
      },
    };
  },

  groupmq() {
    const { Queue, Worker } = require("groupmq");
    const options = { namespace: "jobs", autoBatch: !lease && { size: 1000 }, ...leases("jobTimeoutMs") };
    const queue = new Queue({ redis: new Redis(connection), ...options });
    const handler = (job) => perform(job.data.number);
    return {
      add: (number) => queue.add({ groupId: `g${number % 1000}`, data: { number } }),
      count: () => queue.getWaitingCount(),
      // If a fetch finds a stalled job before this check does, the job's group stays blocked, on Redis too.
      work: () => queue.checkStalledJobs(Date.now(), 0, 2).then(() => new Worker({ queue, handler }).run()),
    };
  },
};

const roles = {
  async filler({ add, addAll = (numbers) => Promise.all(numbers.map(add)), count }) {
    for (let first = 0; first < JOBS; first += 10_000) {
      await addAll(Array.from({ length: Math.min(10_000, JOBS - first) }, (_, n) => first + n));
    }
    note("waiting", await count());
    process.exit(0);
  },

  async producer({ add }) {
    for (let number = 0; !fs.existsSync("stop"); number++) {
      await add(number).then(
        () => note("acknowledged", number),
        (error) => note("errors", String(error).replace(/\s+/g, " ")),
      );
      await sleep(100);
    }
    process.exit(0);
  },

  worker: ({ work }) => work(),
};

Promise.resolve(libraries[process.argv[2]]()).then(roles[process.argv[3]]);
