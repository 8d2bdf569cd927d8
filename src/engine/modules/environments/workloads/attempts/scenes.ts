/**
 * A plot of each model's success probability against task difficulty, with a dot for each of the latest
 * tasks. A task's `rank` is its place among all tasks, from 0 for the hardest to 1 for the easiest.
 */
import { formatQuantity, formatShare } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import type { Answer } from '../../../../contract/task.ts';
import { successAt } from './difficulty.ts';
import { modelsOf, type Values } from './params.ts';
import { presets } from './presets.ts';
import type { AttemptsState, FinishedTask } from './state.ts';

const SHOWN_TASKS = 60;
const CURVE_POINTS = 100;

const OUTCOMES: Readonly<Record<FinishedTask['outcome'], SceneStyle>> = {
  solved: { label: 'Solved', colour: 'blue', pale: true, glyph: '✓' },
  notChosen: { label: 'Found but not chosen', colour: 'ochre', pale: true, glyph: '!' },
  notFound: { label: 'Nobody found it', colour: 'wrong', glyph: '×' },
};

/** Keeps the task that was just answered for the picture. */
export function rememberTask(state: AttemptsState, { model }: Values, { right, attempts }: Answer): void {
  const { count = 0, correct = 0, cost = 0 } = attempts ?? {};
  if (count === 0) return;
  const failure = correct > 0 ? 'notChosen' : 'notFound';
  const task: FinishedTask = {
    number: state.answered,
    rank: model === 'strong' ? state.strongRank : state.rank,
    count,
    correct,
    cost,
    outcome: right ? 'solved' : failure,
  };
  // Frozen items are shared by snapshots.
  state.recent.push(Object.freeze(task));
  if (state.recent.length > SHOWN_TASKS) state.recent.shift();
}

function modelCurve(state: AttemptsState, values: Values, role: 'cheap' | 'strong'): PlotLine {
  const isCheap = role === 'cheap';
  const model = modelsOf(values)[role];
  const table = isCheap ? state.cheapTable : state.strongTable;
  // A preset is a benchmark with recorded results of real models. One without a strong model uses its cheap one twice.
  const recorded = values.preset === 'custom' ? undefined : presets[values.preset];
  const title = (recorded?.[role] ?? recorded?.cheap)?.name ?? `The ${role} model`;
  const name = recorded?.strong ? `${title} (${role})` : title;
  const price = formatQuantity(isCheap ? values.price : values.strongPrice, '¢');
  return {
    positions: Array.from({ length: CURVE_POINTS }, (_, i) => {
      const rank = (i + 0.5) / CURVE_POINTS;
      return [100 * rank, 100 * successAt(model, table, rank)];
    }),
    style: {
      label: `${name}: ${formatShare(model.accuracy, 1)} correct, ${price} a try`,
      colour: isCheap ? 'ink' : 'purple',
    },
    look: values.model === role || values.model === 'mixed' ? undefined : 'dashed',
  };
}

const describeTask = ({ number, correct, count, cost }: FinishedTask): string =>
  `task ${number}: ${correct} of ${count} correct, for ${formatQuantity(cost, '¢')}`;

export function scenes(state: AttemptsState, _host: Host, values: Values): PlotScene[] {
  const latest = state.recent.at(-1);
  if (!latest) return [];
  const hasStrong = values.preset === 'custom' || presets[values.preset].strong !== undefined;
  const roleInUse = values.model === 'strong' ? 'strong' : 'cheap';
  const roles: readonly ('cheap' | 'strong')[] = hasStrong ? ['strong', 'cheap'] : [roleInUse];
  const points = state.recent.map(
    (task): PlotPoint => ({
      name: `${OUTCOMES[task.outcome].label}, ${describeTask(task)}`,
      at: [100 * task.rank, (100 * task.correct) / task.count],
      style: OUTCOMES[task.outcome],
      size: task === latest ? 'large' : undefined,
    }),
  );
  return [
    {
      kind: 'plot',
      label: 'Task difficulty',
      caption:
        points.length > 1
          ? `the last ${points.length} tasks; the large dot is ${describeTask(latest)}`
          : describeTask(latest),
      x: { label: 'Tasks, from hardest to easiest (percentile)', range: [0, 100] },
      y: { label: 'Correct attempts', unit: '%', range: [0, 100] },
      lines: roles.map((role) => modelCurve(state, values, role)),
      points,
    },
  ];
}
