import type { ReactNode } from 'react';
import {
  architectureLabels,
  type Benchmark,
  benchmarks,
  paper,
  publishedCoordination,
  teamIds,
} from '../../../../content/questions/architecture/paper.ts';
import type { ChartSeries, ChartSpec } from '../../../../app/views/charts/draw/types.ts';
import { Chart } from '../../../../app/views/charts/Chart.tsx';
import { CYAN, ORANGE } from '../../../../app/views/drawing/draw/palette.ts';

/** One series per team: its measured change in success on each benchmark, at the x that `position` gives. */
const changesBy = (position: (benchmark: Benchmark) => number): ChartSeries[] =>
  teamIds.map((team) => ({
    label: architectureLabels[team],
    mark: 'points',
    x: benchmarks.map(position),
    y: benchmarks.map(({ changes }) => changes[team]),
    // All teams' points for a benchmark share their x, so one label is enough.
    pointLabels: team === 'independent' ? benchmarks.map(({ label }) => label) : undefined,
  }));

function amplification(label: string, key: 'traceAmplification' | 'errorAmplification'): ChartSeries {
  const y = teamIds.map((team) => publishedCoordination[team][key]);
  return { label, mark: 'points', x: [...teamIds.keys()], y, pointLabels: y.map((value) => `${value}×`) };
}

const changeAxis = {
  label: 'Measured change against a single agent',
  unit: '%',
  domain: [-80, 100],
} as const;

const effects: { chart: ChartSpec; claim: string; caveat: string }[] = [
  {
    chart: {
      title: 'Capability saturation',
      x: { label: 'Single-agent success', unit: '%', domain: [25, 70] },
      y: changeAxis,
      series: changesBy(({ singleSuccess }) => 100 * singleSuccess),
      markers: [{ x: 45, label: '45% threshold' }],
    },
    claim: 'Teams stop helping once a single agent solves about 45% of the tasks.',
    caveat:
      'This is a rule of thumb. Within single benchmarks the threshold ranges from 28% to 72%, and regression to the mean inflates the effect.',
  },
  {
    chart: {
      title: 'Tool-coordination trade-off',
      x: { label: 'Tools available', domain: [0, 18] },
      y: changeAxis,
      series: changesBy(({ tools }) => tools),
    },
    claim: 'Tasks with many tools suffer more from coordination overhead.',
    caveat:
      'It is a regression term that rests on one many-tool benchmark, and the raw changes show no trend. The simulation has no such mechanism.',
  },
  {
    chart: {
      title: 'Error amplification',
      x: {
        label: 'Architecture',
        domain: [-0.5, 3.5],
        ticks: [...teamIds.keys()],
        format: (i) => architectureLabels[teamIds[i]] ?? '',
      },
      y: { label: 'Errors relative to a single agent', unit: '×', domain: [0, 20] },
      series: [
        { ...amplification('Trace level (published)', 'traceAmplification'), colour: CYAN },
        { ...amplification('Task level (recomputed)', 'errorAmplification'), colour: ORANGE },
      ],
    },
    claim: 'Independent agents amplify errors 17.2×; an orchestrator limits this to 4.4×.',
    caveat: 'Version 3 describes these as trace-level figures. Failed tasks rise only 1.30× and 1.11×.',
  },
];

/** The paper's three headline effects. Nothing here is simulated. */
export function EffectsView(): ReactNode {
  return (
    <>
      <div className="report-columns">
        {effects.map(({ chart, claim, caveat }) => (
          <div key={chart.title} className="report-stack architecture-effect">
            <div className="report-figure">
              <Chart {...chart} caption={`Data: ${paper.citation}. ${caveat}`} />
            </div>
            <p>
              <strong>Published claim (v2).</strong> {claim}
            </p>
            <p>
              <strong>Caveat.</strong> {caveat}
            </p>
          </div>
        ))}
      </div>
      <p className="report-note">
        Version 2 also reports that its regression selects the best architecture for 87% of unseen
        configurations. Recomputed from its data, it picks the exact winner in 18 of 36, and chooses correctly
        between one agent and a team in 31 of 36.
      </p>
    </>
  );
}
