import type { ReactNode } from 'react';
import type { BarPart, StageFigure } from './figures.ts';
import { OutcomeBar } from './OutcomeBar.tsx';
import { describeOutcomes } from './outcomes.ts';

/** The parts of a cost that are named under the bar, with the least share that has room for it. */
const CAPTIONS: Partial<Record<BarPart['kind'], number>> = { work: 0.15, messages: 0.03, redo: 0.12 };

function Bar({ parts }: { parts: readonly BarPart[] }): ReactNode {
  return (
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
}

interface RunFiguresProps {
  name: string;
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  /** There is room to explain the score's bar. */
  hasReasons: boolean;
  onReplayFailure(): void;
}

/** One run's figures over all its tasks. The picture of its score replays a failed task. */
export function RunFigures({ name, figures, hasReasons, onReplayFailure }: RunFiguresProps): ReactNode {
  return figures.map(({ value, noun, margin, isTied, help, isStale, parts, outcomes }, index) => {
    const hasFailures = parts.some(({ kind }) => kind === 'wrong' || kind === 'missing');
    const picture =
      hasReasons && index === 0 && outcomes ? <OutcomeBar outcomes={outcomes} /> : <Bar parts={parts} />;
    return (
      <div key={index} className="stage-figure" data-stale={isStale}>
        <p title={margin ? `${help} The 95% interval is ${margin}.` : help}>
          <strong>{value}</strong> {noun}
          {isTied && margin && <span className="stage-margin"> {margin}</span>}
        </p>
        {hasFailures ? (
          <button
            type="button"
            title="Replay a failed task"
            aria-label={[...describeOutcomes(outcomes), `Replay a failed task: ${name}`].join('. ')}
            onClick={onReplayFailure}
          >
            {picture}
          </button>
        ) : (
          picture
        )}
      </div>
    );
  });
}
