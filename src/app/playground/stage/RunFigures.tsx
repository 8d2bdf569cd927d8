import { Check, RotateCcw, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Outcome } from '../../views/stage/store/outcomes.ts';
import type { BarPart, StageFigure } from './figures.ts';

/** The parts of a cost that are named under the bar, with the least share that has room for it. */
const CAPTIONS: Partial<Record<BarPart['kind'], number>> = { work: 0.15, messages: 0.03, redo: 0.12 };

function OutcomeTiles({ outcomes }: { outcomes: readonly Outcome[] }): ReactNode {
  return (
    <span className="stage-outcomes" aria-hidden="true">
      {outcomes.map((outcome, index) => (
        <span key={index} data-kind={outcome}>
          {outcome === 'right' ? <Check /> : outcome === 'wrong' && <X />}
        </span>
      ))}
    </span>
  );
}

interface RunFiguresProps {
  name: string;
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  /** Of the latest tasks. They replace the bar of the share of tasks solved. */
  outcomes: readonly Outcome[];
  namesFailures: boolean;
  colour: string;
  onReplayFailure(): void;
}

/** One run's figures over all its tasks. The picture of its score replays a failed task. */
export function RunFigures({
  name,
  figures,
  outcomes,
  namesFailures,
  colour,
  onReplayFailure,
}: RunFiguresProps): ReactNode {
  return figures.map(({ value, noun, margin, help, isStale, parts, failures, countsTasks }, index) => {
    const bar =
      countsTasks && outcomes.length > 0 ? (
        <OutcomeTiles outcomes={outcomes} />
      ) : (
        <span className="stage-bar">
          {parts.map(({ kind, share }) => (
            <span key={kind} className="stage-part" data-kind={kind} style={{ width: `${100 * share}%` }}>
              {parts.length > 1 && share >= (CAPTIONS[kind] ?? Infinity) && (
                <span className="stage-caption">{kind}</span>
              )}
            </span>
          ))}
        </span>
      );
    return (
      <div key={index} className="stage-figure" data-stale={isStale}>
        <p title={margin ? `${help} The 95% interval is ${margin}.` : help}>
          <strong style={{ color: colour }}>{value}</strong> {noun}
        </p>
        {parts.some(({ kind }) => kind === 'wrong' || kind === 'missing') ? (
          <button
            type="button"
            title="Replay a failed task"
            aria-label={`${failures.join(', ')}. Replay a failed task: ${name}`}
            onClick={onReplayFailure}
          >
            {bar}
            {namesFailures && (
              <span className="stage-caption">
                <b>{failures[0]}</b> <span>{failures[1]}</span> <RotateCcw aria-hidden="true" />
              </span>
            )}
          </button>
        ) : (
          bar
        )}
      </div>
    );
  });
}
