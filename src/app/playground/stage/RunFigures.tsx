import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import type { BarPart, StageFigure } from './figures.ts';

/** A narrower part has no room for its caption. */
const CAPTION_SHARE_PER_LETTER = 0.03;

const isFailure = ({ kind }: BarPart): boolean => ['wrong', 'missing', 'lost'].includes(kind);

function Part({ kind, share, total = 1, icon }: BarPart & { total?: number; icon?: ReactNode }): ReactNode {
  return (
    <span className="stage-part" data-kind={kind} style={{ width: `${(100 * share) / total}%` }}>
      <span>
        {share >= CAPTION_SHARE_PER_LETTER * Math.min(kind.length, 5) &&
          kind !== 'cost' &&
          kind !== 'right' &&
          kind}{' '}
        {icon}
      </span>
    </span>
  );
}

interface RunFiguresProps {
  name: string;
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  colour: string;
  onReplayFailure(): void;
}

/** One run's figures over all its tasks. The failed part of its score replays a failed task. */
export function RunFigures({ name, figures, colour, onReplayFailure }: RunFiguresProps): ReactNode {
  return figures.map(({ value, noun, margin, help, isStale, parts }, index) => {
    const failures = parts.filter(isFailure);
    const failed = failures.reduce((total, { share }) => total + share, 0);
    return (
      <div key={index} className="stage-figure" data-stale={isStale}>
        <p title={margin ? `${help} The margin is that of the 95% interval.` : help}>
          <strong style={{ color: colour }}>{value}</strong> {noun}
          {margin && <span className="stage-margin">, {margin}</span>}
        </p>
        <div className="stage-bar">
          {parts.map((part) => !isFailure(part) && <Part key={part.kind} {...part} />)}
          {failed > 0 && (
            <button
              type="button"
              aria-label={`Replay a failed task: ${name}`}
              title="Replay a failed task"
              style={{ width: `${100 * failed}%` }}
              onClick={onReplayFailure}
            >
              {failures.map((part, i) => (
                <Part
                  key={part.kind}
                  {...part}
                  total={failed}
                  icon={
                    i === 0 &&
                    (failures.length === 1 || part.share > 0.24) && <RotateCcw aria-hidden="true" />
                  }
                />
              ))}
            </button>
          )}
        </div>
      </div>
    );
  });
}
