// Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each.
const [driver, url, path] = process.argv.slice(2);
const library = require(driver);

const kinds = {
  NULL: () => null,
  // libSQL's client sends every Number as a float.
  INTEGER: text => Number.isSafeInteger(+text) && !url.startsWith('http') ? +text : BigInt(text),
  REAL: Number,
  DECIMAL: Number,
  BYTES: text => Buffer.from(text, 'hex'),
  BOOLEAN: text => text === 'true',
  LOCAL: text => driver === 'pg' ? new Date(text) : text,
  INSTANT: text => url.startsWith('http') ? new Date(text).toISOString().replace('T', ' ') : new Date(text),
};

// The drivers give int8 and numeric as strings.
function tagged(value, type) {
  if (value === null) return 'null';
  if (value instanceof Date) return 'text ' + (type === 1184 ? value : new Date(value - 60000 * value.getTimezoneOffset())).toISOString();
  if (typeof value === 'object') return 'bytes ' + Buffer.from(value).toString('hex');
  if (typeof value === 'boolean') return 'number ' + +value;
  return (typeof value !== 'string' || type === 20 || type === 1700 ? 'number ' : 'text ') + value;
}

function pg() {
  // A pool would drop its connection, with its transaction, at each error.
  const client = new library.Client({ connectionString: url });
  const connected = client.connect();
  return {
    end: () => client.end(),
    async run(text, values) {
      await connected;
      const { rows, rowCount, fields } = await client.query({ text, values, rowMode: 'array' });
      return { rows, count: rowCount, types: fields.map(it => it.dataTypeID) };
    },
  };
}

function postgres() {
  const sql = (library.default ?? library)(url, { max: 1, onnotice: () => {} });
  return {
    end: () => sql.end(),
    async run(text, values) {
      const parts = text.split(/\$\d+/);
      const inOrder = [...text.matchAll(/\$(\d+)/g)].map(it => values[it[1] - 1]);
      const rows = await sql(Object.assign(parts, { raw: parts }), ...inOrder).values();
      return { rows: [...rows], count: rows.count, types: (rows.columns ?? []).map(it => it.type) };
    },
  };
}

function hrana() {
  const client = library.createClient({ url, intMode: 'bigint' });
  return {
    end: () => client.close(),
    async run(text, values) {
      const { rows, rowsAffected } = await client.execute(text.replace(/\$(?=\d)/g, '?'), values);
      return { rows: rows.map(row => Array.from(row)), count: rows.length || rowsAffected, types: [] };
    },
  };
}

async function main() {
  const client = driver === 'pg' ? pg() : url.startsWith('http') ? hrana() : postgres();
  for (const step of require(path)) {
    const sent = step.arguments.map(it => (kinds[it.kind] ?? String)(it.text));
    try {
      const { rows, count, types } = await client.run(step.sql, sent);
      const values = rows.flatMap(row => row.map((value, i) => tagged(value, types[i])));
      console.log(JSON.stringify({ values, count: count ?? rows.length, types }));
    } catch (error) {
      console.log(JSON.stringify({ state: error.code ?? 'client', message: error.message }));
    }
  }
  await client.end();
}

main();
