/** Opens the model that was fitted to an evaluation in the Playground. */
import { representativeCurve } from '../../analysis/attempts/describe.ts';
import { type ModelReport, UNNAMED_MODEL } from '../../analysis/attempts/report.ts';
import { teamNetwork } from '../examples/teamSettings.ts';
import { encodeLink } from './link.ts';

const CENTS_PER_DOLLAR = 100;

/** Rounded, and inside the range of the parameter. */
const fit = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, Number(value.toPrecision(3))));

const round = (percent: number): number => Number(percent.toFixed(1));

/** A vote, or a perfect checker if there are no answers to vote on, with the recorded curve and its forecast beside its Scaling. */
export function fittedModelLink(report: ModelReport): string {
  const { model, parameters, cost } = report;
  const { accuracy, correlation, sameError, noAnswer } = parameters;
  const kind = sameError === null ? 'pass' : 'vote';
  const [x, y] = ['attempts', kind === 'vote' ? 'voting (%)' : 'pass@n (%)'];
  return encodeLink({
    scenario: {
      version: 1,
      title: 'Attempts fitted to your evaluation',
      seed: 1,
      agents: 5,
      topology: { id: 'complete' },
      network: teamNetwork,
      protocol: { id: 'flooding' },
      environment: {
        id: 'attempts',
        preset: 'custom',
        accuracy: fit(accuracy, 0.001, 0.999),
        correlation: fit(correlation ?? 0, 0, 0.99),
        noAnswer: fit(noAnswer ?? 0, 0, 1),
        ...(sameError !== null && { sameError: fit(sameError, 0.001, 0.999) }),
        ...(cost !== null && { price: fit(CENTS_PER_DOLLAR * cost, 0.001, 10_000) }),
      },
      architecture: { id: 'sampling', strategy: kind === 'vote' ? 'vote' : 'checker' },
    },
    commands: [],
    pinned: [],
    view: {
      main: 'scaling',
      panel: 'Votes',
      controls: ['agents', 'architecture.strategy', 'environment.accuracy', 'environment.correlation'],
      measured: {
        name: model === UNNAMED_MODEL ? 'your evaluation' : model,
        columns: [x, y],
        rows: representativeCurve(report).map((point) => [point.n, round(point[kind] ?? 0)]),
        forecast: report.forecast.map((point) => {
          const { value, low, high } = point[kind] ?? point.pass;
          return { n: point.n, value: round(value), low: round(low), high: round(high) };
        }),
        x,
        y,
        kind: 'score',
      },
    },
  });
}
