import type { ReactNode } from 'react';
import { asClause } from '../../../analysis/studies/sweep/format.ts';
import { type Evidence, say } from '../../../content/examples/finding.ts';
import { remedies } from '../../../content/overview/remedies.ts';
import { explainCurve, type SimulatedCurve } from '../../../findings/curves/reading.ts';
import { findRemedy } from '../../../findings/curves/remedy.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { Phrase } from '../headline/Phrase.tsx';
import { useSlidePart } from '../slideParts.ts';

const NO_CAUSE = 'No cause was found in these runs.';

export interface WhyProps {
  scaling: ScalingSetup;
  curves: readonly SimulatedCurve[];
  chosen: SimulatedCurve;
  /** The example's own explanation. */
  evidence?: Evidence;
  /** The user has asked, and so is also told if there is no cause to give. */
  isAsked?: boolean;
}

/** Explains the chosen curve: the cause that its runs support, and what helps. */
export function Why({ scaling, curves, chosen, evidence, isAsked }: WhyProps): ReactNode {
  const { cause, found } = evidence ? {} : explainCurve(scaling, chosen, curves);
  const general = cause && (curves.length > 1 ? `For “${chosen.label}”, ${asClause(cause)}` : cause);
  const phrase = evidence?.phrase ?? say`${general}`;
  useSlidePart('explanation', evidence || cause ? phrase : undefined);
  if (!evidence && !cause) return isAsked && <p className="scaling-why">{NO_CAUSE}</p>;
  const remedy = found && findRemedy(scaling, chosen.variant, found);
  return (
    <p className="scaling-why">
      <strong>Why? </strong>
      <Phrase phrase={phrase} />{' '}
      {remedy && (
        <a className="link" href={`#overview?remedies=on&system=${remedy}`}>
          What helps: {remedies[remedy].action.toLowerCase()}
        </a>
      )}
    </p>
  );
}
