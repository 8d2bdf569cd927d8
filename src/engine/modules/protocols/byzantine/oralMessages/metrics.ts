// The channels, metrics, verdict and warnings of the oral messages algorithm. An honest agent is called
// loyal. `received[agent]` has the order that reached an agent over each path of relays, by the path's code, and
// `decided[agent]` is -1 until it decides.

import { perAgent } from '../../../../contract/channel.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { percent } from '../../../../math/ratio.ts';
import { COMMANDER_PATH, countMessages } from './paths.ts';
import {
  ATTACK,
  COMMANDER,
  ORDER_NAMES,
  type params,
  recursionDepth,
  RETREAT,
  type State,
  type Values,
} from './state.ts';

type OralProtocol = Protocol<typeof params, State>;

/** Indices into the categories of the `role` channel. */
const LIEUTENANT = 0;
const LOYAL_COMMANDER = 1;
const TRAITOR = 2;
const TRAITOROUS_COMMANDER = 3;

/** Indices into the categories of the `decision` channel. */
const UNDECIDED = 0;
const RETREATS = 1;
const ATTACKS = 2;
const COMMANDS = 3;

const isLoyalAndRunning = ({ alive, byzantine }: Host, agent: number): boolean =>
  alive[agent] === 1 && byzantine[agent] === HONEST;

/** The number of loyal running lieutenants, and how many of them have decided to attack. */
function countLoyal({ decided }: State, host: Host): { loyal: number; attack: number } {
  let loyal = 0;
  let attack = 0;
  for (let agent = COMMANDER + 1; agent < host.n; agent++) {
    if (!isLoyalAndRunning(host, agent)) continue;
    loyal += 1;
    if (decided[agent] === ATTACK) attack += 1;
  }
  return { loyal, attack };
}

/** Before they decide, lieutenants are counted by the order that the commander gave them. */
function measureAgreement(state: State, host: Host): number {
  let retreat = 0;
  let attack = 0;
  for (let agent = COMMANDER + 1; agent < host.n; agent++) {
    if (!isLoyalAndRunning(host, agent)) continue;
    const order = state.done ? state.decided[agent] : state.received[agent].get(COMMANDER_PATH.code);
    if (order === RETREAT) retreat += 1;
    else if (order === ATTACK) attack += 1;
  }
  return percent(Math.max(retreat, attack), countLoyal(state, host).loyal);
}

function countContradictions({ received }: State, { n }: Host): number {
  let count = 0;
  for (const orders of received) {
    const direct = orders.get(COMMANDER_PATH.code);
    if (direct === undefined) continue;
    const opposite = direct === ATTACK ? RETREAT : ATTACK;
    // The code of a path with one relay is that lieutenant's number.
    for (let relay = 1; relay < n; relay++) if (orders.get(relay) === opposite) count += 1;
  }
  return count;
}

export const channels: OralProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['lieutenant', 'commander', 'traitor', 'traitorous commander'],
    colours: ['grey', 'ink', 'wrong', 'wrong'],
    meanings: { main: 1 },
    read: (_state, host) =>
      perAgent(host, (agent) => {
        const isLoyal = host.byzantine[agent] === HONEST;
        if (agent === COMMANDER) return isLoyal ? LOYAL_COMMANDER : TRAITOROUS_COMMANDER;
        return isLoyal ? LIEUTENANT : TRAITOR;
      }),
  },
  {
    id: 'decision',
    label: 'Decision',
    categories: ['undecided', 'retreat', 'attack', 'commander'],
    colours: ['grey', 'ochre', 'blue', 'ink'],
    meanings: { main: 3 },
    read: ({ decided }, host) =>
      perAgent(host, (agent) => {
        if (agent === COMMANDER) return COMMANDS;
        if (decided[agent] < 0) return UNDECIDED;
        return decided[agent] === ATTACK ? ATTACKS : RETREATS;
      }),
  },
  { id: 'heard', label: 'Messages stored', read: ({ received }) => received.map(({ size }) => size) },
  {
    id: 'attacks',
    label: 'Attack orders received',
    read: ({ received }) =>
      received.map((orders) => [...orders.values()].filter((order) => order === ATTACK).length),
  },
];

export const metrics: OralProtocol['metrics'] = [
  {
    id: 'oral',
    label: 'Oral messages',
    unit: '',
    better: 'less',
    help: 'Messages sent; OM(m) among n generals sends (n−1) + (n−1)(n−2) + … with m + 1 terms.',
    primary: true,
    read: ({ sent }) => sent,
  },
  {
    id: 'attack',
    label: 'Loyal attackers',
    unit: '',
    help: 'Loyal lieutenants that decided to attack.',
    primary: true,
    read: (state, host) => countLoyal(state, host).attack,
  },
  {
    id: 'agreement',
    label: 'Loyal lieutenants with the same order',
    short: 'Same order',
    unit: '%',
    help: 'Percentage of loyal lieutenants with the more common order: the commander’s at first, and then their decision.',
    better: 'more',
    intermittent: true,
    read: measureAgreement,
  },
  {
    id: 'contradictions',
    label: 'Contradictions heard',
    unit: '',
    help: 'Orders, relayed once, that differ from what the commander told their receiver.',
    read: countContradictions,
  },
];

export const verdict: OralProtocol['verdict'] = (state, host) => {
  if (!state.done) return null;
  const { loyal, attack } = countLoyal(state, host);
  if (attack > 0 && attack < loyal)
    return {
      state: 'diverged',
      text: `${attack} of ${loyal} loyal lieutenants decide to attack and the rest to retreat.`,
    };
  const order = ORDER_NAMES[attack === 0 ? RETREAT : ATTACK];
  return {
    state: 'agreed',
    text: `All ${loyal} loyal lieutenants decide to ${order}, after ${state.sent} messages.`,
  };
};

export function warnings({ n }: Pick<Host, 'n'>, values: Values): string[] {
  const found: string[] = [];
  const m = recursionDepth(n, values);
  if (m < values.traitorsProvidedFor)
    found.push(
      `OM(${values.traitorsProvidedFor}) among ${n} generals would send ${countMessages(n, values.traitorsProvidedFor)} messages; running OM(${m}) instead.`,
    );
  if (m > 0 && n <= 3 * m)
    found.push(
      `${n} generals cannot tolerate ${m} ${m === 1 ? 'traitor' : 'traitors'}: more than ${3 * m} are needed, so loyal generals may disagree.`,
    );
  return found;
}
