import { cumsum } from 'd3';
import type { ReactNode } from 'react';
import type { Mark } from './pictograms.ts';
import './pictogram.css';

/** A tile is 24 units wide. These widths include the space around a mark. */
const WIDTHS: Partial<Record<Mark['kind'], number>> = {
  rule: 106,
  arrow: 34,
  message: 34,
  broken: 74,
  strong: 36,
};
const TILE_PITCH = 28;

const arrow = (from: number, to: number): string => `M${from} 0H${to}m-5 -5l5 5l-5 5`;

function Tile({ text }: Mark): ReactNode {
  return (
    <>
      <rect x={-12} y={-12} width={24} height={24} rx={5} />
      {text === '✓' ? <path className="tick" d="M-5.5 0.5l4 4l7 -9" /> : <text>{text}</text>}
    </>
  );
}

/** Centred on the origin. */
function Shape(mark: Mark): ReactNode {
  switch (mark.kind) {
    case 'agent':
      return <circle r={11} />;
    case 'strong':
      return <circle r={15} />;
    case 'arrow':
    case 'message':
      return <path d={arrow(-11, 11)} />;
    case 'broken':
      return (
        <>
          <path d="M-32 0H-8" />
          <path className="crack" d="M3 -14l-7 11l8 5l-7 12" />
          <path className="undelivered" d={arrow(10, 32)} />
        </>
      );
    case 'rule':
      return (
        <>
          <path d={arrow(-48, 49)} />
          <rect x={-36} y={-11} width={68} height={22} rx={11} />
          <text x={-2}>{mark.text}</text>
        </>
      );
    default:
      return <Tile {...mark} />;
  }
}

/** A row of marks, scaled to its box. The label beside it says the same in words. */
export function Pictogram({ marks }: { marks: readonly Mark[] }): ReactNode {
  const widths = marks.map(({ kind }) => WIDTHS[kind] ?? TILE_PITCH);
  const ends = cumsum(widths);
  return (
    <svg className="pictogram" viewBox={`0 -15 ${ends.at(-1)} 30`} aria-hidden="true">
      {marks.map((mark, i) => (
        <g key={i} data-mark={mark.kind} transform={`translate(${ends[i] - widths[i] / 2})`}>
          <Shape {...mark} />
        </g>
      ))}
    </svg>
  );
}
