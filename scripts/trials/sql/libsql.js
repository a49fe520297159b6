// libSQL's client. Arguments: the URLs of the nodes. The token is in PGPASSWORD.
import assert from 'node:assert/strict';
import { createClient } from '@libsql/client/http';

const [first, second] = process.argv.slice(2);
const authToken = process.env.PGPASSWORD;
const db = createClient({ url: first, authToken, intMode: 'bigint' });
const count = async () => (await db.execute('SELECT count(*) AS n FROM notes')).rows[0].n;

await db.executeMultiple(`CREATE TABLE notes (id INTEGER PRIMARY KEY, value);
  CREATE TABLE seen (id REFERENCES notes ON DELETE CASCADE);
  CREATE TRIGGER noted AFTER INSERT ON notes BEGIN INSERT INTO seen VALUES (new.id); END;`);
for (const value of [null, -(2n ** 63n), 0.1, 'é\0𝄞', new Uint8Array([0, 255]).buffer]) {
  const added = await db.execute({ sql: 'INSERT INTO notes (value) VALUES (:value)', args: { value } });
  const read = await db.execute('SELECT value FROM notes WHERE id = ?', [added.lastInsertRowid]);
  assert.deepEqual([added.rowsAffected, read.columns, read.rows[0][0]], [1, ['value'], value]);
}
assert.equal((await db.execute('SELECT * FROM seen')).rows.length, 5);

await assert.rejects(db.execute('INSERT INTO seen VALUES (99)'), /FOREIGN KEY/);

const insert = (id) => ({ sql: 'INSERT INTO notes (id) VALUES (?)', args: [id] });
await assert.rejects(db.batch([insert(6), insert(1)], 'write'), { code: 'SQLITE_CONSTRAINT' });
assert.equal(await count(), 5n);
await db.batch(Array.from({ length: 1000 }, (_, i) => insert(6 + i)), 'write');
assert.equal((await db.batch(['SELECT 1', 'SELECT * FROM notes'], 'read'))[1].rows.length, 1005);

for (const [end, left] of [['rollback', 1005n], ['commit', 5n]]) {
  const transaction = await db.transaction('write');
  assert.equal((await transaction.execute('DELETE FROM notes WHERE id > 5')).rowsAffected, 1000);
  assert.equal(await count(), 1005n);
  await transaction[end]();
  assert.equal(await count(), left);
  assert.equal((await db.execute('SELECT count(*) FROM seen')).rows[0][0], left);
}

const replica = createClient({ url: `${second}/replica/`, authToken });
for (let value = 0; value < 50; value++) {
  await replica.execute('UPDATE notes SET value = ?', [value]);
  assert.equal((await replica.execute('SELECT value FROM notes')).rows[0].value, value);
}
await assert.rejects(createClient({ url: first, authToken: 'wrong' }).execute('SELECT 1'), /token|401/);
console.log('@libsql/client: passes');
