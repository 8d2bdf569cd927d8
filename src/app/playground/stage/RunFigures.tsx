import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import type { BarPart, StageFigure } from './figures.ts';

/** The parts of a cost that are named under the bar, with the least share that has room for it. */
const CAPTIONS: Partial<Record<BarPart['kind'], number>> = { work: 0.15, messages: 0.03, redo: 0.12 };

interface RunFiguresProps {
  name: string;
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  colour: string;
  onReplayFailure(): void;
}

/** One run's figures over all its tasks. The bar of its score replays a failed task. */
export function RunFigures({ name, figures, colour, onReplayFailure }: RunFiguresProps): ReactNode {
  return figures.map(({ value, noun, margin, help, isStale, parts, failures }, index) => {
    const bar = (
      <span className="stage-bar">
        {parts.map(({ kind, share }) => (
          <span key={kind} className="stage-part" data-kind={kind} style={{ width: `${100 * share}%` }}>
            {share >= (CAPTIONS[kind] ?? Infinity) && <span className="stage-caption">{kind}</span>}
          </span>
        ))}
      </span>
    );
    return (
      <div key={index} className="stage-figure" data-stale={isStale}>
        <p title={margin ? `${help} The margin is that of the 95% interval.` : help}>
          <strong style={{ color: colour }}>{value}</strong> {noun}
          {margin && <span className="stage-margin">, {margin}</span>}
        </p>
        {parts.some(({ kind }) => kind === 'wrong' || kind === 'missing') ? (
          <button
            type="button"
            title="Replay a failed task"
            aria-label={`${failures}. Replay a failed task: ${name}`}
            onClick={onReplayFailure}
          >
            {bar}
            <span className="stage-caption">
              <span>{failures}</span> <RotateCcw aria-hidden="true" />
            </span>
          </button>
        ) : (
          bar
        )}
      </div>
    );
  });
}
