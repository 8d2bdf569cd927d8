import { max, sum } from 'd3';
import { type CSSProperties, memo, type ReactNode } from 'react';
import type { Wall, WallBar } from './draw/wall.ts';
import './wall.css';

function Bar({ value, label, tone, share, tiles, verdicts, isCause }: WallBar): ReactNode {
  return (
    <div className="wall-bar" data-tone={tone} data-cause={isCause}>
      <div className="wall-tiles" aria-hidden="true">
        {tiles.map(({ state, text, size }, i) => (
          <span key={i} data-state={state} data-text={text} style={{ '--size': size } as CSSProperties} />
        ))}
      </div>
      {verdicts.map((isSolved, i) => (
        <div key={i} className="wall-tiles wall-verdict" aria-hidden="true">
          <span data-state={isSolved ? 'right' : 'wrong'} />
        </div>
      ))}
      <div className="wall-count">
        <p>
          <strong>{value}</strong> {label}
        </p>
        <span style={{ width: `${100 * share}%` }} />
      </div>
    </div>
  );
}

/** What happened over many tasks, whichever one is on stage. */
export const TaskWall = memo(function TaskWall({
  title,
  subtitle,
  tilesHeading,
  rules,
  bars,
  isLarge,
  isStale,
}: Wall & { isStale: boolean }): ReactNode {
  const widestRow = max(bars, ({ tiles }) => sum(tiles, ({ size }) => size)) || 1;
  const style = { '--tiles': widestRow, '--rules': rules.length, '--bars': bars.length } as CSSProperties;
  return (
    <section
      className="task-wall"
      aria-label="Many tasks"
      data-large={isLarge}
      data-stale={isStale}
      style={style}
    >
      <p className="wall-title">
        <b>{title}</b> <small>{subtitle}</small>
      </p>
      <div className="wall-bars">
        <div className="wall-headings" aria-hidden="true">
          <span>{tilesHeading}</span>
          {rules.map((rule) => (
            <b key={rule}>{rule}</b>
          ))}
        </div>
        {bars.map((bar, i) => (
          <Bar key={i} {...bar} />
        ))}
      </div>
    </section>
  );
});
