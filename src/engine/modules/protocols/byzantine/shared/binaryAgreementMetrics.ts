// What the page shows of the two binary agreement protocols, Ben-Or's and Bracha's. Each passes an adapter that
// reads its own state to `binaryAgreementReporting`, and spreads the result into its declaration.

import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Glyph } from '../../../../contract/explanation.ts';
import { formatQuantity } from '../../../../contract/format.ts';
import type { Verdict } from '../../../../contract/frame.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import type { ValuesOf } from '../../../../contract/params.ts';
import { ratio } from '../../../../math/ratio.ts';
import { type binaryAgreementParams, countDecided, type Decisions, hasDecided } from './binaryAgreement.ts';

/** Agreement is reported as stalled after this many retransmission timeouts without progress. */
const STALLED_TIMEOUTS = 20;
/** Above this many messages per step, the user is warned that the simulation will be slow. */
const SLOW_MESSAGES_PER_STEP = 100_000;
/** Above this many agents, the user is warned that local coins may need very many rounds. */
const MAX_LOCAL_COIN_AGENTS = 20;

/** Indices into the categories of the `state` channel. */
const PREFERS_0 = 0;
const PREFERS_1 = 1;
const DECIDED_0 = 2;
const DECIDED_1 = 3;
const BYZANTINE = 4;

/** Reads a protocol whose state has type `S` and whose parameter values have type `V`. */
interface ProtocolAdapter<S, V> {
  /** The most faulty agents that the protocol can tolerate. */
  maxFaulty(n: number, values: V): number;
  /** The number t of faulty agents that this run allows for. A step ends after n − t votes. */
  faultThreshold(n: number, values: V): number;
  /** The word that completes "fewer than 1 in … may be faulty", such as "five". */
  boundDenominator(values: V): string;
  /** False if the protocol tolerates only crashes. */
  toleratesByzantine(values: V): boolean;
  /** An approximate count. */
  messagesPerStep(n: number): number;
  getDecisions(state: S): Decisions;
  countSent(state: S): number;
  /** An agent's current round and preferred value, and whether it has stopped taking part. */
  getAgent(state: S, agent: number): { round: number; value: number; finished: boolean };
  /** The name of an agent's current step, and the votes that it has counted in it. */
  getStep(state: S, agent: number): { name: string; votes: number };
}

/** The values of the parameters that both protocols have. */
type AgreementValues = ValuesOf<typeof binaryAgreementParams>;

export function binaryAgreementReporting<S, V extends AgreementValues>(adapter: ProtocolAdapter<S, V>) {
  return {
    channels: createChannels(adapter),
    glyphs: createGlyphs(adapter),
    metrics: createMetrics(adapter),
    verdict: (state: S, host: Host, values: V) =>
      reportAgreement(adapter.getDecisions(state), host) ?? reportStall(adapter, state, host, values),
    warnings: ({ n }: Pick<Host, 'n'>, values: V) => listWarnings(adapter, n, values),
    paceSeconds: (_values: V, delaySeconds: number) => delaySeconds,
  };
}

function createChannels<S, V>(adapter: ProtocolAdapter<S, V>): Channel<S>[] {
  return [
    {
      id: 'state',
      label: 'Value',
      categories: ['prefers 0', 'prefers 1', 'decided 0', 'decided 1', 'Byzantine'],
      colours: ['paleOchre', 'paleBlue', 'ochre', 'blue', 'wrong'],
      meanings: { byzantine: 4 },
      read(state, { n, byzantine }) {
        const decisions = adapter.getDecisions(state);
        return Array.from({ length: n }, (_, agent) => {
          if (byzantine[agent] !== HONEST) return BYZANTINE;
          if (hasDecided(decisions, agent)) return decisions.decided[agent] === 1 ? DECIDED_1 : DECIDED_0;
          return adapter.getAgent(state, agent).value === 1 ? PREFERS_1 : PREFERS_0;
        });
      },
    },
    {
      id: 'round',
      label: 'Round',
      read: (state, host) => perAgent(host, (agent) => adapter.getAgent(state, agent).round),
    },
  ];
}

function createGlyphs<S, V>(adapter: ProtocolAdapter<S, V>): Glyph<S, V>[] {
  return [
    {
      kind: 'number',
      label: 'Value',
      read: (state, _host, _values, agent) => adapter.getAgent(state, agent).value,
    },
    {
      kind: 'arc',
      label: 'Votes towards the end of its step',
      read(state, { n }, values, agent) {
        if (adapter.getAgent(state, agent).finished) return undefined;
        const quorum = n - adapter.faultThreshold(n, values);
        return Math.min(1, adapter.getStep(state, agent).votes / quorum);
      },
    },
    {
      kind: 'caption',
      label: 'Step',
      read(state, _host, _values, agent) {
        const { round, finished } = adapter.getAgent(state, agent);
        return finished ? undefined : `round ${round}, ${adapter.getStep(state, agent).name}`;
      },
    },
  ];
}

function createMetrics<S, V>(adapter: ProtocolAdapter<S, V>): Metric<S>[] {
  return [
    {
      id: 'decided',
      label: 'Agents decided',
      unit: '',
      better: 'more',
      help: 'Honest running agents that have decided.',
      primary: true,
      read: (state, host) => countDecided(adapter.getDecisions(state), host).decidedCount,
    },
    {
      id: 'round',
      label: 'Rounds to decide',
      unit: '',
      help: 'Mean round in which agents decided: a few with a common coin, up to about 2ⁿ⁻¹ with local coins in the worst case.',
      better: 'less',
      primary: true,
      read: (state, host) => measureMeanDecisionRound(adapter.getDecisions(state), host),
    },
    {
      id: 'ones',
      label: 'Fraction preferring 1',
      unit: '',
      intermittent: true,
      help: 'Fraction of honest running agents that prefer or have decided 1.',
      read(state, host) {
        const decisions = adapter.getDecisions(state);
        return shareOfOnes(host, (agent) =>
          hasDecided(decisions, agent) ? decisions.decided[agent] : adapter.getAgent(state, agent).value,
        );
      },
    },
    {
      id: 'agreement',
      label: 'Honest agents that agree',
      short: 'Agreement',
      unit: '%',
      intermittent: true,
      help: 'Percentage of honest running agents that ended their latest round with the more common value.',
      better: 'more',
      read: (state, host) => measureAgreementPercent(adapter.getDecisions(state), host),
    },
    {
      id: 'flips',
      label: 'Coin flips',
      unit: '',
      help: 'Total coin flips by all agents.',
      read: (state) => adapter.getDecisions(state).flips,
    },
    {
      id: 'messagesSent',
      label: 'Protocol messages',
      unit: '',
      better: 'less',
      help: 'Total messages sent by the protocol, about n² per step of each round.',
      read: (state) => adapter.countSent(state),
    },
  ];
}

const listHonestAgents = ({ n, byzantine }: Host): number[] =>
  Array.from({ length: n }, (_, agent) => agent).filter((agent) => byzantine[agent] === HONEST);

/** The fraction of honest running agents for which `readValue` gives 1. */
function shareOfOnes(host: Host, readValue: (agent: number) => number): number {
  const agents = listHonestAgents(host).filter((agent) => host.alive[agent]);
  return ratio(agents.filter((agent) => readValue(agent) === 1).length, agents.length);
}

function measureMeanDecisionRound(decisions: Decisions, host: Host): number {
  const deciders = listHonestAgents(host).filter((agent) => hasDecided(decisions, agent));
  const totalRounds = deciders.reduce((sum, agent) => sum + decisions.decidedInRound[agent], 0);
  return ratio(totalRounds, deciders.length);
}

/** An agent that has not finished a round counts with its input. */
function measureAgreementPercent({ inputs, roundEnds }: Decisions, host: Host): number {
  const ones = shareOfOnes(host, (agent) => roundEnds[agent].at(-1)?.value ?? inputs[agent]);
  return 100 * Math.max(ones, 1 - ones);
}

/** The verdict once all honest running agents have decided, and null until then. */
function reportAgreement(decisions: Decisions, host: Host): Omit<Verdict, 'time'> | null {
  const { honest, decidedCount } = countDecided(decisions, host);
  if (honest === 0 || decidedCount < honest) return null;
  // Any honest running agent's decision stands for all.
  const value = decisions.decided.find(
    (_, agent) => host.byzantine[agent] === HONEST && host.alive[agent] === 1,
  );
  const firstRound = Math.min(...decisions.decidedInRound.filter((_, agent) => hasDecided(decisions, agent)));
  return {
    state: 'agreed',
    text: `All ${honest} honest running agents have decided ${value}, the first in round ${firstRound}.`,
  };
}

/** The verdict if no agent has completed a step for a long time, and otherwise null. */
function reportStall<S, V extends AgreementValues>(
  adapter: ProtocolAdapter<S, V>,
  state: S,
  host: Host,
  values: V,
): Omit<Verdict, 'time'> | null {
  const decisions = adapter.getDecisions(state);
  const idleSeconds = host.now - decisions.lastProgressAt;
  // The retransmission timeout is `repeatDelays` message latencies.
  const isStalled = idleSeconds > STALLED_TIMEOUTS * values.repeatDelays * host.expectedLatencySeconds;
  if (!isStalled) return null;
  const { honest } = countDecided(decisions, host);
  const quorum = host.n - adapter.faultThreshold(host.n, values);
  const text =
    honest < quorum
      ? `A quorum needs ${quorum} agents, but only ${honest} honest agents are running.`
      : `No progress for ${formatQuantity(idleSeconds, 's')}: too few agents are reachable.`;
  return { state: 'stalled', text };
}

function listWarnings<S, V extends AgreementValues>(
  adapter: ProtocolAdapter<S, V>,
  n: number,
  values: V,
): string[] {
  const warnings: string[] = [];
  const maxFaulty = adapter.maxFaulty(n, values);
  const faulty = adapter.toleratesByzantine(values) ? 'Byzantine' : 'crashed';
  if (maxFaulty === 0) {
    const agentsTolerate = n === 1 ? '1 agent tolerates' : `${n} agents tolerate`;
    const bound = adapter.boundDenominator(values);
    warnings.push(`${agentsTolerate} no ${faulty} agent: fewer than 1 in ${bound} may be faulty.`);
  }
  if (values.tolerated > maxFaulty)
    warnings.push(
      `The fault threshold is ${values.tolerated}, but the protocol tolerates only ${maxFaulty} ${faulty} agents: agreement may be violated.`,
    );
  const messages = adapter.messagesPerStep(n);
  if (messages > SLOW_MESSAGES_PER_STEP)
    warnings.push(
      `Each step sends about ${messages} messages among ${n} agents, so the simulation will be slow.`,
    );
  if (values.coin === 'local' && n > MAX_LOCAL_COIN_AGENTS)
    warnings.push(
      'With local coins and this many agents, a split vote may take very many rounds to resolve.',
    );
  return warnings;
}
