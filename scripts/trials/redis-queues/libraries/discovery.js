// ioredis writes by Sentinel. ../discovery.py describes its file.
const Redis = require("ioredis");
const fs = require("fs");

const sentinels = process.env.SENTINELS.split(",").map((port) => ({ host: "127.0.0.1", port: Number(port) }));
const store = new Redis({ sentinels, name: "mymaster", failoverDetector: true, sentinelCommandTimeout: 3000 });

(async function write() {
  fs.appendFileSync("ioredis", `${await store.incr("ioredis").then(() => Date.now() / 1000, () => "error")}\n`);
  setTimeout(write, 50);
})();
