// The tab Guests: each guest with its primary, its backup and the log between them.

import { badge, bytes, code, count, duration, empty, h, heading, name, note, notice, number, section, table, tiles }
  from '../view.js';

const TONES = {
  protected: 'good', alone: 'warn', starting: 'busy', copying: 'busy', stopping: 'busy', unavailable: 'bad',
  failed: 'bad',
};

const node = it => it ? name(it) : '\u2013';

const alarm = guest => guest.divergences > 0 && notice('bad', name(guest.name),
  `: ${count(guest.divergences, 'backup')} differed from the primary, and had to be replaced.`);

const gateways = guest => guest.gateways.map(it => [
  name(guest.name), name(it.node), it.port > 0 ? code(`${it.host}:${it.port}`) : badge('closed', 'bad'), it.problem]);

export default async function (query, read) {
  const { guests } = await read('all', query);
  const sum = key => guests.reduce((total, guest) => total + guest[key], 0);
  const ports = guests.flatMap(gateways);
  return {
    title: 'Guests',
    body: guests.length === 0
      ? empty('No guests', note('Start one with ', code('troupe vm run server.wasm --port 8080')))
      : [
        heading('Guests'),
        guests.map(alarm),
        tiles(
          ['Guests', number(guests.length), `${number(guests.filter(it => it.state === 'protected').length)} protected`],
          ['Connections', number(sum('connections'))],
          ['Memory', bytes(sum('memoryBytes'))],
          ['Log', [bytes(sum('logBytesPerSecond')), '/s']]),
        section('Copies', table(['Guest', 'State', 'Primary', 'Backup', '#Lag', '#Log', '#Memory', '#Takeovers'],
          guests.map(it => [
            name(it.name), [badge(it.state, TONES[it.state]), it.detail !== '' && h('div', {}, name(it.detail))],
            node(it.primary), node(it.backup), duration(it.lagMillis), [bytes(it.logBytesPerSecond), '/s'],
            bytes(it.memoryBytes), number(it.takeovers)]))),
        ports.length > 0 && section('Gateways', table(['Guest', 'Node', 'Address', 'Remark'], ports)),
      ],
  };
}
