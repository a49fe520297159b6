// Kysely: migrates up, queries, and migrates down. Argument: a node's URL.
import assert from 'node:assert/strict';
import { LibsqlDialect } from '@libsql/kysely-libsql';
import { Kysely, Migrator } from 'kysely';

const dialect = new LibsqlDialect({ url: process.argv[2], authToken: process.env.PGPASSWORD });
const db = new Kysely({ dialect });
const migrations = {
  1: {
    up: (it) => it.schema.createTable('pets').addColumn('name', 'text', (c) => c.primaryKey()).execute(),
    down: (it) => it.schema.dropTable('pets').execute(),
  },
  2: {
    up: (it) => it.schema.alterTable('pets').addColumn('legs', 'integer').execute(),
    down: (it) => it.schema.alterTable('pets').dropColumn('legs').execute(),
  },
};
const migrator = new Migrator({ db, provider: { getMigrations: async () => migrations } });
const columns = async () =>
  (await db.introspection.getTables()).find((it) => it.name === 'pets').columns.map((it) => it.name);

assert.ifError((await migrator.migrateToLatest()).error);
assert.deepEqual(await columns(), ['name', 'legs']);
await db.transaction().execute(async (it) => {
  await it.insertInto('pets').values([{ name: 'hen', legs: 2 }, { name: 'cat', legs: 3 }]).execute();
  await it.insertInto('pets').values({ name: 'cat', legs: 4 })
    .onConflict((conflict) => conflict.column('name').doUpdateSet({ legs: 4 })).execute();
});
const sum = await db.selectFrom('pets').select(({ fn }) => fn.sum('legs').as('legs')).execute();
assert.deepEqual(sum, [{ legs: 6 }]);
assert.ifError((await migrator.migrateDown()).error);
assert.deepEqual(await columns(), ['name']);
await db.destroy();
console.log('Kysely: two migrations, one back, and the queries pass');
