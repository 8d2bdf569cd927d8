/** The times of the latest runs as columns, which set the run in the graph beside the average of all. */
import { formatQuantity } from '../../../../contract/format.ts';
import type { PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { copyStyles } from '../../../../contract/workflowPicture.ts';
import type { WorkflowState } from './state.ts';

const MAX_RUNS = 24;
/** In columns. */
const BAR_WIDTH = 0.74;
const LABEL_WIDTH = 8;
/** Leaves room for a label above the highest column. */
const HEADROOM = 1.15;

const EARLIER: SceneStyle = { label: '', colour: 'blue', pale: true };
const SHOWN: SceneStyle = { ...copyStyles.critical, label: '' };
const RUNNING: SceneStyle = { label: '', colour: 'blue', isMissing: true };

export function noteEndedRun({ history, run, serial }: WorkflowState): void {
  history.push({ serial, seconds: run.seconds, hasFailed: run.hasFailed });
  if (history.length > MAX_RUNS) history.shift();
}

/** A flat tile, because a line would lie behind the columns. */
const drawAverage = (seconds: number, top: number): PlotPoint => ({
  name: `Average of all runs, ${formatQuantity(seconds, 's')}`,
  at: [(MAX_RUNS + 1) / 2, seconds],
  style: SHOWN,
  size: 'tile',
  room: [MAX_RUNS + 1, top / 40],
});

export function historyScene(state: WorkflowState, now: number, shownSerial: number): PlotScene {
  const { history, isRunning, startedAt, runs } = state;
  const columns = history.map(({ serial, seconds, hasFailed }) => {
    const style: SceneStyle = serial === shownSerial ? SHOWN : EARLIER;
    return { serial, seconds, style: hasFailed ? copyStyles.failed : style };
  });
  if (isRunning) columns.push({ serial: state.serial, seconds: now - startedAt, style: RUNNING });
  const means = runs > 0 ? [state.seconds / runs] : [];
  const top = Math.max(...means, ...columns.map(({ seconds }) => seconds)) || 1;
  const points = columns.map(
    ({ serial, seconds, style }, place): PlotPoint => ({
      name: `Run ${serial + 1}, ${formatQuantity(seconds, 's')}`,
      at: [place + 0.5, seconds / 2],
      style,
      size: 'tile',
      room: [BAR_WIDTH, seconds],
    }),
  );
  const shown = columns.findIndex(({ serial }) => serial === shownSerial);
  const labelY = Math.max(
    ...means,
    ...columns.slice(Math.max(0, shown - 1), shown + 2).map(({ seconds }) => seconds),
  );
  return {
    kind: 'plot',
    label: 'Latest runs',
    main: true,
    yields: true,
    isFooter: true,
    x: { range: [-LABEL_WIDTH, MAX_RUNS + 2] },
    y: { range: [0, HEADROOM * top] },
    lines: [],
    points: [...points, ...means.map((mean) => drawAverage(mean, top))],
    landmarks: [
      ...means.map((mean) => ({
        at: [-0.55 * LABEL_WIDTH, mean] as const,
        text: `Average ${formatQuantity(mean, 's', 2)}`,
        colour: SHOWN.colour,
        isLarge: true,
      })),
      {
        at: [shown + 0.5, labelY + (HEADROOM - 1) * top],
        text: `Run ${shownSerial + 1}`,
        colour: SHOWN.colour,
      },
    ],
  };
}
