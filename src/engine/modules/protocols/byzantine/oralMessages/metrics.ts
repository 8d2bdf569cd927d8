import { perAgent } from '../../../../contract/channel.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { percent } from '../../../../math/ratio.ts';
import { COMMANDER_PATH, countMessages } from './paths.ts';
import { ATTACK, ORDER_NAMES, type params, recursionDepth, type State, type Values } from './state.ts';

type OralProtocol = Protocol<typeof params, State>;

/** The number of loyal running lieutenants, and how many of them have decided to attack. */
const countLoyal = ({ decided }: State, host: Host): { loyal: number; attack: number } => {
  let loyal = 0;
  let attack = 0;
  for (let agent = 1; agent < host.n; agent++) {
    if (!host.alive[agent] || host.byzantine[agent] !== HONEST) continue;
    loyal += 1;
    if (decided[agent] === 1) attack += 1;
  }
  return { loyal, attack };
};

/** Before they decide, lieutenants are counted by the order that the commander gave them. */
function measureAgreement(state: State, host: Host): number {
  const counts = [0, 0];
  for (let agent = 1; agent < host.n; agent++) {
    if (!host.alive[agent] || host.byzantine[agent] !== HONEST) continue;
    const order = state.done ? state.decided[agent] : state.received[agent].get(COMMANDER_PATH.code);
    if (order !== undefined && order >= 0) counts[order] += 1;
  }
  return percent(Math.max(...counts), countLoyal(state, host).loyal);
}

function countContradictions({ received }: State, { n }: Host): number {
  let count = 0;
  for (const orders of received) {
    const direct = orders.get(COMMANDER_PATH.code);
    if (direct === undefined) continue;
    // The code of a path with one relay is that lieutenant's number.
    for (let relay = 1; relay < n; relay++) if (orders.get(relay) === 1 - direct) count += 1;
  }
  return count;
}

export const channels: OralProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['lieutenant', 'commander', 'traitor', 'traitorous commander'],
    colours: ['grey', 'ink', 'wrong', 'wrong'],
    read: (_state, host) =>
      perAgent(host, (agent) => (host.byzantine[agent] !== HONEST ? 2 : 0) + (agent === 0 ? 1 : 0)),
  },
  {
    id: 'decision',
    label: 'Decision',
    categories: ['undecided', 'retreat', 'attack', 'commander'],
    colours: ['grey', 'ochre', 'blue', 'ink'],
    read: ({ decided }, host) => perAgent(host, (agent) => (agent === 0 ? 3 : decided[agent] + 1)),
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
  return attack === 0 || attack === loyal
    ? {
        state: 'agreed',
        text: `All ${loyal} loyal lieutenants decide to ${ORDER_NAMES[attack === 0 ? 0 : 1]}, after ${state.sent} messages.`,
      }
    : {
        state: 'diverged',
        text: `${attack} of ${loyal} loyal lieutenants decide to attack and the rest to retreat.`,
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
