// The tab Chains: the nodes that hold chains, and each chain from its head to its tail.

import { badge, bytes, heading, name, number, section, separated, table, tiles } from '../view.js';

const TONES = { joining: 'busy', 'without lease': 'bad', removed: 'bad' };

const member = ({ node, state }) => [name(node), TONES[state] && [' ', badge(state, TONES[state])]];

const state = node => [
  node.alive ? badge('alive', 'good') : badge('away', 'bad'),
  node.drained && [' ', badge('drained')],
  node.full && [' ', badge('disk full', 'warn')]];

export default async function (query, read) {
  const { settled, nodes, chains } = await read('all', query);
  const sum = key => chains.reduce((total, chain) => total + chain[key], 0);
  return {
    title: 'Chains',
    body: [
      heading('Chains', settled ? badge('settled', 'good') : badge('not settled', 'warn')),
      tiles(['Chains', number(chains.length)], ['Items', number(sum('items'))], ['Size', bytes(sum('bytes'))]),
      section('Nodes', table(['Node', 'State', '#Chains'],
        nodes.map(node => [name(node.name), state(node), number(node.chains)]))),
      section('Members', table(['#Chain', 'Head to tail', '#Epoch', '#Lag', '#Items', '#Size'],
        chains.map(chain => [
          number(chain.number), separated(chain.members.map(member), ' \u2192 '), number(chain.epoch),
          number(Math.max(0, ...chain.members.map(it => it.lag))), number(chain.items), bytes(chain.bytes)]))),
    ],
  };
}
