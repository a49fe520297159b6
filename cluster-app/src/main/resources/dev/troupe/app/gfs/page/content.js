// The content of a file or folder: a table's first rows and versions, or a text's beginning.

import { h, badge, bytes, code, count, link, name, note, notice, number, section, styles, table, time } from '../view.js';

await styles('/page/files/content.css');

/** A little above the node's own limit. */
const TIME_LIMIT = 45000;

/** The pauses after a failure, in milliseconds. They grow, because a damaged file stays damaged. */
const FIRST_PAUSE = 3000;
const MAX_PAUSE = 300000;

/** A table costs the node a JVM, so a visit reads it only until that succeeds. The rest does not wait. */
let latest = {};

export async function contentOf(query, read) {
  if (latest.query !== query) latest = { query, found: { loading: true }, due: 0, pause: FIRST_PAUSE };
  const own = latest;
  if (performance.now() >= own.due) {
    own.due = Infinity;
    const asked = read('head', query, TIME_LIMIT).catch(error => ({ failure: error.message })).then(found => {
      own.found = found;
      if (found.failure || found.trouble) {
        own.due = performance.now() + own.pause;
        own.pause = Math.min(MAX_PAUSE, 2 * own.pause);
      }
    });
    await Promise.race([asked, new Promise(later => setTimeout(later, 300))]);
  }
  return own.found;
}

export const download = path => h('a', {
  class: 'download', download: '', href: `${location.origin}/page/files/download?${new URLSearchParams({ path })}`,
}, 'Download');

const isNumber = type => /^(Integer|Long|Float|Double|BigDecimal)$/.test(type);

function rows({ columns, rows, allColumns, more, unreadFiles }, version) {
  const title = version ? `Rows of version ${version}` : 'Rows';
  if (columns.length === 0 && !more) return section(title, note('The table has no rows.'));
  const kind = i => isNumber(columns[i].type) && 'number';
  return section(title,
    h('div', { class: 'rows', tabindex: 0 }, h('table', {},
      h('thead', {}, h('tr', {}, columns.map((it, i) =>
        h('th', { class: kind(i) }, h('b', {}, name(it.name)), h('small', { class: 'detail' }, name(it.type)))))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map((cell, i) =>
        h('td', { class: kind(i) }, cell === null ? h('i', { class: 'missing' }, 'null') : name(cell)))))))),
    note(more && !unreadFiles ? `The first ${rows.length} rows` : count(rows.length, 'row'),
      allColumns > columns.length && `, and ${columns.length} of ${number(allColumns)} columns`, '. ',
      unreadFiles > 0 && `The page has left ${count(unreadFiles, 'file')} unread. `,
      more && [code('troupe gfs head -n 1000'), ' shows more.']));
}

function versions(all, path, shown = all[0].number) {
  return section('Versions', table(['Version', 'Operation', '#Time'], all.map(it => [
    [link('files', { path, version: it.number }, `Version ${it.number}`), it.number === shown && [' ', badge('shown', 'busy')]],
    name(it.operation), !Number.isNaN(+new Date(it.millis)) && time(it.millis)])));
}

function text(found, isFolder) {
  return section('Text',
    h('pre', { tabindex: 0 }, found.text),
    found.more && note(`The first ${bytes(found.bytes)}. `, isFolder && 'The files below have the rest.'));
}

export function content(found, { path, kind, length }, version) {
  if (found.loading) return note('Reading the content…');
  if (found.failure) return notice('warn', `No content: ${found.failure}. Trying again.`);
  if (found.table) {
    const all = found.table.versions;
    return all.length === 0 ? rows(found.table) : [rows(found.table, version), versions(all, path, version)];
  }
  return [
    found.trouble && notice('warn', 'No rows: ', name(found.trouble)),
    found.text ? text(found, kind === 'folder')
      : kind !== 'folder' && length > 0 && !found.trouble && note('The file is neither text nor a table.'),
  ];
}
