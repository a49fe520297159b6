// Drizzle: applies the migrations that drizzle-kit has made, and queries. Argument: a node's URL.
import assert from 'node:assert/strict';
import { createClient } from '@libsql/client/http';
import { count, eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/libsql/http';
import { migrate } from 'drizzle-orm/libsql/migrator';
import * as schema from './schema.js';

const { authors, books } = schema;
const client = createClient({ url: process.argv[2], authToken: process.env.PGPASSWORD });
const db = drizzle({ client, schema });
await migrate(db, { migrationsFolder: 'migrations' });

if (!process.env.SECOND) {
  await db.transaction(async (transaction) => {
    const [{ id }] = await transaction.insert(authors).values({ name: 'a' }).returning();
    await transaction.insert(books).values([{ author: id, title: 'x' }, { author: id, title: 'y' }]);
  });
} else {
  await db.update(books).set({ tags: ['new'] }).where(eq(books.title, 'y'));
  assert.deepEqual(await db.query.authors.findMany({ with: { books: true } }), [{
    id: 1,
    name: 'a',
    books: [{ id: 1, author: 1, title: 'x', tags: null }, { id: 2, author: 1, title: 'y', tags: ['new'] }],
  }]);
  await assert.rejects(db.insert(authors).values({ name: null }));
  await assert.rejects(db.transaction(async (transaction) => {
    await transaction.delete(books);
    transaction.rollback();
  }));
  const left = db.select({ n: count() }).from(books);
  const [before, , after] = await db.batch([left, db.delete(authors), left]);
  assert.deepEqual([before, after], [[{ n: 2 }], [{ n: 0 }]]);
  console.log('Drizzle: two migrations and the queries pass');
}
