/**
 * Draws the mix of faults for one trial of Check, which `adversary.ts` then applies. Each trial leaves out most kinds
 * of fault and injects the rest often, because other faults hide a bug that needs one rare combination (Groce et
 * al., Swarm testing, ISSTA 2012).
 *
 * Durations are multiples of the program's own timeout. A milestone is a result that an agent reports, such as
 * becoming leader. Work is a new update or client request. A reaction is a fault or work that an event triggers.
 */
import type { Chance } from '../../engine/math/chance.ts';
import type { FaultKind } from '../check.ts';
import type { CheckPlan } from './plan.ts';

export interface Strategy {
  /** Determines the rule and the reaction of each message type, which `strategyDraws.ts` draws when first needed. */
  seed: number;
  /** The kinds of fault that this trial uses. */
  kinds: readonly FaultKind[];
  /** The mean latency of all links in the program's timeouts, or 0 for the scenario's own. */
  slowness: number;
  /** Whether each broadcast reaches only some agents in time, most often a bare majority. */
  limitsBroadcasts: boolean;
  /** The share of message types whose broadcasts all reach the same number of agents. */
  fixedReachShare: number;
  /** Whether the agents form two majorities that can communicate only through the agents that are in both. */
  hasBridge: boolean;
  /** What happens to messages that go to a single agent. */
  replyRule: MessageRule | null;
  /** The probability that a message of any type is lost, late or duplicated. */
  noise: number;
  /** Whether the noise picks single messages, or links for a whole phase. */
  noiseScope: Scope;
  /** The share of message types that have a rule of their own. */
  ruleShare: number;
  /** A type of message that arrives only when the faults end. */
  withheldType: number | null;
  /** The shares of message types and of milestones that cause a reaction. */
  sendReactionShare: number;
  milestoneReactionShare: number;
  /** The mean length of a phase, in timeouts. Within a phase, the same links are faulty. */
  phaseTimeouts: number;
  /** The mean time between crashes and between partitions that nothing triggers, in timeouts. Infinity: none. */
  crashTimeouts: number;
  partitionTimeouts: number;
  /** The share of crashes that end before the messages in flight arrive. */
  quickRestartShare: number;
  /** The number of updates or requests that arrive at random times. */
  timedWork: number;
  /** The limit on all updates or requests, including those that reactions add. */
  maxWork: number;
}

/**
 * When a delayed message or a duplicate arrives: after a few latencies ("soon"), after about one of the program's
 * timeouts, when the current phase ends, when its receiver next restarts, sends or reaches a milestone, or when all
 * faults end.
 */
export type Arrival = 'soon' | 'timeout' | 'phase' | 'restart' | 'send' | 'milestone' | 'end';

/** Whether a fault is drawn for each message, or once per phase for all messages on a link or to a receiver. */
type Scope = 'message' | 'link' | 'receiver';

export interface MessageFault {
  fault: 'drop' | 'delay' | 'duplicate';
  arrival: Arrival;
}

/** What happens to the messages of one type. */
export interface MessageRule extends MessageFault {
  probability: number;
  scope: Scope;
}

/** One of the options, at random. An option is listed several times to make it likelier. */
export const pick = <T>(chance: Chance, options: readonly T[]): T => options[chance.below(options.length)];

/** The choices for `maxWork`. Updates stay below the 16 that the environment keeps, since Check ignores older ones. */
const MAX_WORK = { updates: [2, 4, 8], requests: [8, 16, 32], log: [2, 3, 8, 16, 32] };

/** Each theme provokes one family of bugs, and keeps most other faults out of its way. */
const themes = {
  /** Successive quorums overlap in as few agents as possible. */
  quorums: (chance) => ({
    limitsBroadcasts: true,
    noise: pick(chance, [0, 0, 0, 0.3]),
    ruleShare: pick(chance, [0, 0, 0, 0.4]),
    sendReactionShare: pick(chance, [0, 0.6]),
    quickRestartShare: 1,
  }),
  /** Repeated answers make a minority look like a quorum. */
  duplicates: (chance) => ({
    limitsBroadcasts: true,
    replyRule: { fault: 'duplicate', arrival: 'soon', probability: 0.7, scope: 'message' },
    partitionTimeouts: pick(chance, [0.5, 2]),
  }),
  /** Answers arrive when their receiver has asked again. */
  staleReplies: (chance) => ({
    limitsBroadcasts: chance.flip(0.6),
    hasBridge: chance.flip(0.25),
    replyRule: {
      fault: pick(chance, ['delay', 'delay', 'duplicate']),
      arrival: 'send',
      probability: pick(chance, [0.3, 0.5]),
      scope: 'message',
    },
  }),
  /** Safety rests on the memory of the agents that two quorums share. */
  bridge: (chance) => ({
    hasBridge: true,
    noise: pick(chance, [0.15, 0.3, 0.45]),
    noiseScope: 'message',
    sendReactionShare: 1,
    quickRestartShare: 1,
  }),
  /** Rounds overlap, and their messages arrive in any order. */
  asynchrony: (chance) => ({
    slowness: pick(chance, [0, 0.25, 0.5, 1]),
    noise: pick(chance, [0.15, 0.3, 0.45]),
    ruleShare: pick(chance, [0, 0, 0.3]),
  }),
  /** Agents lose their memory in the middle of overlapping rounds. */
  restarts: (chance) => ({
    slowness: pick(chance, [0, 0, 0.5]),
    limitsBroadcasts: chance.flip(0.7),
    noise: pick(chance, [0, 0, 0.15]),
    sendReactionShare: pick(chance, [0.5, 1]),
    crashTimeouts: pick(chance, [0.15, 0.5, Infinity]),
    quickRestartShare: 1,
  }),
  /** Whoever makes progress is cut off before the others hear of it. */
  takeovers: (chance) => ({
    noise: pick(chance, [0, 0, 0.15]),
    ruleShare: pick(chance, [0, 0, 0, 0.3]),
    milestoneReactionShare: 1,
    partitionTimeouts: pick(chance, [4, 8]),
  }),
  anything: (chance) => ({
    slowness: pick(chance, [0, 0, 0.25]),
    ruleShare: pick(chance, [0, 0.3, 0.6, 1]),
    sendReactionShare: pick(chance, [0, 0.3, 0.6]),
    milestoneReactionShare: pick(chance, [0, 0.6, 1]),
    crashTimeouts: pick(chance, [0.3, 1, 3, Infinity, Infinity, Infinity]),
    partitionTimeouts: pick(chance, [1, 2, 4, Infinity, Infinity]),
  }),
} satisfies Record<string, (chance: Chance) => Partial<Strategy>>;

type Theme = keyof typeof themes;

/** A theme always uses these kinds of fault if the user allows them, and each other kind only sometimes. */
const NEEDED_KINDS: Record<Theme, readonly FaultKind[]> = {
  quorums: ['delay'],
  duplicates: ['duplication', 'delay'],
  staleReplies: ['delay'],
  bridge: ['crash', 'delay'],
  asynchrony: ['delay'],
  restarts: ['crash', 'delay'],
  takeovers: ['partition'],
  anything: [],
};

/** Takeovers suit a log or an election, whose leader changes many times, but not consensus, which decides only once. */
function weighTakeovers({ hasLog, goals }: CheckPlan): number {
  if (hasLog) return 12;
  const mainGoal = goals.at(-1);
  return mainGoal === 'consensus' ? 0 : 2;
}

function drawTheme(plan: CheckPlan, chance: Chance): Theme {
  const weights: Record<Theme, number> = {
    quorums: 8,
    duplicates: 1,
    staleReplies: 3,
    bridge: 4,
    asynchrony: 2,
    restarts: 2,
    takeovers: weighTakeovers(plan),
    anything: 2,
  };
  return Object.keys(weights)[chance.categorical(Object.values(weights))] as Theme;
}

/** Whether a rule needs only the kinds of fault that the user allows. */
function isAllowed({ fault, arrival }: MessageRule, allowed: readonly FaultKind[]): boolean {
  if (fault === 'duplicate' && !allowed.includes('duplication')) return false;
  return arrival === 'soon' || allowed.includes('delay');
}

/** Draws a theme, and lets it override a strategy that has almost no faults. */
export function drawStrategy(plan: CheckPlan, chance: Chance): Strategy {
  const { faults, addsWork, workload, pilot } = plan;
  const theme = drawTheme(plan, chance);
  const extraKindProbability = theme === 'anything' ? 0.6 : 0.35;
  const kinds = faults.filter(
    (kind) => chance.flip(extraKindProbability) || faults.length === 1 || NEEDED_KINDS[theme].includes(kind),
  );
  const maxWork = addsWork && workload ? pick(chance, MAX_WORK[plan.hasLog ? 'log' : workload]) : 0;
  const strategy: Strategy = {
    seed: chance.uint32(),
    kinds,
    slowness: 0,
    limitsBroadcasts: false,
    fixedReachShare: pick(chance, workload === 'requests' ? [0, 1] : [0, 0, 0, 0.5]),
    hasBridge: false,
    replyRule: null,
    noise: 0,
    noiseScope: pick(chance, ['message', 'message', 'link']),
    ruleShare: 0,
    // While a decision is not announced, the agents go on proposing, and may contradict it.
    withheldType: chance.flip(0.85) && kinds.includes('delay') ? (pilot?.decisionType ?? null) : null,
    sendReactionShare: 0,
    milestoneReactionShare: 0,
    phaseTimeouts: pick(chance, [0.5, 1, 2, 4]),
    crashTimeouts: Infinity,
    partitionTimeouts: Infinity,
    quickRestartShare: pick(chance, [0.3, 0.9, 1]),
    timedWork: Math.ceil(maxWork * pick(chance, [0.15, 0.3, 0.6])),
    maxWork,
    ...themes[theme](chance),
  };
  if (strategy.replyRule && !isAllowed(strategy.replyRule, faults)) strategy.replyRule = null;
  return strategy;
}
