import { type CSSProperties, memo, type ReactNode } from 'react';
import type { Wall, WallBand, WallBar } from './draw/wall.ts';
import './wall.css';

/** More handoffs leave no room for a name at each. */
const MAX_NAMED_HANDOFFS = 5;

function Band({ rows, groups, handoffs = [] }: WallBand): ReactNode {
  const style = {
    '--rows': rows,
    gridTemplateColumns: groups.map(({ columns }) => `minmax(0, ${columns.length}fr)`).join(' '),
  } as CSSProperties;
  return (
    <div className="wall-band" data-has-handoffs={handoffs.length > 0}>
      <div className="wall-groups" style={style}>
        {groups.map(({ label, tone, isFaint, columns }) => (
          <div key={label} className="wall-group" data-tone={tone} data-is-slim={columns.length < 3}>
            <div className="wall-columns" data-is-faint={isFaint} aria-hidden="true">
              {columns.map((cells, column) => (
                <div key={column}>
                  {cells.map(({ state, hasLetter, size }, row) => (
                    <span
                      key={row}
                      data-state={state}
                      data-has-letter={hasLetter && !isFaint}
                      style={{ flexGrow: size }}
                    />
                  ))}
                </div>
              ))}
            </div>
            <p>{label}</p>
          </div>
        ))}
        <div className="wall-handoffs" aria-hidden="true">
          {handoffs.map((row, i) => (
            <span key={row} style={{ top: `${(100 * row) / rows}%` }}>
              {(i === 0 || handoffs.length <= MAX_NAMED_HANDOFFS) && 'handoff'}
            </span>
          ))}
        </div>
      </div>
    </div>
  );
}

function Bar({ value, label, tone, share }: WallBar): ReactNode {
  return (
    <div className="wall-bar" data-tone={tone}>
      <p>
        <strong>{value}</strong> {label}
      </p>
      <span style={{ width: `${100 * share}%` }} />
    </div>
  );
}

/** What happened over many tasks, whichever one is on stage. */
export const TaskWall = memo(function TaskWall({
  title,
  subtitle,
  band,
  bars,
  isStale,
}: Wall & { isStale: boolean }): ReactNode {
  return (
    <section className="task-wall" aria-label="Many tasks" data-stale={isStale}>
      <p className="wall-title">
        <b>{title}</b> <small>{subtitle}</small>
      </p>
      {band && <Band {...band} />}
      {bars?.map((bar, i) => (
        <Bar key={i} {...bar} />
      ))}
    </section>
  );
});
