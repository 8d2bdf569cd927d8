import { createContext, type ReactNode, use } from 'react';
import type { Mystery } from '../../../content/mysteries/mystery.ts';
import { formatQuantity } from '../../common/format.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import type { ChartSeries } from '../../views/charts/draw/types.ts';
import { OCHRE, runColour } from '../../views/drawing/draw/palette.ts';
import type { FigureAt, Figures } from './useFigures.ts';

export interface Sizes {
  mystery: Mystery;
  figures: Figures;
  /** The sizes at which the case has a dot, in ascending order. */
  tried: readonly number[];
  /** That of the run on screen. */
  agents: number;
  isRepaired: boolean;
}

/** The Playground places the chart, so its data comes through a context. */
export const SizesContext = createContext<Sizes | null>(null);

export const formatFigure = ({ figure }: Mystery, value: number): string =>
  formatQuantity(Math.round(value), figure.unit);

const toPoints = (x: readonly number[], figureAt: FigureAt) => ({ x, y: x.map(figureAt) });

/** The scaling curve that the student draws by trying sizes, beside that of the healthy system. */
export function SizeChart(): ReactNode {
  const sizes = use(SizesContext);
  if (!sizes) return null;
  const { mystery, figures, tried, agents, isRepaired } = sizes;
  const { figure, agentsLabel } = mystery;
  const series: ChartSeries[] = [
    { label: 'Healthy', colour: 'soft', isFaded: true, ...toPoints(mystery.sizes, figures.healthy) },
    { label: 'This case', colour: runColour(0), mark: 'line+points', ...toPoints(tried, figures.broken) },
  ];
  if (isRepaired)
    series.push({
      label: 'After the repair',
      colour: OCHRE,
      mark: 'points',
      symbol: 'diamond',
      ...toPoints([agents], figures.repaired),
    });
  const describe = ({ label, x, y }: ChartSeries): string =>
    `${label}: ${Array.from(x, (size, i) => `${formatFigure(mystery, y[i])} with ${size}`).join(', ')}.`;
  return (
    <div
      className="playground-tile small-curve"
      aria-busy={series.some(({ y }) => Array.from(y).includes(NaN))}
    >
      <Chart
        subtitle={tried.length > 1 ? `mean of ${figure.seeds} runs` : 'each size you try adds a dot'}
        description={series.map(describe).join(' ')}
        x={{ label: agentsLabel, ticks: mystery.sizes, domain: [0, 1.05 * Math.max(...mystery.sizes)] }}
        y={{ label: figure.label, unit: figure.unit, domain: figure.range }}
        setting={agents}
        labels="ends"
        series={series}
      />
    </div>
  );
}
