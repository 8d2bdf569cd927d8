/**
 * What the nodes of the network view show during federated learning. An attacker poisons the model by sending
 * the parameter `attack` as the value of every weight.
 */
import type { Glyph } from '../../../../contract/explanation.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { agentModel, type ModelState } from './models.ts';
import { isAlwaysLying } from './unreliableAgents.ts';

/** With more classes, the slices are too thin to tell apart. */
const MAX_PIE_CLASSES = 24;

/** False if the environment has its own lie, because the pictures of poisoning assume equal weights. */
export const hasAttackers = (host: Host): boolean =>
  !host.training?.falseModel() &&
  (host.byzantine.some((_, agent) => isAlwaysLying(host, agent)) ||
    host.traits.honesty.some((honesty) => honesty < 1));

const isPoisoningServer = (host: Host, server: number, attack: number): boolean =>
  server !== NO_AGENT && attack !== 0 && hasAttackers(host);

function showsClasses(host: Host, server: number): boolean {
  const classes = host.training?.classNames().length ?? 0;
  return classes > 0 && classes <= MAX_PIE_CLASSES && (server === NO_AGENT || !hasAttackers(host));
}

/** An agent's mean weight as a share of the poisoned value, from 0 to 1. */
function poisonShare(state: ModelState, attack: number, agent: number): number {
  const mean = agentModel(state, agent).reduce((sum, weight) => sum + weight, 0) / state.dimension;
  return Math.min(1, Math.max(0, mean / attack));
}

/**
 * Under attack, nodes show the size of their weights, and the server how far the poison has pulled it.
 * Otherwise they show their data, or a model of one number. Peers without a server show their classes in either case.
 * `server` is the agent that holds the global model, if there is one.
 */
export const trainingGlyphs = (server = NO_AGENT): Glyph<ModelState, { attack: number }>[] => [
  {
    kind: 'pie',
    label: server === NO_AGENT ? 'Classes that an agent holds' : 'Client’s data or server’s predictions',
    parts: (_state, { training }) =>
      (training?.classNames() ?? []).map((name) => name.replace(/^\d+$/, 'Class $&')),
    applies: (_state, host) => showsClasses(host, server),
    read: (state, { training }, _values, agent) =>
      agent === server ? training?.countPredictions(agentModel(state, agent)) : training?.countClasses(agent),
  },
  {
    kind: 'number',
    label: 'Model parameter x',
    applies: ({ dimension }, host) => host.training !== null && dimension === 1 && !hasAttackers(host),
    read: (state, _host, _values, agent) => agentModel(state, agent)[0],
  },
  {
    kind: 'number',
    label: 'Mean size of the model weights sent',
    applies: (_state, host) => hasAttackers(host) && !showsClasses(host, server),
    read(state, host, { attack }, agent) {
      if (agent !== server && isAlwaysLying(host, agent)) return Math.abs(attack);
      const total = agentModel(state, agent).reduce((sum, weight) => sum + Math.abs(weight), 0);
      return total / state.dimension;
    },
  },
  {
    kind: 'fill',
    label: 'Poison in the global model',
    colour: 'wrong',
    applies: (_state, host, { attack }) => isPoisoningServer(host, server, attack),
    read: (state, _host, { attack }, agent) =>
      agent === server ? poisonShare(state, attack, agent) : undefined,
  },
  {
    kind: 'caption',
    label: 'Global model',
    applies: (_state, host, { attack }) => isPoisoningServer(host, server, attack),
    read(state, _host, { attack }, agent) {
      const share = agent === server ? poisonShare(state, attack, agent) : Number.NaN;
      return Number.isNaN(share) ? undefined : `pulled ${Math.round(100 * share)}% of the way to the poison`;
    },
  },
];
