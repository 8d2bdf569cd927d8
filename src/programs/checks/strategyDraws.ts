/**
 * The random choices that a strategy leaves open until the trial runs: what happens to a message, how far a broadcast
 * gets, and how the adversary reacts to an event. A choice that holds for a whole type of message or event has a
 * random stream of its own, so it does not depend on when it is first needed.
 */
import { Chance } from '../../engine/math/chance.ts';
import { type Arrival, type MessageFault, type MessageRule, pick, type Strategy } from './strategy.ts';

const MESSAGE_FAULTS = { loss: 'drop', delay: 'delay', duplication: 'duplicate' } as const;
/** An arrival that is listed twice is twice as likely. */
const ARRIVALS: readonly Arrival[] = [
  'soon',
  'timeout',
  'timeout',
  'phase',
  'restart',
  'send',
  'send',
  'milestone',
];

/** Of the copies of a broadcast that are not in time, this share is lost. */
const LOST_SHARE = 0.25;
/** The share of limited broadcasts that reach a majority. */
const MAJORITY_SHARE = 0.6;

/** Null if the strategy allows no fault of single messages. */
export function drawMessageFault({ kinds }: Strategy, chance: Chance): MessageFault | null {
  const faults = kinds.flatMap((kind) =>
    kind === 'crash' || kind === 'partition' ? [] : MESSAGE_FAULTS[kind],
  );
  if (faults.length === 0) return null;
  return { fault: pick(chance, faults), arrival: kinds.includes('delay') ? pick(chance, ARRIVALS) : 'soon' };
}

/** What happens to the copies of a broadcast that are not in time. A late one can still do harm, so few are lost. */
export function drawLateness({ kinds }: Strategy, chance: Chance): MessageFault | null {
  const canDelay = kinds.includes('delay');
  const isLost = kinds.includes('loss') && (!canDelay || chance.flip(LOST_SHARE));
  if (isLost) return { fault: 'drop', arrival: 'end' };
  const arrivals: Arrival[] = ['send', 'send', 'timeout', 'end'];
  if (kinds.includes('crash')) arrivals.push('restart');
  const arrival = pick(chance, arrivals);
  return canDelay ? { fault: 'delay', arrival } : null;
}

/** How many agents a broadcast reaches in time, its sender included: a bare majority, one fewer, or none. */
export function drawReach(strategy: Strategy, type: number, agents: number, chance: Chance): number {
  const majority = Math.floor(agents / 2) + 1;
  const chanceOfType = new Chance(strategy.seed, `reach ${type}`);
  const isFixed = chanceOfType.flip(strategy.fixedReachShare);
  if (isFixed) return chanceOfType.flip(MAJORITY_SHARE) ? majority : majority - 1;
  return chance.flip(MAJORITY_SHARE) ? majority : pick(chance, [0, majority - 1]);
}

/** The rule for one type of message, or null if it has none of its own. */
export function drawMessageRule(strategy: Strategy, type: number): MessageRule | null {
  if (type === strategy.withheldType)
    return { fault: 'delay', arrival: 'end', probability: 1, scope: 'message' };
  const chance = new Chance(strategy.seed, `rule ${type}`);
  const fault = drawMessageFault(strategy, chance);
  if (!fault || !chance.flip(strategy.ruleShare)) return null;
  return {
    ...fault,
    probability: pick(chance, [0.3, 0.5, 0.5, 0.7, 1]),
    scope: pick(chance, ['message', 'message', 'link', 'receiver']),
  };
}

/** The probability of each thing that the adversary may do when an agent sends a message or reaches a milestone. */
export interface Reaction {
  crash: number;
  /** Cuts the agent off from the majority. */
  partition: number;
  /** Gives a new update or request to the same agent, or to another. */
  workHere: number;
  workElsewhere: number;
}

/** An action is enabled for a share of the types of event, and then gets one of the `probabilities`. Otherwise it gets 0. */
const REACTION_ODDS = {
  message: { crashShare: 0.7, partitionShare: 0.1, probabilities: [0.15, 0.3, 0.6] },
  milestone: { crashShare: 0.3, partitionShare: 0.95, probabilities: [0.4, 0.6, 0.9] },
};

/** `event` is a type of message, or the name of a milestone. */
export function drawReaction(strategy: Strategy, event: number | string): Reaction {
  const { kinds, hasBridge } = strategy;
  const chance = new Chance(strategy.seed, `reaction ${event}`);
  const isMilestone = typeof event === 'string';
  const causesFaults = chance.flip(
    isMilestone ? strategy.milestoneReactionShare : strategy.sendReactionShare,
  );
  const canCrash = causesFaults && kinds.includes('crash');
  const canPartition = causesFaults && !hasBridge && kinds.includes('partition');
  const { probabilities, crashShare, partitionShare } = REACTION_ODDS[isMilestone ? 'milestone' : 'message'];

  function drawProbability(isPossible: boolean, share: number): number {
    const isEnabled = chance.flip(share);
    return isEnabled && isPossible ? pick(chance, probabilities) : 0;
  }
  return {
    crash: drawProbability(canCrash, crashShare),
    partition: drawProbability(canPartition, partitionShare),
    // A new leader most often gets work itself, and a reply is most often followed by a request elsewhere.
    workHere: drawProbability(isMilestone, event === 'lead' ? 0.9 : 0.4),
    workElsewhere: drawProbability(isMilestone, event === 'reply' ? 0.9 : 0.5),
  };
}
