import { greatest } from 'd3';
import type { ReactNode } from 'react';
import type { BarPart, StageFigure } from './figures.ts';

/** The parts of a cost that are named under the bar, with the least share that has room for it. */
const CAPTIONS: Partial<Record<BarPart['kind'], number>> = { work: 0.15, messages: 0.03, redo: 0.12 };
/** A rarer cause of failure has too short a part to be named under it. */
const MIN_CAUSE_SHARE = 0.1;

function findCaption(part: BarPart, parts: readonly BarPart[]): string | undefined {
  const { kind, share, cause } = part;
  if (!cause) return share >= (CAPTIONS[kind] ?? Infinity) ? kind : undefined;
  const commonest = greatest(
    parts.filter((other) => other.cause),
    (other) => other.share,
  );
  return part === commonest && share >= MIN_CAUSE_SHARE ? cause : undefined;
}

interface RunFiguresProps {
  name: string;
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  onReplayFailure(): void;
}

/** One run's figures over all its tasks. The bar of its score replays a failed task. */
export function RunFigures({ name, figures, onReplayFailure }: RunFiguresProps): ReactNode {
  return figures.map(({ value, noun, margin, isTied, help, isStale, parts, failures }, index) => {
    const bar = (
      <span className="stage-bar">
        {parts.map((part, i) => {
          const caption = parts.length > 1 && findCaption(part, parts);
          return (
            <span
              key={i}
              className="stage-part"
              data-kind={part.kind}
              style={{ width: `${100 * part.share}%` }}
            >
              {caption && <span className="stage-caption">{caption}</span>}
            </span>
          );
        })}
      </span>
    );
    return (
      <div key={index} className="stage-figure" data-stale={isStale}>
        <p title={margin ? `${help} The 95% interval is ${margin}.` : help}>
          <strong>{value}</strong> {noun}
          {isTied && margin && <span className="stage-margin"> {margin}</span>}
        </p>
        {parts.some(({ kind }) => kind === 'wrong' || kind === 'missing') ? (
          <button
            type="button"
            title="Replay a failed task"
            aria-label={`${failures.join(', ')}. Replay a failed task: ${name}`}
            onClick={onReplayFailure}
          >
            {bar}
          </button>
        ) : (
          bar
        )}
      </div>
    );
  });
}
