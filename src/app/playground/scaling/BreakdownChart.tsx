import type { ReactNode } from 'react';
import { type Parts, totalsOf } from '../../../analysis/studies/scaling/causes.ts';
import { capitalize } from '../../common/format.ts';
import type { ChartAxis, ChartSeries } from '../../views/charts/draw/types.ts';
import type { Colour } from '../../views/drawing/draw/palette.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import type { PartLooks } from './draw/partColours.ts';
import { partSeries } from './draw/series.ts';

/** Totals that differ by more than this factor are drawn as shares, because the small bars would vanish. */
const MAX_SPREAD = 20;

interface BreakdownChartProps {
  breakdown: Parts;
  options?: readonly Parts[];
  x: ChartAxis;
  /** The plotted measure. Without it, the bars show shares. */
  value?: { label: string; unit: string };
  /** The colours of the curves, which the parts must not use. */
  taken: readonly Colour[];
  looks?: PartLooks;
  /** Names the design whose runs were counted, if there are several. */
  design?: string;
  caption: string;
  onChoose?(id: string): void;
}

/** Stacked bars that show what a total consists of at each axis value. */
export function BreakdownChart(props: BreakdownChartProps): ReactNode {
  const { breakdown, options = [], x, value, taken, looks, design, caption, onChoose } = props;
  const { busiest, sizes, total, sum } = breakdown;
  const totals = totalsOf(breakdown);
  const isSpread = Math.max(...totals) > MAX_SPREAD * Math.min(...totals.filter((one) => one > 0));
  function chooseAxis(): ChartAxis {
    if (sum === 'complement') return { label: capitalize(total), unit: '%' };
    if (sum === 'measure' && value && !isSpread)
      return { label: `${value.label}, by part`, unit: value.unit };
    return { label: `Share of ${total}`, unit: '%', domain: [0, 100] };
  }
  const y = chooseAxis();
  const showsShares = y.domain !== undefined;
  const scale = (amounts: readonly number[]): number[] =>
    amounts.map((amount, i) => (showsShares ? (100 * amount) / (totals[i] || 1) : amount));
  const isLiveColourTaken = breakdown.parts.some(({ label }) => looks?.get(label)?.colour === 'live');
  const line: ChartSeries[] = busiest
    ? [
        {
          label: 'Busiest agent',
          colour: isLiveColourTaken ? 'ink' : 'live',
          mark: 'line+points',
          x: sizes,
          y: scale(busiest),
        },
      ]
    : [];
  const parts = breakdown.parts.map((part) => ({ ...part, amounts: scale(part.amounts) }));
  const picker = options.length > 1 && (
    <select
      className="select"
      aria-label="Breakdown"
      value={breakdown.id}
      onChange={(event) => onChoose?.(event.target.value)}
    >
      {options.map(({ id, label }) => (
        <option key={id} value={id}>
          {label}
        </option>
      ))}
    </select>
  );
  // Unevenly spaced sizes get a logarithmic axis, so that the bars are about evenly spaced.
  const gaps = sizes.slice(1).map((size, i) => size - sizes[i]);
  const log = sizes[0] > 0 && Math.max(...gaps) > 2 * Math.min(...gaps);
  return (
    <Chart
      subtitle={design}
      x={{ ...x, log, ticks: sizes, include: undefined }}
      y={y}
      series={[...line, ...partSeries({ sizes, parts }, taken, looks)]}
      labels="direct"
      caption={caption}
      actions={picker}
    />
  );
}
