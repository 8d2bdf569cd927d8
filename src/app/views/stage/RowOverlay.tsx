import type { CSSProperties, ReactNode } from 'react';
import { useRunStyle } from '../drawing/useRunStyle.ts';
import type { Rect } from '../drawing/draw/surface.ts';
import { LargeFigure } from '../drawing/LargeFigure.tsx';
import { type Branch, describeBranch, type Outcome, type StageFigures } from './draw/figures.ts';
import type { Pane } from './draw/flow/pane.ts';
import type { StageRow } from './draw/rows.ts';

interface RowOverlayProps {
  run: { run: number; name: string; heading: ReactNode };
  row: StageRow;
  pane: Pane;
  figures: StageFigures;
  /** CSS pixels per drawing unit. */
  scale: number;
  onReplay(outcome: Outcome): void;
}

/** The elements over a row of the canvas: its header, and on each boldly named end a button that replays such a task. */
export function RowOverlay({
  run,
  row,
  pane,
  figures: { score, cost, hidesRates },
  scale,
  onReplay,
}: RowOverlayProps): ReactNode {
  const toBox = ({ x, y, width, height }: Rect): CSSProperties => ({
    left: x * scale,
    top: y * scale,
    width: width * scale,
    height: height * scale,
  });
  const renderEnd = (branch: Branch, box: Rect): ReactNode => {
    const title = `${describeBranch(branch)}: replay such a task`;
    return (
      <button
        key={branch.kind}
        type="button"
        className="stage-end"
        style={toBox(box)}
        title={title}
        aria-label={title}
        onClick={() => onReplay(branch.outcome)}
      />
    );
  };
  const runStyle = useRunStyle();
  const { area, outlet } = row;
  const underRiver = { x: 0, y: area.y + area.height / 2, width: outlet.x, height: area.height / 2 };
  return (
    <section className="stage-row" style={runStyle(run.run)} aria-label={run.name}>
      <header style={toBox(row.header)} data-small={row.hasSmallHeader}>
        {run.heading}
        {!hidesRates && <LargeFigure figure={score} />}
        {cost && (
          <p className="stage-figure" title={cost.method} data-stale={cost.isStale}>
            <strong>{cost.value}</strong> {cost.measure}
          </p>
        )}
      </header>
      {pane.ends
        .filter(({ kind }) => kind !== 'other')
        .map((end) =>
          renderEnd(end, { ...end.label, height: end.label.height + (end.caseRoom?.height ?? 0) }),
        )}
      {pane.drained && renderEnd(pane.drained, underRiver)}
    </section>
  );
}
