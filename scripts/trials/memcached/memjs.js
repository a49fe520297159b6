// memjs on the binary protocol. One client has all the ports in the arguments, and one only the first.
const assert = require('node:assert/strict');
const { Client } = require('memjs');

const servers = process.argv.slice(2).map(port => `127.0.0.1:${port}`);
// After its own timeout it would send a command again.
const connect = list => Client.create(list.join(','), { timeout: 60, conntimeout: 60 });

async function main() {
  const all = connect(servers);
  const first = connect(servers.slice(0, 1));
  const text = async key => (await first.get(key)).value?.toString();
  for (let i = 0; i < 100; i++) {
    assert.equal(await all.set(`js${i}`, `${i}`, { expires: 600 }), true);
    assert.equal(await text(`js${i}`), `${i}`);
  }
  assert.equal(await all.add('js1', 'x', {}), false);
  assert.equal(await all.replace('js2', 'a', {}), true);
  assert.equal(await all.append('js2', 'b'), true);
  assert.equal(await text('js2'), 'ab');
  assert.equal((await all.increment('js41', 1, {})).value, 42);
  assert.equal(await all.touch('js3', 60), true);
  assert.equal(await all.delete('js3'), true);
  assert.equal(await text('js3'), undefined);
  all.close();
  first.close();
  console.log('memjs: passes');
}

main();
