/** The types and sentences that the templates of a sweep's headline share. A lead is the difference of two results. */

import { type Comparison, isNarrowLead, type Lead, type Result, resultsOf } from './comparison.ts';
import type { SweepMetric } from './sweep.ts';

/** The answer in a few short sentences. Templates use the past tense, which fits singular and plural labels. */
export interface Headline {
  /** The result in one short sentence. */
  answer: string;
  /** The figures behind it, and any exceptions. */
  details?: string;
  /** How the metric grew, if by a power law: "It grew linearly, not exponentially". */
  law?: string;
  /** If the answer is an axis value: the lowest and highest that count as right. */
  range?: readonly [number, number];
  /** The result that the text names, if it names one. */
  focus?: Result;
  /** The main claim, if it is that one result beats another. */
  claim?: Lead;
}

/** What a headline is about. */
export interface Subject {
  design: string;
  /** The axis value whose results are quoted, where the template has a choice. */
  at?: number;
  /** The design that `design` is compared with. */
  reference?: string;
  /** Further designs whose results a contrast quotes. */
  others?: readonly string[];
  /** For a yes-or-no title, what each measured relation of `design` to `reference` would mean. */
  replies?: Partial<Record<Lead['relation'], 'Yes' | 'No'>>;
}

const RELATION_VERBS = { ahead: 'beat', behind: 'did worse than', tied: 'tied with' };

export const joinSentences = (...sentences: (string | false | undefined)[]): string =>
  sentences.filter(Boolean).join(' ');

/** A narrow lead settles no yes-or-no question. */
export function replyTo(metric: SweepMetric, { replies = {} }: Subject, lead: Lead): string {
  const reply = replies[lead.relation];
  return reply && !isNarrowLead(metric, lead) ? `${reply}.` : '';
}

/** A lead as a sentence, with `name` for its first result. */
export function describeLead(metric: SweepMetric, lead: Lead, name = lead.first.design.label): string {
  const { relation, second } = lead;
  if (relation === 'unknown') return `${name} and ${second.design.label} were too close to call.`;
  const verb = isNarrowLead(metric, lead)
    ? `came ${relation === 'ahead' ? 'only slightly ahead of' : 'slightly behind'}`
    : RELATION_VERBS[relation];
  return `${name} ${verb} ${second.design.label}.`;
}

export function findResult(comparison: Comparison, design?: string, at?: number): Result | undefined {
  return design === undefined ? undefined : resultsOf(comparison, design).find((result) => result.at === at);
}
