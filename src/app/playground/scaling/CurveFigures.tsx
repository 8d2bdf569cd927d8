import type { ReactNode } from 'react';
import { buildsDesign } from '../../../content/schema/rows.ts';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { usePlayground } from '../context.ts';
import { useScores } from '../headline/useScores.ts';
import { BesideFigures, useHeaders } from '../picture/PaneFigures.tsx';

function Figures(): ReactNode {
  const header = useHeaders()(0);
  return (
    <div className="curve-figures" style={useRunStyle()(0)} title={header?.method}>
      <strong data-stale={header?.isStale}>{header?.value ?? '–'}</strong>
      <div>
        <BesideFigures header={header} />
      </div>
    </div>
  );
}

/** The result of a lone design, between its curve's title and the curve. Where it shows, it replaces the picture's header. */
export function CurveFigures(): ReactNode {
  const { display, pinned } = usePlayground('document');
  return useScores() && buildsDesign(display) && pinned.length === 0 && <Figures />;
}
