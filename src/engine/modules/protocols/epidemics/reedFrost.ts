import { degree, neighbour } from '../../../contract/graph.ts';
import { NO_AGENT } from '../../../contract/host.ts';
import { percentage } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { periodSeconds } from '../shared/gossipTiming.ts';
import { describeUpdate, inspectUpdates } from '../shared/inspectUpdates.ts';
import { clearSlot } from '../shared/seenSet.ts';
import { epidemicActions } from './actions.ts';
import {
  ARRIVAL_LATENCIES,
  compartmentChannel,
  createEpidemicState,
  type EpidemicState,
  epidemicVerdict,
  infect,
  INFECTIVE,
  infectivePercent,
  loseImmunity,
  receiveInfection,
  recover,
  REMOVED,
  removedPercent,
  susceptiblePercent,
  transmit,
} from './compartments.ts';
import { reedFrostDemo } from './demos.ts';
import { attemptsGlyph, generationGlyph, REED_FROST_RULES, transmissionGlyph } from './explanation.ts';
import { reedFrostScaling } from './scaling.ts';

const params = {
  chance: percentage({
    label: 'Transmission probability',
    help: 'Probability that an infected agent infects each neighbour, in a single attempt.',
    default: 0.1,
    live: true,
  }),
  periodSeconds: {
    ...periodSeconds,
    label: 'Generation time',
    help: 'Time between two rounds of infection.',
  },
};

interface ReedFrostState extends EpidemicState {
  lastGenerationAt: number;
  /** The number of infective agents. It keeps its value while their contacts are in flight. */
  generationSize: number;
}

/**
 * The Reed–Frost chain binomial model, with one generation per round. Each infective agent infects each
 * neighbour independently with a fixed probability, and is then removed. On a graph that is not complete,
 * this is the independent cascade model.
 */
export const reedFrost = defineProtocol<typeof params, ReedFrostState>({
  id: 'reed-frost',
  label: 'Reed–Frost epidemic',
  summary: 'Each infected agent has one chance to infect each neighbour, then recovers.',
  words: 'Reed-Frost, independent cascade, chain binomial, virus, viral, contagion',
  source: 'Abbey 1952 (Reed & Frost 1928); Kempe, Kleinberg & Tardos, KDD 2003 (independent cascade).',
  profile: { purpose: 'epidemic', hasTimers: false },
  demo: reedFrostDemo,
  params,
  scaling: reedFrostScaling,
  messages: [{ id: 'infection', label: 'Contact', glyph: 'alarm', colour: 'ochre', showsValue: true }],
  rules: REED_FROST_RULES,
  glyphs: [generationGlyph, attemptsGlyph, transmissionGlyph],
  inspect: ({ seen }, host, values, agent) => inspectUpdates(seen, host, values, agent),
  describeMessage: describeUpdate,
  actions: epidemicActions,
  channels: [compartmentChannel],
  metrics: [
    {
      id: 'infective',
      label: 'Infected',
      unit: '%',
      help: 'Percentage of agents infected in the current generation.',
      primary: true,
      read: infectivePercent,
    },
    {
      id: 'susceptible',
      label: 'Susceptible',
      unit: '%',
      help: 'Percentage of agents never infected.',
      read: susceptiblePercent,
    },
    {
      id: 'removed',
      label: 'Recovered',
      unit: '%',
      help: 'Percentage of agents that are no longer infectious.',
      read: removedPercent,
    },
    {
      id: 'generation',
      label: 'New cases',
      unit: '',
      help: 'Agents in the latest generation of the infection.',
      read: ({ generationSize }) => generationSize,
    },
  ],
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds: (values) => values.periodSeconds,

  init: (host) => ({ ...createEpidemicState(host), lastGenerationAt: 0, generationSize: 0 }),

  share(state, host, _values, agent, slot) {
    if (infect(state, host, agent, slot, NO_AGENT)) state.generationSize = state.infective;
  },

  *round(state, host, values) {
    const { chance: transmissionProbability } = values;
    state.generationSize = state.infective;
    if (state.infective > 0) state.lastGenerationAt = host.now;
    for (let agent = 0; agent < host.n; agent++) {
      if (state.compartment[agent] !== INFECTIVE || !host.alive[agent]) continue;
      host.log?.followed(agent, REED_FROST_RULES.contact);
      const count = degree(host.graph, agent);
      for (let k = 0; k < count; k++)
        if (host.chance.at(agent).flip(transmissionProbability))
          transmit(host, agent, neighbour(host.graph, agent, k), state.carriedSlot[agent]);
      host.log?.followed(agent, REED_FROST_RULES.recover);
      recover(state, agent, REMOVED);
      yield;
    }
  },

  receive(state, host, _values, to, from, _kind, slot) {
    const isInfected = receiveInfection(state, host, to, from, slot);
    if (isInfected) state.generationSize = state.infective;
    host.log?.followed(to, isInfected ? REED_FROST_RULES.infect : REED_FROST_RULES.ignore);
  },

  crash: (state, _host, _values, agent) => recover(state, agent, REMOVED),

  restart(state, host, _values, agent, wiped) {
    if (wiped) loseImmunity(state, host, agent);
  },

  retired(state, host, _values, slot) {
    for (let agent = 0; agent < host.n; agent++)
      if (state.carriedSlot[agent] === slot) recover(state, agent, REMOVED);
    clearSlot(state.seen, slot);
  },

  verdict(state, host, values) {
    // Nobody is infective while the contacts of the last generation are in flight.
    const wait = Math.max(values.periodSeconds, ARRIVAL_LATENCIES * host.expectedLatencySeconds);
    return host.now < state.lastGenerationAt + wait ? null : epidemicVerdict(state, host);
  },
});
