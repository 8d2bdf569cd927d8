import type { ReactNode } from 'react';
import { labelOutcomes, type Outcomes, roundShares } from './outcomes.ts';
import { Pictogram } from './Pictogram.tsx';
import './outcomeBar.css';

const KINDS = ['solved', 'saved', 'lost', 'failed'] as const;

/** A run's tasks as a bar. A part that has a reason opens into a card, with a pictogram of that reason. */
export function OutcomeBar({ outcomes }: { outcomes: Outcomes }): ReactNode {
  const shares = roundShares(outcomes);
  const cards = labelOutcomes(outcomes).filter(({ kind }) => kind !== 'failed');
  const cardWidth = 100 / cards.length;
  return (
    <span className="outcomes">
      <span className="outcome-bar">
        {KINDS.map((kind) => (
          <span key={kind} data-kind={kind} style={{ width: `${shares[kind]}%` }}>
            {kind === 'failed' && (
              <span>
                {shares.failed}% {outcomes.failed.label}
              </span>
            )}
          </span>
        ))}
      </span>
      <svg className="outcome-funnels" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
        {cards.map(({ kind, count }, i) => {
          const start = shares.solved + (kind === 'lost' ? shares.saved : 0);
          const outline = `M${start} 0h${count}L${(i + 1) * cardWidth} 1h${-cardWidth}z`;
          return <path key={kind} data-kind={kind} d={outline} />;
        })}
      </svg>
      <span className="outcome-cards">
        {cards.map(({ kind, count, text }) => {
          const marks = outcomes[kind]?.pictogram;
          return (
            <span key={kind} className="outcome-card" data-kind={kind}>
              <span className="outcome-label">
                <b>{count}%</b> {text}
              </span>
              {marks && <Pictogram marks={marks} />}
            </span>
          );
        })}
      </span>
    </span>
  );
}
