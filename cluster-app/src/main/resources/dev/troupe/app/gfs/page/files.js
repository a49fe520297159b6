// The tab Files: #files?path=/a is a folder or a file. `after` and `first` name a later part of it,
// and `version` an earlier state of a table.

import {
  h, badge, bytes, code, count, empty, heading, link, name, note, number, section, separated, table,
  tiles, time,
} from '../view.js';
import { content, contentOf, download } from './content.js';

const last = path => path.slice(path.lastIndexOf('/') + 1);

function breadcrumbs(path) {
  const parts = path.split('/').filter(Boolean);
  const step = (text, depth) => (depth === parts.length ? name(text)
    : link('files', { path: `/${parts.slice(0, depth).join('/')}` }, name(text)));
  return separated(['Files', ...parts].map(step), ' / ');
}

const pager = (...links) => links.some(Boolean) && h('p', { class: 'pager' }, links);

function entry(file) {
  const folder = file.kind === 'folder';
  const title = link('files', { path: file.path }, name(last(file.path)), folder && '/');
  return folder ? [h('b', {}, title)] : [
    [title, file.kind === 'records' && [' ', badge('records')]],
    // The master does not know how full the last chunk of records is.
    (file.kind === 'records' ? '≥\u00a0' : '') + bytes(file.length),
    number(file.chunks), number(file.replication), time(file.modifiedMillis)];
}

function folder({ path, entries, more }, after) {
  return [
    entries.length > 0 ? table(['Name', '#Size', '#Chunks', '#Replicas', '#Modified'], entries.map(entry))
      : after ? empty('No further entries')
        : empty('This folder is empty', h('p', {}, code('troupe gfs put FILE /'), ' copies a file into GFS.')),
    pager(
      after && link('files', { path }, 'Back to the first entries') || null,
      more && link('files', { path, after: last(entries.at(-1).path) }, 'Next entries')),
  ];
}

function holders({ nodes }, wanted) {
  if (nodes.length === 0) return badge('no node has it', 'bad');
  return separated([...nodes.map(node => badge(node)),
    ...(nodes.length < wanted ? [badge(`${nodes.length} of ${wanted} replicas`, 'warn')] : [])], ' ');
}

function file({ path, kind, length, chunks, chunkSize, replication, modifiedMillis, locations, page }, first) {
  const next = first + locations.length;
  return [
    tiles(
      kind === 'records' ? ['Size', `≥\u00a0${bytes(length)}`, 'records, without the last chunk']
        : ['Size', bytes(length), count(length, 'byte')],
      ['Chunks', number(chunks), `of up to ${bytes(chunkSize)}`],
      ['Replicas', number(replication), 'wanted of each chunk'],
      ['Modified', new Date(modifiedMillis).toLocaleTimeString(), new Date(modifiedMillis).toDateString()]),
    section('Chunks',
      locations.length === 0 ? note(chunks === 0 ? 'The file is empty.' : 'The file ends before this chunk.')
        : table(['Chunk', '#Offset', '#Bytes', 'Nodes', 'Handle'], locations.map(chunk => [
          number(chunk.index), number(chunk.offset), number(chunk.length),
          holders(chunk, replication), code(chunk.handle)])),
      pager(
        first > 0 && link('files', { path, first: Math.max(0, Math.min(first, chunks) - page) }, 'Previous chunks'),
        next < chunks && link('files', { path, first: next }, 'Next chunks'))),
  ];
}

export default async function (query, read) {
  const found = await read('path', query);
  const isFolder = found.kind === 'folder';
  const inside = found.above || query.after || query.first ? {} : await contentOf(query, read);
  return {
    title: last(found.path) || 'Files',
    every: inside.loading ? 300 : 5000,
    loading: inside.loading,
    body: [
      heading(breadcrumbs(found.path), !isFolder && download(found.path)),
      h('div', {}, content(inside, found, query.version)),
      h('div', {}, (inside.table || inside.text) && h('h2', {}, isFolder ? 'Files' : 'File')),
      isFolder ? folder(found, query.after) : file(found, Number(query.first ?? 0)),
    ],
  };
}
