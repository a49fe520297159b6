// The cases of limits.py for Bull 4 and BullMQ: node limits_bull.js CASE JOBS PORT PREFIX
const Bull = require('bull');
const { FlowProducer, Queue } = require('bullmq');
const Redis = require('ioredis');

const [name, count, port, prefix] = process.argv.slice(2).map((word) => Number(word) || word);
const connection = { host: '127.0.0.1', port };
const jobs = (length, more) => Array.from({ length }, (_, n) => ({ name: 'mail', data: { n }, ...more }));
const outcome = (promise) => promise.then(() => 'returns', (error) => `throws ${error.message.split(' ')[0]}`);
const bull = (db) => new Bull('old', { prefix, redis: { ...connection, db } });

const cases = {
  async bulk() {
    const queue = bull(0);
    const how = await outcome(queue.addBulk(jobs(count)));
    const stored = await queue.getWaitingCount();
    return [stored === count, `addBulk ${how}, and ${stored} of ${count} jobs are stored`];
  },

  // The refused transaction is the only one that has the script's source.
  async refused() {
    const queue = bull(0);
    const how = await outcome(queue.addBulk([{ data: 'x'.repeat(2 << 20) }, ...jobs(count - 1)]));
    const first = await queue.getWaitingCount();
    await queue.addBulk(jobs(count));
    const next = (await queue.getWaitingCount()) - first;
    return [
      first === (how === 'returns' ? count : 0) && next === count,
      `addBulk with a job of 2 MiB ${how} and stores ${first}; the next stores ${next} of ${count}`,
    ];
  },

  async flow() {
    const children = jobs(count, { queueName: 'parts' });
    const how = await outcome(new FlowProducer({ connection, prefix }).add({ name: 'all', queueName: 'all', children }));
    const stored = await new Queue('parts', { connection, prefix }).getWaitingCount();
    return [how === 'returns' && stored === count, `the flow ${how}, and ${stored} of ${count} children are stored`];
  },

  // One job is BullMQ's own, and the others are its copies, which are quicker to make.
  async drain() {
    const queue = new Queue('new', { connection, prefix });
    const redis = new Redis(connection);
    const { id } = await queue.add('mail', {});
    const copy = `for n = ARGV[2], ARGV[2] + 1999 do
      redis.call('copy', KEYS[1], ARGV[1] .. 'c' .. n) redis.call('lpush', KEYS[2], 'c' .. n) end`;
    const results = [];
    for (const remove of [() => queue.drain(), () => queue.clean(0, 0, 'wait')]) {
      await redis.copy(queue.toKey(id), queue.toKey('model'));
      for (let n = 0; n < count; n += 2000) {
        await redis.eval(copy, 2, queue.toKey('model'), queue.toKey('wait'), queue.toKey(''), n);
      }
      results.push(`${await outcome(remove())} and leaves ${await queue.getWaitingCount()}`);
    }
    return [
      results.every((result) => result === 'returns and leaves 0'),
      `of ${count} jobs, drain ${results[0]}; clean ${results[1]}`,
    ];
  },

  // The other keys are in database 1. Bull's scripts use KEYS and SCAN.
  async upkeep() {
    const results = [];
    for (const db of [0, 1]) {
      const queue = bull(db);
      const keys = () => queue.client.eval("return #redis.call('keys', ARGV[1])", 0, queue.toKey('*'));
      await Promise.all(jobs(count).map((job) => queue.add(job.data)));
      results.push(await outcome(keys()), await outcome(queue.obliterate({ force: true })));
    }
    return [results.every((how) => how === 'returns'), `KEYS in a script and obliterate, in two databases: ${results}`];
  },
};

cases[name]().then((result) => {
  console.log(result.join(' '));
  process.exit();
});
