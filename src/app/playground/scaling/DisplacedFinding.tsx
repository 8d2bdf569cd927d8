import type { ReactNode } from 'react';
import { say } from '../../../content/examples/finding.ts';
import { Phrase } from '../headline/Phrase.tsx';
import { useFinding } from '../headline/useFinding.ts';

/** The finding, over its curve, while the headline is about the user's action. The curve's basis says that it lacks that. */
export function DisplacedFinding(): ReactNode {
  const { headline, isStale } = useFinding();
  return (
    headline && (
      <p className="curve-finding" data-stale={isStale}>
        <Phrase phrase={headline.phrase ?? say`${headline.text}`} />
      </p>
    )
  );
}
