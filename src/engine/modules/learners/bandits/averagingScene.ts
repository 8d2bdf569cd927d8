/** A picture of an agent's latest consensus step in cooperative UCB. No learner reads these records. */
import type { MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { formatValue, textCell, workingsScene } from '../shared/workings.ts';

/** Steps are recorded only for the first agents, and only if their messages fit the table. */
export const MAX_AGENTS_RECORDED = 64;
export const MAX_MESSAGES_SHOWN = 4;
/** With more neighbours, the rows would be too thin to read at every step. */
export const MAX_NEIGHBOURS_SHOWN = 2;

const RECEIVED: SceneStyle = { label: '', colour: 'pink', pale: true };
const RESULT: SceneStyle = { label: '', colour: 'purple', pale: true };

/** All counts are by arm, in the first state. */
export interface ReceivedCounts {
  from: number;
  counts: Float64Array;
}

export interface Averaging {
  before: Float64Array;
  received: ReceivedCounts[];
  after: Float64Array;
  ownWeight: number;
  messageWeight: number;
}

export function averagingScene(step: Averaging, agent: number, columns: readonly string[]): MatrixScene {
  const row = (label: string, counts: Float64Array, style?: SceneStyle): MatrixScene['rows'][number] => ({
    label,
    cells: Array.from(counts, (count) => textCell(formatValue(count), style)),
  });
  const weight = formatValue(step.messageWeight);
  return workingsScene({
    label: `Agent ${agent} averages with its neighbours`,
    caption: 'pull counts; rewards are averaged alike',
    columns,
    rows: [
      row(`Its own × ${formatValue(step.ownWeight)}`, step.before),
      ...step.received
        .toSorted((a, b) => a.from - b.from)
        .map(({ from, counts }) => row(`+ from agent ${from} × ${weight}`, counts, RECEIVED)),
      row('= its new count', step.after, RESULT),
    ],
  });
}
