// node's pg. Arguments: the ports of the nodes. The password is in PGPASSWORD.
import assert from 'node:assert/strict';
import pg from 'pg';

const at = (port, database) => ({ host: 'localhost', port, database, user: 'trial', ssl: true });
const [first, second] = process.argv.slice(2).map(Number);
const pool = new pg.Pool({ ...at(first, 'trial'), max: 8 });

await pool.query(`CREATE TABLE items (id INTEGER PRIMARY KEY, name TEXT, price REAL, picture BLOB,
  sold BOOLEAN); CREATE UNIQUE INDEX items_name ON items (name)`);
const item = { name: '007', price: 1.5, picture: Buffer.from([0, 255]), sold: true };
const insert = 'INSERT INTO items (sold, picture, price, name) VALUES ($4, $3, $2, $1) RETURNING *';
assert.deepEqual((await pool.query(insert, Object.values(item))).rows, [{ id: '1', ...item }]);
await assert.rejects(pool.query(insert, Object.values(item)), { code: '23505' });
const many = await pool.query('SELECT name FROM items GROUP BY name HAVING count(*) >= $1', [1]);
assert.equal(many.rowCount, 1);

// Transactions that read and then write: some meet a conflict, and none loses another's write.
await Promise.all(Array.from({ length: 40 }, async () => {
  const client = await pool.connect();
  for (let done = false; !done;) {
    try {
      await client.query('BEGIN');
      const { rows } = await client.query({ name: 'price', text: 'SELECT price FROM items' });
      await client.query('UPDATE items SET price = $1', [rows[0].price + 1]);
      await client.query('COMMIT');
      done = true;
    } catch (error) {
      assert.equal(error.code, '40001', error.message);
      await client.query('ROLLBACK');
    }
  }
  client.release();
}));
assert.deepEqual((await pool.query('SELECT price FROM items')).rows, [{ price: 41.5 }]);
await pool.end();

const replica = new pg.Client(at(second, 'replica'));
await replica.connect();
for (let price = 0; price < 50; price++) {
  await replica.query('UPDATE items SET price = $1', [price]);
  assert.deepEqual((await replica.query('SELECT price FROM items')).rows, [{ price }]);
}
await replica.end();
await assert.rejects(new pg.Client({ ...at(first), password: 'wrong' }).connect(), { code: '28P01' });
console.log('pg: passes');
