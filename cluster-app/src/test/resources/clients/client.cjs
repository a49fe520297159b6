// Carries out the lines of RealClients.Program with @libsql/client.
const { createClient } = require('@libsql/client/http');

(async () => {
  let db;
  for await (const line of require('readline').createInterface({ input: process.stdin })) {
    const [verb, first, secret] = line.split(' ');
    try {
      if (verb === 'open') db = createClient({ url: `http://127.0.0.1:${process.argv[2]}`, authToken: secret });
      if (verb === 'write') await db.batch(['CREATE TABLE IF NOT EXISTS h (v)', { sql: 'INSERT INTO h VALUES (?)', args: [first] }]);
      console.log(verb === 'read' ? (await db.execute('SELECT group_concat(v) FROM h')).rows[0][0] : '');
    } catch (failure) {
      console.log('!', JSON.stringify(failure.message));
    }
  }
})();
