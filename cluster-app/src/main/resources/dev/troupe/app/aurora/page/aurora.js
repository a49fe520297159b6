// The tab Aurora: the writer and its log, the replicas, and the segments of each protection group.

import { badge, bytes, duration, heading, name, note, number, section, table, tiles } from '../view.js';

const TONES = {
  open: 'good', following: 'good', complete: 'good', recovering: 'busy', attaching: 'busy', repairing: 'busy',
  'filling holes': 'busy', 'read only': 'warn', full: 'warn', away: 'bad',
};

const state = word => badge(word, TONES[word]);

const nodeState = node => [
  node.alive ? badge('alive', 'good') : state('away'),
  node.drained && [' ', badge('drained')],
  node.full && [' ', badge('disk full', 'warn')]];

export default async function (query, read) {
  const { settled, epoch, writer, writerState, vcl, vdl, replicas, nodes, groups } = await read('volume', query);
  const segments = groups.flatMap(group => group.segments.map(it => ({ group: group.number, ...it })));
  const complete = segments.filter(it => it.state === 'complete').length;
  return {
    title: 'Aurora',
    body: [
      heading('Aurora', settled ? badge('settled', 'good') : badge('not settled', 'warn')),
      tiles(
        ['Writer', writer ? name(writer) : 'none', state(writerState), ` in epoch ${number(epoch)}`],
        ['VCL', number(vcl), 'on four segments up to here'],
        ['VDL', number(vdl), 'committed up to here'],
        ['Segments', number(segments.length), `${number(complete)} complete`]),
      section('Replicas', replicas.length === 0 ? note('No other node follows the writer.')
        : table(['Node', 'State', '#LSN', '#Records behind', '#Lag'], replicas.map(it => [
          name(it.node), state(it.state), number(it.lsn), number(it.lag), duration(it.lagMillis)]))),
      section('Nodes', table(['Node', 'Zone', 'State', '#Segments'],
        nodes.map(it => [name(it.name), name(it.zone), nodeState(it), number(it.segments)]))),
      section('Segments', table(['#Group', '#Segment', 'Node', 'State', '#Complete to', '#Merged to', '#Redo'],
        segments.map(it => [
          number(it.group), number(it.id), name(it.node), state(it.state), number(it.scl), number(it.merged),
          bytes(it.redoBytes)]))),
    ],
  };
}
