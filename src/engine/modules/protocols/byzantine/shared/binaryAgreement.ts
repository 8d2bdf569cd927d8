// Parameters, coins and safety checks shared by the binary agreement protocols of Ben-Or and Bracha.

import type { Violation } from '../../../../contract/frame.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import { choice, integer, number } from '../../../../contract/params.ts';
import { timeoutParam } from './timeoutParam.ts';
import { mixDigest } from './requests.ts';
import { recordViolation } from './violation.ts';

export const binaryAgreementParams = {
  ones: number({
    label: 'Agents proposing 1',
    help: 'Percentage of agents, chosen at random, that propose 1. The rest propose 0.',
    default: 0.5,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
  }),
  coin: choice({
    label: 'Coin',
    isDesign: true,
    help: 'The source of randomness after an inconclusive round.',
    default: 'local',
    options: [
      {
        value: 'local',
        label: 'Local coin',
        help: 'Agents flip independently, which takes exponentially many rounds in the worst case.',
      },
      {
        value: 'common',
        label: 'Common coin',
        help: 'All agents see the same flip (Rabin 1983), so a few rounds suffice on average.',
      },
    ],
  }),
  tolerated: integer({
    label: 'Fault threshold f',
    zeroLabel: 'Automatic',
    help: 'Agents wait for n − f messages. 0 uses the largest f that the protocol tolerates.',
    default: 0,
    min: 0,
    max: 1000,
    countsAgents: 'allButOne',
  }),
  repeatDelays: timeoutParam({
    label: 'Retransmission timeout',
    help: 'Wait before requesting missing messages, in multiples of the mean latency.',
    default: 12,
  }),
};

/** The only timer of both protocols. */
const RESEND_TIMER = 0;

const resendSeconds = (host: Host, { repeatDelays }: { repeatDelays: number }): number =>
  repeatDelays * host.expectedLatencySeconds;

export const startResendTimer = (host: Host, values: { repeatDelays: number }, agent: number): void =>
  host.after(agent, RESEND_TIMER, resendSeconds(host, values));

/** Whether a whole timeout has passed since `lastProgressAt`, with a margin for rounding. */
export const isResendDue = (host: Host, values: { repeatDelays: number }, lastProgressAt: number): boolean =>
  host.now - lastProgressAt > resendSeconds(host, values) * 0.99;

export const COIN_RULE = { when: 'The round is inconclusive', action: 'Flip a coin for your next value.' };

/** The number of rounds that the picture shows, and that `roundEnds` keeps. */
export const SHOWN_ROUNDS = 4;

/** How an agent came by the value that it has after a round. */
export interface RoundEnd {
  round: number;
  how: 'decide' | 'adopt' | 'coin';
  value: number;
}

/** Each agent's input and decision. */
export interface Decisions {
  inputs: Uint8Array;
  /** 0 or 1, or -1 if the agent has not decided. */
  decided: Int8Array;
  /** 0 if the agent has not decided. */
  decidedInRound: Float64Array;
  /** Each agent's latest rounds, up to the one in which it decided. */
  roundEnds: RoundEnd[][];
  /** With the round number, determines the common coin. */
  coinSeed: number;
  /** When any agent last completed a step. */
  lastProgressAt: number;
  flips: number;
  /** The first violation, which the `check` hook reports after the event. */
  violation: Violation | null;
}

export const hasDecided = ({ decided }: Decisions, agent: number): boolean => decided[agent] >= 0;

/** Gives input 1 to a random fraction `ones` of the agents. */
export function createDecisions(host: Host, ones: number): Decisions {
  const inputs = new Uint8Array(host.n);
  for (const agent of host.moduleRandom.sample(host.n, Math.round(ones * host.n))) inputs[agent] = 1;
  return {
    inputs,
    decided: new Int8Array(host.n).fill(-1),
    decidedInRound: new Float64Array(host.n),
    roundEnds: Array.from({ length: host.n }, () => []),
    coinSeed: host.moduleRandom.uint32(),
    lastProgressAt: 0,
    flips: 0,
    violation: null,
  };
}

/** Flips the agent's local coin, or reads the round's common coin. */
export function flipCoin(
  decisions: Decisions,
  host: Host,
  coin: string,
  agent: number,
  round: number,
): number {
  host.log?.followed(agent, COIN_RULE);
  decisions.flips += 1;
  return coin === 'common' ? commonCoin(decisions, round) : host.chance.at(agent).below(2);
}

/** Keeps an agent's value after a round for the picture and the metrics. Rounds after its decision are left out. */
export function recordRoundEnd(
  { roundEnds, decided, decidedInRound }: Decisions,
  agent: number,
  { round, value }: { round: number; value: number },
  isAdopted: boolean,
): void {
  const ends = roundEnds[agent];
  if (decided[agent] < 0) ends.push({ round, how: isAdopted ? 'adopt' : 'coin', value });
  else if (decidedInRound[agent] === round) ends.push({ round, how: 'decide', value });
  if (ends.length > SHOWN_ROUNDS) ends.shift();
}

/** One bit of a hash of the seed and the round, which is the same for all agents. 17 is an arbitrary salt. */
export const commonCoin = ({ coinSeed }: Decisions, round: number): number =>
  mixDigest(mixDigest(coinSeed, round), 17) & 1;

/**
 * Records a decision and checks agreement (no two honest agents decide differently), validity (some honest
 * agent proposed the value) and integrity (no agent changes its decision).
 */
export function decide(decisions: Decisions, host: Host, agent: number, value: number, round: number): void {
  const { decided, decidedInRound, inputs } = decisions;
  if (decided[agent] >= 0) {
    if (decided[agent] !== value)
      recordViolation(
        decisions,
        'Integrity',
        `agent ${agent} decides ${value} after it had decided ${decided[agent]}.`,
      );
    return;
  }
  decided[agent] = value;
  decidedInRound[agent] = round;
  host.note('decided', `Agent ${agent} decides ${value} in round ${round}.`, agent, 'good');
  if (host.byzantine[agent] !== HONEST) return;
  let wasProposed = false;
  for (let other = 0; other < host.n; other++) {
    if (host.byzantine[other] !== HONEST) continue;
    if (inputs[other] === value) wasProposed = true;
    if (decided[other] >= 0 && decided[other] !== value)
      recordViolation(
        decisions,
        'Agreement',
        `agent ${agent} decides ${value}, agent ${other} has decided ${decided[other]}.`,
      );
  }
  if (!wasProposed)
    recordViolation(
      decisions,
      'Validity',
      `agent ${agent} decides ${value}, which no honest agent has proposed.`,
    );
}

/** The number of honest running agents, and how many of them have decided. */
export function countDecided({ decided }: Decisions, host: Host): { honest: number; decidedCount: number } {
  let honest = 0;
  let decidedCount = 0;
  for (let agent = 0; agent < host.n; agent++) {
    if (!host.alive[agent] || host.byzantine[agent] !== HONEST) continue;
    honest += 1;
    if (decided[agent] >= 0) decidedCount += 1;
  }
  return { honest, decidedCount };
}
