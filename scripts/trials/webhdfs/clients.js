// Calls a WebHDFS URL with npm's webhdfs, and prints each outcome on a line.
const { createHash } = require('crypto');
const { Readable } = require('stream');
const { promisify } = require('util');

const { hostname, port } = new URL(process.argv[2]);
const client = require('webhdfs').createClient({ host: hostname, port, user: 'ada' }, { timeout: 60000 });
const large = Buffer.alloc(5 << 20, 'seven b');

const call = (name, ...args) => promisify(client[name]).apply(client, args);
const brief = (bytes) => (bytes.length > 40 ? createHash('sha256').update(bytes).digest('hex') : bytes.toString());
const read = (path) => call('readFile', path).then(brief);
const write = (path, data, options = {}) => call('writeFile', path, data, options).then(() => read(path));
const fields = (it) => [it.pathSuffix, it.type, it.length, it.owner, it.permission];
const stat = (path) => call('stat', path).then(fields);
const finished = (stream) => new Promise((resolve, reject) => stream.on('error', reject).on('finish', resolve));

const calls = {
  mkdir: () => call('mkdir', '/n').then(() => stat('/n')),
  writeFile: () => write('/n/f', '0123456789'),
  appendFile: () => call('appendFile', '/n/f', 'abc').then(() => read('/n/f')),
  'appendFile to no file': () => call('appendFile', '/n/none', 'abc'),
  'writeFile without overwrite': () => write('/n/f', 'x', { overwrite: false }),
  'a name with a space': () => write('/n/a b', 'x'),
  'an escaped name': () => write(encodeURI('/n/é世'), 'x'),
  'one write of 5 MiB': () =>
    finished(Readable.from([large]).pipe(client.createWriteStream('/n/large'))).then(() => read('/n/large')),
  'a range': async () => {
    const parts = [];
    await finished(client.createReadStream('/n/f', { offset: 3, length: 4 }).on('data', (it) => parts.push(it)));
    return brief(Buffer.concat(parts));
  },
  // With one replica each, some of them are read at another node.
  'files on any node': () =>
    Promise.all([...'abcdefgh'].map((name) => write(`/spread/${name}`, name, { replication: 1 }))),
  'readFile of no file': () => read('/n/none'),
  'readFile of a folder': () => read('/n'),
  readdir: () => call('readdir', '/n').then((all) => all.map(fields).sort()),
  exists: () => Promise.all(['/n/f', '/n/none'].map((path) => new Promise((tell) => client.exists(path, tell)))),
  chmod: () => call('chmod', '/n/f', '0600').then(() => stat('/n/f')),
  chown: () => call('chown', '/n/f', 'ada', '').then(() => stat('/n/f')),
  rename: () => call('rename', '/n/f', '/n/g').then(() => read('/n/g')),
  symlink: () => call('symlink', '/n/link', '/n/g'),
  unlink: () => call('unlink', '/n/g'),
  'rmdir of a full folder': () => call('rmdir', '/n'),
  rmdir: () => call('rmdir', '/n', true),
};

(async () => {
  for (const [name, run] of Object.entries(calls)) {
    console.log(`npm: ${name} =>`, await run().then(JSON.stringify, () => 'fails'));
  }
})();
