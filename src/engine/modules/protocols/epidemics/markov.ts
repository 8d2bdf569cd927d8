import type { Entry } from '../../../contract/entry.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import { number, type ValuesOf } from '../../../contract/params.ts';
import { defineProtocol, type Protocol } from '../../../contract/protocol.ts';
import { percent } from '../../../math/ratio.ts';
import { randomNeighbour } from '../shared/gossipTiming.ts';
import { describeUpdate, inspectUpdates } from '../shared/inspectUpdates.ts';
import { clearSlot } from '../shared/seenSet.ts';
import { epidemicActions } from './actions.ts';
import {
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
  type SUSCEPTIBLE,
  susceptibleContactShare,
  susceptiblePercent,
  transmit,
} from './compartments.ts';
import {
  reinfectionChannel,
  SIR_RULES,
  SIS_RULES,
  timesInfectedGlyph,
  transmissionGlyph,
} from './explanation.ts';
import { sirScaling, sisScaling } from './scaling.ts';
import { outbreakScenes } from './scenes.ts';

const CONTACT_TIMER = 0;
const RECOVERY_TIMER = 1;

const params = {
  contactRate: number({
    label: 'Contact rate β',
    help: 'Contacts per second between an infected agent and random neighbours. Every contact transmits.',
    words: 'infection rate, transmission rate',
    default: 0.6,
    min: 0,
    // Large enough to get a logarithmic slider. With a lower maximum, a range from 0 gets a linear one.
    max: 200,
    step: 0.01,
    unit: '1/s',
    live: true,
  }),
  recoverySeconds: number({
    label: 'Infectious period 1/γ',
    help: 'Mean of the exponentially distributed time to recovery. R₀ = β/γ.',
    words: 'recovery rate, R0, reproduction number',
    default: 5,
    min: 0.01,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};
type Values = ValuesOf<typeof params>;

const metrics: Metric<EpidemicState, Values>[] = [
  {
    id: 'infective',
    label: 'Infected',
    unit: '%',
    help: 'Percentage of agents that are currently infectious (I).',
    primary: true,
    peakMetric: 'protocol.peak',
    read: infectivePercent,
  },
  {
    id: 'susceptible',
    label: 'Susceptible',
    unit: '%',
    help: 'Percentage of agents that can be infected (S).',
    read: susceptiblePercent,
  },
  {
    id: 'removed',
    label: 'Recovered',
    unit: '%',
    help: 'Percentage of agents that have recovered and are immune (R).',
    read: removedPercent,
  },
  {
    id: 'peak',
    label: 'Peak prevalence',
    unit: '%',
    help: 'Highest percentage infected at the same time.',
    read: ({ peak }, { n }) => (100 * peak) / n,
  },
  {
    id: 'infections',
    label: 'Infections',
    unit: '',
    help: 'Total infections, including reinfections.',
    read: ({ infections }) => infections,
  },
  {
    id: 'reproduction',
    label: 'New cases per case (R)',
    unit: '',
    help: 'The effective reproduction number: R₀ times the share of contacts that are susceptible. Below 1, the outbreak shrinks.',
    better: 'less',
    read: (state, host, { contactRate, recoverySeconds }) =>
      contactRate * recoverySeconds * susceptibleContactShare(state, host),
  },
];

const reinfectionsMetric: Metric<EpidemicState> = {
  id: 'reinfections',
  label: 'Reinfections',
  unit: '%',
  help: 'Percentage of infections that struck an agent that had recovered before.',
  count: ({ infections }) => infections,
  read: ({ infections, reinfections }) => percent(reinfections, infections),
};

/** In SIS, no agent is ever removed. */
const sisCompartmentChannel = {
  ...compartmentChannel,
  categories: compartmentChannel.categories.slice(0, REMOVED),
  colours: compartmentChannel.colours.slice(0, REMOVED),
};

interface Variant extends Omit<Entry, 'params'> {
  /**
   * The compartment that an agent enters when it recovers. This is the only difference between SIR and SIS.
   */
  nextCompartment: typeof SUSCEPTIBLE | typeof REMOVED;
}

/**
 * A stochastic epidemic in continuous time. An infective agent contacts random neighbours as a Poisson
 * process with rate β, infects those that are susceptible, and recovers after an exponential time with mean
 * 1/γ. Unlike in the textbook model, each contact is a message, so it has a latency and can be lost. The infection is
 * an update that the workload shares: `carriedSlot` identifies the one that an agent is spreading.
 */
export function createMarkovEpidemic(variant: Variant): Protocol<typeof params, EpidemicState> {
  const { nextCompartment, ...entry } = variant;
  const givesImmunity = nextCompartment === REMOVED;
  const rules = givesImmunity ? SIR_RULES : SIS_RULES;
  const endInfection = (state: EpidemicState, host: Host, agent: number) => {
    recover(state, agent, nextCompartment);
    host.cancel(agent, CONTACT_TIMER);
    host.cancel(agent, RECOVERY_TIMER);
  };
  return defineProtocol<typeof params, EpidemicState>({
    ...entry,
    params,
    messages: [{ id: 'infection', label: 'Contact', glyph: 'alarm', colour: 'ochre', showsValue: true }],
    rules,
    glyphs: givesImmunity ? [transmissionGlyph] : [transmissionGlyph, timesInfectedGlyph],
    scaling: givesImmunity ? sirScaling : sisScaling,
    inspect: ({ seen }, host, values, agent) => inspectUpdates(seen, host, values, agent),
    describeMessage: describeUpdate,
    timers: ['contact', 'recover'],
    actions: epidemicActions,
    channels: givesImmunity ? [compartmentChannel] : [sisCompartmentChannel, reinfectionChannel],
    metrics: givesImmunity ? metrics : [...metrics, reinfectionsMetric],
    scenes: (state, host, values) => outbreakScenes(state, host, values.contactRate * values.recoverySeconds),
    paceSeconds: (values) => values.recoverySeconds / 4,
    warnings: (_host, values) =>
      values.contactRate * values.recoverySeconds <= 1
        ? ['R₀ is at most 1, so the epidemic will die out quickly.']
        : [],

    init: createEpidemicState,

    share(state, host, values, agent, slot) {
      if (infect(state, host, agent, slot, NO_AGENT)) startInfectiousPeriod(host, values, agent);
    },

    receive(state, host, values, to, from, _kind, slot) {
      const isInfected = receiveInfection(state, host, to, from, slot);
      host.log?.followed(to, isInfected ? rules.infect : rules.ignore);
      if (isInfected) startInfectiousPeriod(host, values, to);
    },

    onTimer(state, host, values, agent, timer) {
      host.log?.followed(agent, timer === RECOVERY_TIMER ? rules.recover : rules.contact);
      if (timer === RECOVERY_TIMER) {
        endInfection(state, host, agent);
        return;
      }
      const peer = randomNeighbour(host, agent);
      if (peer >= 0) transmit(host, agent, peer, state.carriedSlot[agent]);
      scheduleContact(host, values, agent);
    },

    // Both waits are memoryless, so drawing them again is exact.
    changed(state, host, values) {
      for (let agent = 0; agent < host.n; agent++)
        if (state.compartment[agent] === INFECTIVE) startInfectiousPeriod(host, values, agent);
    },

    // A crashed case infects nobody, so its infectious period is over.
    crash: (state, _host, _values, agent) => recover(state, agent, nextCompartment),

    restart(state, host, _values, agent, wiped) {
      if (wiped) loseImmunity(state, host, agent);
    },

    retired(state, host, _values, slot) {
      for (let agent = 0; agent < host.n; agent++)
        if (state.carriedSlot[agent] === slot) endInfection(state, host, agent);
      clearSlot(state.seen, slot);
    },

    verdict: epidemicVerdict,
  });
}

function startInfectiousPeriod(host: Host, values: Values, agent: number): void {
  scheduleContact(host, values, agent);
  host.after(agent, RECOVERY_TIMER, host.chance.at(agent).exponential(values.recoverySeconds));
}

function scheduleContact(host: Host, { contactRate }: Values, agent: number): void {
  if (contactRate > 0) host.after(agent, CONTACT_TIMER, host.chance.at(agent).exponential(1 / contactRate));
  else host.cancel(agent, CONTACT_TIMER);
}
