import { formatNumber } from '../../../engine/contract/format.ts';
import type { Axis, MetricLabel } from './sweep.ts';

export const metricTitle = ({ label, unit }: MetricLabel): string => (unit ? `${label} (${unit})` : label);

export const formatTick = (axis: Axis, at: number): string => formatNumber(at * (axis.displayFactor ?? 1));

/** A label for use inside a sentence. Acronyms and names keep their capitals. */
export const inSentence = (label: string): string =>
  label.replace(/^(?!Byzantine|Dirichlet|Gaussian|Metropolis|Poisson)[A-Z](?=[a-z])/, (letter) =>
    letter.toLowerCase(),
  );

/** A sentence as it reads after an opening phrase. `inSentence` would take the article "A" for an abbreviation. */
export const asClause = (sentence: string): string =>
  sentence.startsWith('A ') ? `a ${sentence.slice(2)}` : inSentence(sentence);
