import type { ReactNode } from 'react';
import { countTiles, labelOutcomes, type Outcomes } from './outcomes.ts';
import './outcomeGrid.css';

const KINDS = ['solved', 'saved', 'lost', 'failed'] as const;

/** A run's tasks as 100 tiles, sorted by outcome, with a label for each reason. */
export function OutcomeGrid({ outcomes }: { outcomes: Outcomes }): ReactNode {
  const counts = countTiles(outcomes);
  const tiles = KINDS.flatMap((kind) => Array<string>(counts[kind]).fill(kind));
  return (
    <span className="outcome-grid" data-missing={outcomes.lost?.isMissing}>
      <span className="outcome-tiles">
        {tiles.map((kind, i) => (
          <i key={i} data-kind={kind} />
        ))}
      </span>
      <span className="outcome-reasons">
        {labelOutcomes(outcomes).map(({ kind, count, text }) => (
          <span key={kind} className="outcome-label" data-kind={kind} style={{ flexBasis: `${count}%` }}>
            <b>{count}%</b> {text}
          </span>
        ))}
      </span>
    </span>
  );
}
