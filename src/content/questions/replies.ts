/** The reply that opens the headline of a question whose title asks for a yes or a no. */
import type { Relation } from '../../analysis/statistics/relation.ts';
import type { DesignResult } from '../examples/finding.ts';
import { doublingFactor, worsens } from '../examples/lines.ts';

/** What a reply reads of a question's finding. Designs are given by id. */
export interface Asked {
  /** Undefined if the design has no results, or is not shown. */
  line(design: string): DesignResult | undefined;
  /**
   * Where the first of the asked pair stands, or else the best team against the stronger single agent, with "ahead"
   * for better. The default is the visitor's value of the axis.
   */
  relate(at?: number): Relation;
}

type Reply = (asked: Asked) => string | undefined;
type Words = Partial<Record<Relation, string>>;

const yesIfBetter: Words = { ahead: 'Yes.', behind: 'No.' };
const yesIfWorse: Words = { ahead: 'No.', behind: 'Yes.' };

const byContest =
  (words: Words, at?: number): Reply =>
  (asked) =>
    words[asked.relate(at)];

/** Exponential growth would raise its factor with every doubling. */
const MAX_FACTOR_RISE = 1.1;

function replyOnGrowth(asked: Asked): string | undefined {
  const line = asked.line('all');
  if (!line) return undefined;
  const [factor, earlier] = [line, { points: line.points.slice(0, -1) }].map(doublingFactor);
  if (!(factor <= MAX_FACTOR_RISE * earlier)) return undefined;
  return Math.round(Math.log2(factor)) === 2 ? 'No, only quadratically.' : 'No.';
}

function replyOnFailures(asked: Asked): string | undefined {
  const line = asked.line('all');
  return line && worsens(line) ? 'Yes.' : undefined;
}

/** By question id. Results that do not settle a question give no reply. */
export const replies: Readonly<Partial<Record<string, Reply>>> = {
  storm: byContest(yesIfBetter),
  gossip: byContest(yesIfBetter),
  talk: replyOnGrowth,
  hubs: byContest(yesIfBetter),
  'four-villages': byContest(yesIfWorse),
  'votes-to-one': byContest({ ahead: 'No.' }),
  learn: byContest(yesIfBetter),
  'larger-world': byContest(yesIfWorse),
  hunters: byContest(yesIfBetter),
  neighbours: byContest({ tied: 'Yes.' }),
  data: byContest({ ahead: 'No.', tied: 'No.' }),
  'no-server': byContest({ ahead: 'Yes.', tied: 'Yes.' }),
  stragglers: byContest({ behind: 'No.' }),
  'why-fall': byContest({ behind: 'Yes.' }),
  'ask-twice': byContest(yesIfBetter),
  'turn-away': byContest(yesIfBetter),
  'more-failures': replyOnFailures,
  'one-point': byContest({ behind: 'Yes, in a star.' }, 1),
  'mend-itself': byContest(yesIfBetter),
  analysts: byContest(yesIfBetter),
};

/** The two designs that a title asks about, by question id. The headline gives their figures, and the reply compares them. */
export const askedPairs: Readonly<Partial<Record<string, readonly string[]>>> = {
  gossip: ['gossip', 'tell'],
  hubs: ['1', '2'],
  'four-villages': ['1', '2'],
  'votes-to-one': ['1', '2'],
  'larger-world': ['16', '4'],
  hunters: ['1', '2'],
  neighbours: ['1', '2'],
  data: ['plain', 'data'],
  'no-server': ['1', '2'],
  stragglers: ['3', '1'],
  'why-fall': ['again', 'once'],
  'ask-twice': ['2', '1'],
  'turn-away': ['2', '1'],
  'one-point': ['middle', 'equal'],
  'mend-itself': ['2', '1'],
  analysts: ['1', '2'],
  talk: ['all', 'gossip'],
  'more-failures': ['all', 'majority'],
  receipts: ['2', '1'],
  'repeat-or-correct': ['2', '3'],
  experts: ['matched', 'generalists'],
  check: ['handover', 'never'],
};
