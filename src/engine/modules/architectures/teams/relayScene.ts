/** A relay's latest items as rows, which show how far each got and where a redo repaired it. */
import type { MatrixRow, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { RIGHT } from '../../../contract/work.ts';
import { MAX_STEPS } from '../../tasks/shapes.ts';
import type { History } from './shared/history.ts';
import type { TaskRun, Team } from './shared/state.ts';

const SHOWN_ITEMS = 10;

const INTACT: SceneStyle = { label: 'Intact', colour: 'blue', pale: true };
const REPAIRED: SceneStyle = { label: 'Repaired after a check', colour: 'green', glyph: '✓' };
const MOVING: SceneStyle = { label: 'In progress', colour: 'blue', glyph: '›' };
const COVERED: SceneStyle = { label: 'Another agent stood in', colour: 'ink', glyph: '–' };
const LOST: SceneStyle = { label: 'Lost', colour: 'wrong', glyph: '×' };

/** Whether each agent has one step, which continues the one before. */
const isRelay = ({ task: { steps }, agentCount }: TaskRun): boolean =>
  steps.length === Math.min(agentCount, MAX_STEPS) &&
  steps.every(({ needs }, step) => step === 0 || needs.includes(step - 1));

function createRow({ task, trail, activeTurns }: TaskRun): MatrixRow {
  const styles = new Array<SceneStyle | null>(task.steps.length).fill(null);
  for (const { agent, step, result, cause } of trail?.attempts ?? []) {
    const intact = agent === step ? INTACT : COVERED;
    if (result === RIGHT) styles[step] = styles[step] === LOST ? REPAIRED : intact;
    else styles[step] = cause === 'passedOn' ? null : LOST;
  }
  const next = styles.indexOf(null);
  if (activeTurns > 0 && next >= 0 && !styles.includes(LOST)) styles[next] = MOVING;
  return { label: `Item ${task.serial + 1}`, cells: styles.map((style) => style && { style }) };
}

export function rememberItem({ items }: History, { run }: Team): void {
  // Frozen rows are shared by snapshots.
  if (run.trail && isRelay(run)) items.set(run.task.serial, Object.freeze(createRow(run)));
  if (items.size > SHOWN_ITEMS) items.delete(Math.min(...items.keys()));
}

/** Empty unless the pipeline is a relay. */
export function relayScenes({ items }: History, run: TaskRun | null): MatrixScene[] {
  const shown = new Map(items);
  if (run && isRelay(run)) shown.set(run.task.serial, createRow(run));
  if (shown.size === 0) return [];
  const rows = [...shown.values()].slice(-SHOWN_ITEMS);
  const [{ cells }] = rows;
  const emptyRow = { label: '', cells: cells.map(() => null) };
  return [
    {
      kind: 'matrix',
      label: 'Items',
      columnTitle: 'Agents, each rewriting the last one’s work',
      columns: cells.map((_, agent) => String(agent)),
      columnAgents: [...cells.keys()],
      isDense: true,
      rows: Array.from({ length: SHOWN_ITEMS }, (_, row) => rows[row] ?? emptyRow),
    },
  ];
}
