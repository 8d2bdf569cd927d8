import type { ReactNode } from 'react';
import { architectureDocument } from '../../../document/links/architectureLink.ts';
import { encodeLink } from '../../../document/links/link.ts';
import {
  architectureLabels,
  benchmarks,
  paper,
  teamIds,
} from '../../../content/questions/architecture/paper.ts';
import { results } from './store/results.ts';
import { navigate } from '../../../app/common/store/route.ts';
import type { ChartSeries } from '../../../app/views/charts/draw/types.ts';
import { Chart } from '../../../app/views/charts/Chart.tsx';

const DOMAIN = [-50, 40] as const;

function openRun({ series, index }: { series: number; index: number }): void {
  // The last series is the diagonal.
  if (series < benchmarks.length)
    navigate(encodeLink(architectureDocument(benchmarks[series], teamIds[index])));
}

/**
 * The 16 changes in success that a paper measured for teams, against the simulated ones. With `leftOut`, each benchmark
 * is simulated with constants that were fitted to the others. Otherwise a point opens its run in the Playground.
 */
export function ValidationChart({ leftOut }: { leftOut: boolean }): ReactNode {
  const series = benchmarks.map(({ id, label, singleSuccess }): ChartSeries => {
    // The results are in percent of the single agent's success rate.
    const toPoints = (change: number): number => change * singleSuccess;
    const points = results.validation.points.filter(({ benchmark }) => benchmark === id);
    const fitted = {
      y: points.map(({ fitted: { mean } }) => toPoints(mean)),
      low: points.map(({ fitted: { mean, margin } }) => toPoints(mean - margin)),
      high: points.map(({ fitted: { mean, margin } }) => toPoints(mean + margin)),
    };
    return {
      label,
      mark: 'points',
      x: points.map(({ measured }) => toPoints(measured)),
      pointLabels: points.map(({ team }) => architectureLabels[team]),
      ...(leftOut ? { y: points.map((point) => toPoints(point.leftOut)) } : fitted),
    };
  });
  return (
    <div className="report-figure">
      <Chart
        title="Change in success against a single agent: measured and simulated"
        caption={`Measured: ${paper.citation}.`}
        x={{ label: 'Measured change', unit: 'points', domain: DOMAIN }}
        y={{
          label: leftOut ? 'Simulated change, benchmark left out' : 'Simulated change, fitted',
          unit: 'points',
          domain: DOMAIN,
        }}
        series={[
          ...series,
          { label: 'Perfect agreement', x: DOMAIN, y: DOMAIN, colour: 'soft', dashed: true },
        ]}
        onSelect={leftOut ? undefined : openRun}
      />
    </div>
  );
}
