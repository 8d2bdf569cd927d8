import type { ReactNode } from 'react';
import { type Curve, isRangeOnly, representativeCurve } from '../../../../analysis/attempts/describe.ts';
import type { ModelReport } from '../../../../analysis/attempts/report.ts';
import { Chart } from '../../../../app/views/charts/Chart.tsx';
import type { ChartSeries } from '../../../../app/views/charts/draw/types.ts';
import { BLUE, GREEN, OCHRE, PURPLE } from '../../../../app/views/drawing/draw/palette.ts';

/** More lines than this cannot be told apart. */
const MAX_COMPARED_MODELS = 6;
const SUCCESS_AXIS = { label: 'Tasks solved', unit: '%' };
/** The ways to use n attempts: take the most common answer, or count a task as solved if any attempt is right. */
const KINDS = [
  { kind: 'vote', label: 'Vote', colour: BLUE },
  { kind: 'pass', label: 'Pass@n', colour: OCHRE },
] as const;

/** A forecast's band, with its line if it has a single figure. */
function forecastLine(
  forecast: ModelReport['forecast'],
  kind: Curve,
): Pick<ChartSeries, 'y' | 'low' | 'high' | 'isRange'> {
  const list = (key: 'value' | 'low' | 'high'): number[] =>
    forecast.map((point) => point[kind]?.[key] ?? Number.NaN);
  const isRange = isRangeOnly(kind);
  return { y: list(isRange ? 'high' : 'value'), low: list('low'), high: list('high'), isRange };
}

/** The recorded points and the forecast line for one way of using several attempts. */
function recordedAndForecast(
  report: ModelReport,
  { kind, label, colour }: (typeof KINDS)[number],
): ChartSeries[] {
  const { forecast } = report;
  const recorded = representativeCurve(report);
  // A vote cannot be computed without the answers.
  if (recorded[0][kind] === null) return [];
  return [
    {
      label: `${label}, recorded`,
      colour,
      mark: 'points',
      x: recorded.map(({ n }) => n),
      y: recorded.map((point) => point[kind] ?? Number.NaN),
    },
    {
      label: `${label}, forecast`,
      colour,
      dashed: true,
      x: forecast.map(({ n }) => n),
      ...forecastLine(forecast, kind),
    },
  ];
}

/** The share of tasks solved against the attempts per task, recorded and forecast, for a vote and for pass@n. */
export function GainChart({ report }: { report: ModelReport }): ReactNode {
  const { forecast } = report;
  const series = KINDS.flatMap((kind) => recordedAndForecast(report, kind));
  if (report.checker)
    series.push({
      label: 'Your checker, forecast',
      colour: GREEN,
      dashed: true,
      x: forecast.map(({ n }) => n),
      ...forecastLine(forecast, 'checked'),
    });
  return (
    <div className="report-figure">
      <Chart
        title="Success against attempts"
        x={{ label: 'Attempts per task', log: true, ticks: [1, 2, 4, 8, 16, 32, 64] }}
        y={{ ...SUCCESS_AXIS, domain: [0, 100] }}
        intervalLabel="90% interval"
        series={series}
      />
    </div>
  );
}

/** Success against cost for each model, to weigh many cheap attempts against few expensive ones. Needs two priced models. */
export function CostChart({ models }: { models: readonly ModelReport[] }): ReactNode {
  const priced = models.filter(({ cost, forecast }) => cost && forecast.length > 0);
  if (priced.length < 2 || priced.length > MAX_COMPARED_MODELS) return null;
  const kind = priced.every(({ curve }) => curve[0].vote !== null) ? 'vote' : 'pass';
  return (
    <div className="report-figure">
      <Chart
        title={`${kind === 'vote' ? 'Vote' : 'Pass@n'} against cost`}
        subtitle="forecast, from 1 attempt upwards"
        x={{ label: 'Cost per task', unit: '$', log: true }}
        y={{ ...SUCCESS_AXIS, domain: [0, 100] }}
        intervalLabel="90% interval"
        series={priced.map(({ model, cost, forecast, checker }, index) => ({
          label: model,
          // Colours are indices into the palette. The models start at the first that `GainChart` leaves unused.
          colour: (checker === undefined ? GREEN : PURPLE) + index,
          mark: 'line+points',
          x: forecast.map(({ n }) => n * (cost ?? 0)),
          ...forecastLine(forecast, kind),
        }))}
      />
    </div>
  );
}
