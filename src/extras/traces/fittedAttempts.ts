/** Opens the model that was fitted to an evaluation in the Playground. */
import { isRangeOnly, representativeCurve } from '../../analysis/attempts/describe.ts';
import { type ModelReport, UNNAMED_MODEL } from '../../analysis/attempts/report.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import { teamNetwork } from '../../content/examples/teamSettings.ts';
import type { MeasuredData, PlaygroundDocument } from '../../content/schema/document.ts';

const CENTS_PER_DOLLAR = 100;

/** Rounded, and inside the range of the parameter. */
const clampRounded = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, Number(value.toPrecision(3))));

const round = (percent: number): number => Number(percent.toFixed(1));

/** The evaluation's success by number of attempts, with its forecast, to draw beside the simulated curve. */
function recordedCurve(report: ModelReport, kind: 'vote' | 'pass'): MeasuredData {
  const { model } = report;
  const x = 'attempts';
  const y = kind === 'vote' ? 'voting (%)' : 'pass@n (%)';
  return {
    name: model === UNNAMED_MODEL ? 'your evaluation' : model,
    columns: [x, y],
    rows: representativeCurve(report).map((point) => [point.n, round(point[kind] ?? 0)]),
    forecast: report.forecast.map((point) => {
      const { value, low, high } = point[kind] ?? point.pass;
      return {
        n: point.n,
        ...(!isRangeOnly(kind) && { value: round(value) }),
        low: round(low),
        high: round(high),
      };
    }),
    x,
    y,
    kind: 'score',
  };
}

/** The simulated attempts are combined by a vote or, if the evaluation has no answers to vote on, by a perfect checker. */
export function fittedDocument(report: ModelReport): PlaygroundDocument {
  const { parameters, cost } = report;
  const { accuracy, correlation, sameError, noAnswer } = parameters;
  const kind = sameError === null ? 'pass' : 'vote';
  return {
    scenario: {
      ...plainScenario,
      title: 'Attempts fitted to your evaluation',
      agents: 5,
      network: teamNetwork,
      environment: {
        id: 'attempts',
        preset: 'custom',
        accuracy: clampRounded(accuracy, 0.001, 0.999),
        correlation: clampRounded(correlation ?? 0, 0, 0.99),
        noAnswer: clampRounded(noAnswer ?? 0, 0, 1),
        ...(sameError !== null && { sameError: clampRounded(sameError, 0.001, 0.999) }),
        ...(cost !== null && { price: clampRounded(CENTS_PER_DOLLAR * cost, 0.001, 10_000) }),
      },
      architecture: { id: 'sampling', strategy: kind === 'vote' ? 'vote' : 'checker' },
    },
    commands: [],
    pinned: [],
    view: {
      main: 'scaling',
      panel: 'Votes',
      controls: ['agents', 'architecture.strategy', 'environment.accuracy', 'environment.correlation'],
      measured: recordedCurve(report, kind),
    },
  };
}
