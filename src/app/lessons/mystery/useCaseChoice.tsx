import { type ReactNode, useId, useState } from 'react';
import type { SharedCase } from '../../../teaching/lessons/links.ts';
import type { ShownCase } from './useShownCase.ts';

export interface CaseChoice {
  /** Absent unless a mystery is on screen. */
  sharedCase?: SharedCase;
  /** The field in which the sharer chooses. */
  field: ReactNode;
}

/** Whether a link to a mystery opens the case on screen, or a case for each reader. */
export function useCaseChoice(shown?: ShownCase): CaseChoice {
  const group = useId();
  const [chosenSeed, setChosenSeed] = useState<number>();
  if (!shown) return { field: null };
  const isThisCase = chosenSeed === shown.seed;
  const isAtStake = shown.graded !== undefined && !shown.graded.first;
  function chooseThisCase(): void {
    setChosenSeed(shown?.seed);
    // The sharer could open the link too, and try every cause before their answer counts.
    if (isAtStake) shown?.practise(shown.seed);
  }
  const option = (label: string, meaning: string, checked: boolean, onChange: () => void): ReactNode => (
    <label className="share-check">
      <input type="radio" name={group} checked={checked} onChange={onChange} />
      <span>
        <strong>{label}.</strong> {meaning}
      </span>
    </label>
  );
  const field = (
    <div className="mystery-sharing" role="radiogroup" aria-label="Case">
      {option('A case for each', 'Everyone gets their own, and it earns a mark.', !isThisCase, () =>
        setChosenSeed(undefined),
      )}
      {option(
        'This case',
        `Everyone gets the one on screen, with its cause hidden. It is practice and earns no mark${isAtStake ? ', also for you' : ''}.`,
        isThisCase,
        chooseThisCase,
      )}
    </div>
  );
  return { sharedCase: isThisCase ? shown.seed : 'own', field };
}
