import { perAgent } from '../../../../contract/channel.ts';
import type { Glyph } from '../../../../contract/explanation.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Params, ValuesOf } from '../../../../contract/params.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { ratio } from '../../../../math/ratio.ts';
import { countDecided, type Decisions } from './binaryAgreement.ts';

/** Agreement is reported as stalled after this many retransmission timeouts without progress. */
const STALLED_TIMEOUTS = 20;

/** Above this many messages per step, the user is warned that the simulation will be slow. */
const SLOW_MESSAGES_PER_STEP = 100_000;

/** What the shared channels and metrics need to know about a protocol. */
interface ProtocolAdapter<S, V> {
  /** The most faulty agents that the protocol can tolerate. */
  maxFaulty(n: number, values: V): number;
  /** The fault threshold t that is in use. */
  faultThreshold(n: number, values: V): number;
  /** Completes the phrase "fewer than 1 in …". */
  boundDenominator(values: V): string;
  toleratesByzantine(values: V): boolean;
  /** An approximate count. */
  messagesPerStep(n: number): number;
  getDecisions(state: S): Decisions;
  countSent(state: S): number;
  getAgent(state: S, agent: number): { round: number; value: number; finished: boolean };
  /** The name of an agent's current step, and the votes that it has counted in it. */
  getStep(state: S, agent: number): { name: string; votes: number };
}

interface CommonValues {
  tolerated: number;
  coin: string;
  repeatDelays: number;
}

type Reporting<S, V> = Pick<Protocol<Params, S>, 'channels' | 'metrics'> & {
  glyphs: Glyph<S, V>[];
  verdict(state: S, host: Host, values: V): { state: 'agreed' | 'stalled'; text: string } | null;
  warnings(host: Pick<Host, 'n' | 'graph'>, values: V): string[];
  paceSeconds(values: V, delaySeconds: number): number;
};

const honestAgents = ({ n, byzantine }: Host): number[] =>
  Array.from({ length: n }, (_, agent) => agent).filter((agent) => byzantine[agent] === HONEST);

function shareOfOnes(host: Host, readValue: (agent: number) => number): number {
  const agents = honestAgents(host);
  return ratio(agents.filter((agent) => readValue(agent) === 1).length, agents.length);
}

/** The channels, glyphs, metrics, verdict and warnings of a binary agreement protocol. */
export function binaryAgreementReporting<S, V extends CommonValues & ValuesOf<Params>>(
  adapter: ProtocolAdapter<S, V>,
): Reporting<S, V> {
  return {
    channels: [
      {
        id: 'state',
        label: 'Value',
        categories: ['prefers 0', 'prefers 1', 'decided 0', 'decided 1', 'Byzantine'],
        colours: ['paleOchre', 'paleBlue', 'ochre', 'blue', 'wrong'],
        read(state, { n, byzantine }) {
          const { decided } = adapter.getDecisions(state);
          return Array.from({ length: n }, (_, agent) => {
            if (byzantine[agent] !== HONEST) return 4;
            if (decided[agent] >= 0) return 2 + decided[agent];
            return adapter.getAgent(state, agent).value === 1 ? 1 : 0;
          });
        },
      },
      {
        id: 'round',
        label: 'Round',
        read: (state, host) => perAgent(host, (agent) => adapter.getAgent(state, agent).round),
      },
    ],

    glyphs: [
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
          return Math.min(1, adapter.getStep(state, agent).votes / (n - adapter.faultThreshold(n, values)));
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
    ],

    metrics: [
      {
        id: 'decided',
        label: 'Agents decided',
        unit: '',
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
        read(state, host) {
          const { decided, decidedInRound } = adapter.getDecisions(state);
          const done = honestAgents(host).filter((agent) => decided[agent] >= 0);
          const rounds = done.reduce((sum, agent) => sum + decidedInRound[agent], 0);
          return ratio(rounds, done.length);
        },
      },
      {
        id: 'ones',
        label: 'Fraction preferring 1',
        unit: '',
        help: 'Fraction of honest agents that prefer or have decided 1.',
        read(state, host) {
          const { decided } = adapter.getDecisions(state);
          return shareOfOnes(host, (agent) =>
            decided[agent] >= 0 ? decided[agent] : adapter.getAgent(state, agent).value,
          );
        },
      },
      {
        id: 'agreement',
        label: 'Honest agents that agree',
        short: 'Agreement',
        unit: '%',
        help: 'Percentage of honest agents that ended their latest round with the more common value.',
        better: 'more',
        read(state, host) {
          const { inputs, roundEnds } = adapter.getDecisions(state);
          const ones = shareOfOnes(host, (agent) => roundEnds[agent].at(-1)?.value ?? inputs[agent]);
          return 100 * Math.max(ones, 1 - ones);
        },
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
        help: 'Total messages sent by the protocol, about n² per step of each round.',
        read: (state) => adapter.countSent(state),
      },
    ],

    verdict(state, host, values) {
      const decisions = adapter.getDecisions(state);
      const { honest, decidedCount } = countDecided(decisions, host);
      if (honest > 0 && decidedCount === honest) {
        const value = decisions.decided.find(
          (decision, agent) => decision >= 0 && host.byzantine[agent] === HONEST && host.alive[agent] === 1,
        );
        return {
          state: 'agreed',
          text: `All ${honest} honest running agents have decided ${value}, the first in round ${firstDecisionRound(decisions)}.`,
        };
      }
      const silence = host.now - decisions.lastProgressAt;
      if (!(silence > STALLED_TIMEOUTS * values.repeatDelays * host.expectedLatencySeconds)) return null;
      const needed = host.n - adapter.faultThreshold(host.n, values);
      return {
        state: 'stalled',
        text:
          honest < needed
            ? `A quorum needs ${needed} agents, but only ${honest} honest agents are running.`
            : `No progress for ${silence.toFixed(1)} s: too few agents are reachable.`,
      };
    },

    warnings({ n }, values) {
      const found: string[] = [];
      const maxFaulty = adapter.maxFaulty(n, values);
      const faultKind = adapter.toleratesByzantine(values) ? 'Byzantine agents' : 'crashed agents';
      if (maxFaulty === 0)
        found.push(
          `${n} ${n === 1 ? 'agent tolerates' : 'agents tolerate'} no ${faultKind.slice(0, -1)}: fewer than 1 in ${adapter.boundDenominator(values)} may be faulty.`,
        );
      if (values.tolerated > maxFaulty)
        found.push(
          `The fault threshold is ${values.tolerated}, but the protocol tolerates only ${maxFaulty} ${faultKind}: agreement may be violated.`,
        );
      const messages = adapter.messagesPerStep(n);
      if (messages > SLOW_MESSAGES_PER_STEP)
        found.push(
          `Each step sends about ${messages} messages among ${n} agents, so the simulation will be slow.`,
        );
      if (values.coin === 'local' && n > 20)
        found.push(
          'With local coins and this many agents, a split vote may take very many rounds to resolve.',
        );
      return found;
    },

    paceSeconds: (_values, delaySeconds) => delaySeconds,
  };
}

function firstDecisionRound({ decidedInRound }: Decisions): number {
  let first = Infinity;
  for (const round of decidedInRound) if (round > 0) first = Math.min(first, round);
  return first;
}
