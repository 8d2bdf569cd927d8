/** What a step, a prediction and the list of goals start with in the editor. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { timeAfter } from '../../../document/links/pacing.ts';
import {
  actionLabels,
  type Goal,
  MAX_TITLE_LENGTH,
  type Prediction,
  type Stage,
  type Step,
  type StepAction,
} from '../../../teaching/lessons/lesson.ts';
import { MAX_AGENTS } from '../../../content/overview/systems.ts';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import {
  agentsParameter,
  type Catalog,
  isSameValue,
  modulesOf,
  parametersOf,
} from '../../../document/parameters.ts';
import { chartsOf, comparedPicture, controlsOf, metricOfChart } from '../../../document/presentation.ts';
import { stageChoices } from '../../share/store/choices.ts';

/** Seconds of playback for which a class can wait. Every example makes its point sooner. */
const VERDICT_WAIT_SECONDS = 10;

/** A tour's step offers only the control of its action. */
export const newStep = (title: string, stage: Stage, catalog: Catalog, isTour = false): Step => ({
  title: title.slice(0, MAX_TITLE_LENGTH),
  ...stage,
  controls: isTour ? [] : stageChoices(stage, catalog)?.suggested,
});

/** For a lesson that becomes a tour. Controls that the author has chosen stay. */
export const withoutUsualControls = (step: Step, catalog: Catalog): Step =>
  step.playground && isSameValue(step.controls, stageChoices(step, catalog)?.suggested)
    ? { ...step, controls: [] }
    : step;

/**
 * The simulated time at which to tell the student whether a prediction was right. Absent if the timeline ends
 * first, or if the pace (simulated seconds per second of playback) is not known.
 */
function suggestVerdictTime({ view }: PlaygroundDocument): number | undefined {
  const { pace, speed = 1, time, start = 0, duration = Infinity } = view;
  if (!pace) return undefined;
  const opensAt = time ?? start;
  const seconds = Number(timeAfter(view, VERDICT_WAIT_SECONDS * speed, opensAt).toPrecision(2));
  return seconds && seconds < duration ? seconds : undefined;
}

export const newAction = ({ playground }: Step): StepAction => ({
  label: 'Agents',
  set: { agents: playground ? 2 * playground.scenario.agents : MAX_AGENTS },
});

/** A prediction that opens on the scenario's own picture. */
export function newPrediction({ playground }: Step, catalog: Catalog): Prediction {
  const blank = { prompt: 'What will happen?', options: ['', ''], answer: 0 };
  if (!playground) return blank;
  const { main } = playground.view;
  const own = main === 'compare' ? comparedPicture(catalog, playground) : main;
  const picture = own === 'environment' || own === 'stage' ? own : 'network';
  return { ...blank, picture, verdictAt: suggestVerdictTime(playground) };
}

/** Every quantity of a run that a goal can bound, by heading. What the student sees comes first. */
export function listQuantities(
  step: Stage & { playground: PlaygroundDocument },
  metrics: readonly MetricInfo[],
  catalog: Catalog,
): [heading: string, goals: Goal[]][] {
  const { playground, controls = controlsOf(catalog, playground) } = step;
  const measured = metrics.map(({ id, label, unit }): Goal => ({ label, kind: 'metric', id, unit }));
  const parameters = [
    agentsParameter(catalog, playground.scenario),
    ...modulesOf(catalog, playground.scenario).flatMap(parametersOf),
  ].flatMap(({ path, param }): Goal[] =>
    param.kind === 'number' ? [{ label: param.label, kind: 'parameter', id: path, unit: param.unit }] : [],
  );
  const charted = chartsOf(catalog, playground).flatMap(
    (chart) => measured.find(({ id }) => id === metricOfChart(chart)) ?? [],
  );
  const groups: [string, Goal[]][] = [
    ['Charted', [...new Set(charted)]],
    ['Controls', parameters.filter(({ id }) => controls.includes(id))],
    ['Other metrics', measured.filter((goal) => !charted.includes(goal))],
    ['Other parameters', parameters.filter(({ id }) => !controls.includes(id))],
    ['Actions', Object.entries(actionLabels).map(([id, label]) => ({ label, kind: 'action', id }))],
  ];
  return groups.filter(([, goals]) => goals.length > 0);
}
