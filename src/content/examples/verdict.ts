/** Headlines that answer an example's question with a verdict, and then give the figures behind it. */
import type { Relation } from '../../analysis/statistics/relation.ts';
import { type DesignResult, say, type Wording } from './finding.ts';
import { capitalize } from './resultPhrases.ts';

/** The words that open an answer, by how the first design relates to the second. "ahead" means better. */
type Verdicts = Partial<Record<Relation, string>>;

const UNDECIDED: Verdicts = { tied: 'No real difference', unknown: 'Too close to call' };
export const YES_IF_BETTER: Verdicts = { ahead: 'Yes', behind: 'No' };
export const YES_IF_WORSE: Verdicts = { ahead: 'No', behind: 'Yes' };

export const nameVerdict = (relation: Relation, verdicts: Verdicts): string | undefined =>
  verdicts[relation] ?? UNDECIDED[relation];

/** "Yes: the facts." One seed settles no question, so a design with only one gets only the facts. */
export function conclude(
  { outcomes }: DesignResult,
  verdict: string | false | undefined,
  facts: Wording,
): Wording {
  if (verdict && outcomes.length > 1) return say`${verdict}: ${facts}.`;
  const [first, ...rest] = facts;
  return say`${[{ ...first, text: capitalize(first.text) }, ...rest]}.`;
}

/** Answers by how one design compares with another. The facts must hold whichever is better. */
export const contrast = (
  design: DesignResult,
  other: DesignResult,
  verdicts: Verdicts,
  facts: Wording,
): Wording => conclude(design, nameVerdict(design.compare(other), verdicts), facts);
