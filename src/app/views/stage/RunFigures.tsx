import type { CSSProperties, ReactNode } from 'react';
import { usePalette } from '../drawing/usePalette.ts';
import { type BarPart, labelPart, type Outcome, partColour, type StageFigure } from './draw/figures.ts';

interface RunFiguresProps {
  /** The score, then the cost. */
  figures: readonly StageFigure[];
  onReplay(outcome: Outcome): void;
}

/** One run's figures over all its tasks. An outcome, in a bar or in its key, replays a task that had it. */
export function RunFigures({ figures, onReplay }: RunFiguresProps): ReactNode {
  const palette = usePalette();
  const renderPart = (part: BarPart, label?: string): ReactNode => {
    const { kind, share, outcome } = part;
    const style = { '--tone': partColour(palette, part), '--share': `${100 * share}%` } as CSSProperties;
    if (!outcome)
      return (
        <span key={kind} style={style}>
          {label}
        </span>
      );
    // The key repeats the bar's buttons as larger targets for the pointer.
    const access = label ? { tabIndex: -1, 'aria-hidden': true } : {};
    const title = `${outcome.percent}% ${outcome.label}: replay such a task`;
    return (
      <button key={kind} type="button" {...{ style, title, ...access }} onClick={() => onReplay(outcome)}>
        {label}
      </button>
    );
  };
  return figures.map(({ value, noun, margin, isSinceStart, help, isStale, parts }, index) => (
    <div key={index} className="stage-figure" data-stale={isStale}>
      <p title={margin ? `${help} The 95% interval is ${margin}.` : help}>
        <strong>{value}</strong> {noun}
        {index === 0 && isSinceStart && <span className="stage-period"> so far</span>}
      </p>
      <div className="stage-bar">{parts.map((part) => renderPart(part))}</div>
      <div className="stage-key">
        {parts.filter(labelPart).map((part) => renderPart(part, labelPart(part)))}
      </div>
    </div>
  ));
}
