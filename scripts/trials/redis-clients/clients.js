// redlock, rate-limiter-flexible and INCR over ioredis.
// Arguments: the rate limit, the lease in ms, then ports. judge.py describes the output.
const Redis = require("ioredis");
const Redlock = require("redlock");
const { RateLimiterRedis } = require("rate-limiter-flexible");
const { setTimeout: sleep } = require("timers/promises");

const [points, lease, ...ports] = process.argv.slice(2).map(Number);
const now = process.hrtime.bigint;

function locking(client, report) {
  const redlock = new Redlock([client], { retryCount: 0 });
  redlock.on("clientError", (error) => console.error("redlock", error.message));
  return async (asked) => {
    const lock = await redlock.lock("js-lock", lease).catch(() => null);
    if (!lock) return report("busy", asked);
    const got = now();
    await sleep(20);
    report("held", asked, got);
    await lock.unlock();
    report((await client.get("js-lock")) === lock.value ? "kept" : "released", asked);
  };
}

// Each second has a new user, whose window outlasts the trial. So the judge needs no tolerance.
function limiting(client, report) {
  const limiter = new RateLimiterRedis({ storeClient: client, points, duration: 86400 });
  return async (asked) => {
    const user = `user-${asked / 1000000000n}`;
    try {
      await limiter.consume(user);
      report("granted", asked, user);
    } catch (refusal) {
      if (refusal instanceof Error) throw refusal;
      report("refused", asked, user);
    }
  };
}

function counting(client, report) {
  return async (asked) => {
    const key = `js-${client.options.port}-${asked}`;
    report("sent", asked, key);
    try {
      await client.incr(key);
      report("counted", asked, key);
    } catch (error) {
      report("unknown", asked, key);
      throw error;
    }
  };
}

async function repeat(name, prepare, port) {
  const complain = (error) => console.error(name, error.message);
  const report = (kind, asked, detail = "-") =>
    console.log(`${name} ${port} ${kind} ${asked} ${now()} ${detail}`);
  const work = prepare(new Redis(port, "127.0.0.1").on("error", complain), report);
  for (;;) {
    await work(now()).catch(complain);
    await sleep(50);
  }
}

for (const port of ports) {
  repeat("redlock", locking, port);
  repeat("rate-limiter-flexible", limiting, port);
  repeat("ioredis-incr", counting, port);
}
