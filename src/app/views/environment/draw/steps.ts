/** Draws the panel "Step results": a table with a row for each recent task and a column for each of its steps. */
import { range, rollups } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { NUMBERED_NAME } from '../../drawing/draw/names.ts';
import { BLUE, ORANGE } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { failureLabels } from '../../failure/roles.ts';
import { TilePainter } from '../../timeline/activities.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { isHandoff, listInputs, recentTasks, type TaskSteps } from './taskSteps.ts';

const ROW_HEIGHT = 22;
const ROW_GAP = 3;
const TILE_HEIGHT = ROW_HEIGHT - ROW_GAP;
const LABEL_WIDTH = 60;
const OUTCOME_WIDTH = 110;
const HEADER_HEIGHT = 14;
const ARC_HEIGHT = 12;
/** For dependencies that skip steps, in a panel of at least eight rows. */
const TALL_ARC_HEIGHT = 34;
const MAX_TILES = 2000;
/** Narrower columns have no room for an arrow between tiles. */
const MIN_HANDOFF_PITCH = 30;
const HANDOFF_WIDTH = 11;

/** Turns "Worker 3" into "W3". */
const abbreviate = (name: string): string => name.replace(NUMBERED_NAME, '$1$2');

/** The result's glyph and the author, as far as they fit. With one agent or several authors, it counts the tries. */
function tileText(
  data: RunData,
  { steps, authors, attempts }: TaskSteps,
  step: number,
  width: number,
): string | undefined {
  const { glyph } = steps[step];
  const author = authors[step];
  let forms: string[] = [];
  if (data.n > 1 && author !== undefined)
    forms = [data.agentName(author), abbreviate(data.agentName(author))];
  else if (attempts[step] >= 2) forms = [`${attempts[step]} tries`, `${attempts[step]}`];
  // The width of a glyph is reserved even without one, so that a column abbreviates all its names or none.
  const text = forms.find((form) => textWidth(`× ${form}`) < width - 4);
  return glyph && text ? `${glyph} ${text}` : (text ?? glyph);
}

function describeOutcome({ isSubmitted, failure }: TaskSteps): string {
  if (failure) return failureLabels[failure.causes[0].kind] ?? 'Wrong step';
  return isSubmitted ? 'Solved' : '';
}

interface Columns {
  left: number;
  /** The width of a column, including the gap to the next. */
  pitch: number;
  count: number;
}

/** A step that needs the result of another, its input. */
interface Dependency {
  input: number;
  step: number;
}

const listHints = ({ failure }: TaskSteps): string[] => (failure ? ['Click to see why the task failed'] : []);

function describeStep(data: RunData, task: TaskSteps, step: number): string[] {
  const inputs = listInputs(data, task, step).map((input) => input + 1);
  const author = task.authors[step];
  const byline = author === undefined ? '' : `, by ${data.agentName(author)}`;
  return [
    `Step ${step + 1}: ${task.steps[step].label}${byline}`,
    inputs.length > 0 ? `Depends on ${inputs.join(', ')}` : 'No dependencies',
    ...listHints(task),
  ];
}

const middleOfRow = (top: number): number => top + ROW_HEIGHT / 2 - 1;

/** The row of a task, with its top at `y`: its number, a tile for each step, and its outcome once it is submitted. */
function drawTask(
  surface: Surface,
  context: PanelContext,
  tiles: TilePainter,
  task: TaskSteps,
  columns: Columns,
  y: number,
): HitArea[] {
  const { data, palette } = context;
  const { left, pitch } = columns;
  const middle = middleOfRow(y);
  const width = pitch > 10 ? pitch - 1 : pitch;
  surface.text(`Task ${task.serial + 1}`, left - LABEL_WIDTH, middle, { fill: palette.soft });
  const areas = task.steps.map((style, step): HitArea => {
    const hasArrow = pitch >= MIN_HANDOFF_PITCH && isHandoff(data, task, step);
    const inset = hasArrow ? HANDOFF_WIDTH : 0;
    const x = left + step * pitch;
    const tile = { x: x + inset, y, width: width - inset, height: TILE_HEIGHT };
    tiles.draw(tile, style, tileText(data, task, step, pitch - HANDOFF_WIDTH));
    if (hasArrow)
      surface.path({ stroke: palette.ink, fill: palette.ink, width: 1.5 }, (path) =>
        arrow(path, x - 2, middle, x + inset - 2, middle, 6),
      );
    return { rect: tile, failure: task.failure, describe: () => describeStep(data, task, step) };
  });
  if (task.isSubmitted) areas.push(drawOutcome(surface, context, task, columns, y));
  return areas;
}

/** Writes the outcome at the end of a task's row, and frames the row if its failure is being explained. */
function drawOutcome(
  surface: Surface,
  context: PanelContext,
  task: TaskSteps,
  { left, pitch, count }: Columns,
  y: number,
): HitArea {
  const { palette } = context;
  const { failure } = task;
  const outcome = describeOutcome(task);
  const rect = { x: left + count * pitch + 6, y, width: OUTCOME_WIDTH - 6, height: TILE_HEIGHT };
  const style = { fill: palette.series[failure ? ORANGE : BLUE], bold: true };
  surface.text(`${failure ? '×' : '✓'} ${outcome}`, rect.x, middleOfRow(y), style);
  if (context.failure?.first === task.first) {
    const frame = { x: left - 3, y: y - 2, width: rect.x + rect.width - left, height: ROW_HEIGHT + 1 };
    surface.path({ stroke: palette.ink, width: 2 }, (path) => roundedRect(path, frame, 4));
  }
  return { rect, failure, describe: () => [`Task ${task.serial + 1}: ${outcome}`, ...listHints(task)] };
}

/** An arc from each input to the step that needs it, above `base`. Longer ones are higher, and end further right. */
function drawDependencies(
  surface: Surface,
  colour: string,
  dependencies: readonly Dependency[],
  { left, pitch, count }: Columns,
  base: number,
  height: number,
): void {
  for (const { input, step } of dependencies) {
    const shareOfColumns = Math.abs(step - input) / count;
    const from = left + (input + 0.6) * pitch;
    const to = left + (step + 0.15 + 0.8 * shareOfColumns) * pitch;
    const middle = (from + to) / 2;
    const top = base - height * (0.45 + 0.55 * shareOfColumns);
    const bend = Math.min(height, (middle - from) / 2);
    surface.path({ stroke: colour }, (path) => {
      path.moveTo(from, base);
      path.quadraticCurveTo(from + bend, top, middle, top);
      path.quadraticCurveTo(to - bend, top, to, base);
    });
    if (pitch >= MIN_HANDOFF_PITCH)
      surface.path({ fill: colour }, (path) => arrow(path, to - bend, top, to, base, 6));
  }
}

/** Heads each column with "Step 1", or with "1" if it is narrow. Very narrow columns have no heading. */
function drawColumnHeadings(
  surface: Surface,
  fill: string,
  { left, pitch, count }: Columns,
  y: number,
): void {
  if (pitch < 16) return;
  const prefix = pitch > 44 ? 'Step ' : '';
  const style = { fill, anchor: 'middle' } as const;
  for (const step of range(count))
    surface.text(`${prefix}${step + 1}`, left + (step + 0.5) * pitch, y, style);
}

/** The height of the band above the columns that the arcs take. */
function measureArcs(dependencies: readonly Dependency[], panelHeight: number): number {
  if (dependencies.length === 0) return 0;
  const skipsSteps = dependencies.some(({ input, step }) => step - input > 1);
  return skipsSteps && panelHeight >= 8 * ROW_HEIGHT ? TALL_ARC_HEIGHT : ARC_HEIGHT;
}

/** The newest tasks, unless a failure that is being explained is older. Then the list scrolls back to it. */
function chooseTasks(context: PanelContext, count: number): TaskSteps[] {
  const { data, failure } = context;
  const newest = recentTasks(context, count);
  if (!failure || newest.some(({ first }) => first === failure.first)) return newest;
  return recentTasks({ data, until: failure.endedAt }, count);
}

/** For screen readers: the number of steps in each state, and the outcome of each submitted task. */
function summarizeTasks(tasks: readonly TaskSteps[]): string {
  const counts = rollups(
    tasks.flatMap(({ steps }) => steps),
    (group) => group.length,
    ({ label }) => label,
  );
  const outcomes = tasks
    .filter(({ isSubmitted }) => isSubmitted)
    .map((task) => `Task ${task.serial + 1}: ${describeOutcome(task)}.`);
  return [...counts.map(([label, total]) => `${label}: ${total}.`), ...outcomes].join(' ');
}

function drawSteps(surface: Surface, rect: Rect, context: PanelContext): DrawnPanel {
  const { palette, data } = context;
  const [latest] = recentTasks(context, 1);
  if (!latest) return { areas: [], legend: [], description: 'No task has arrived.' };
  const dependencies = latest.steps.flatMap((_, step) =>
    listInputs(data, latest, step).map((input) => ({ input, step })),
  );
  const arcHeight = measureArcs(dependencies, rect.height);
  const headingsTop = rect.y + arcHeight;
  const rowsTop = headingsTop + HEADER_HEIGHT;
  const rowsThatFit = (rect.y + rect.height - rowsTop + ROW_GAP) / ROW_HEIGHT;
  const tasks = chooseTasks(context, Math.floor(clamp(rowsThatFit, 1, MAX_TILES / latest.steps.length)));
  const count = Math.max(...tasks.map(({ steps }) => steps.length));
  const pitch = clamp((rect.width - LABEL_WIDTH - OUTCOME_WIDTH) / count, 0.1, 96);
  const columns = { left: rect.x + LABEL_WIDTH, pitch, count };

  drawDependencies(surface, palette.soft, dependencies, columns, headingsTop, arcHeight);
  drawColumnHeadings(surface, palette.soft, columns, headingsTop + 6);
  const tiles = new TilePainter(surface, palette);
  const areas = tasks.flatMap((task, row) =>
    drawTask(surface, context, tiles, task, columns, rowsTop + row * ROW_HEIGHT),
  );

  const { legend } = tiles;
  if (dependencies.length > 0) legend.push({ label: 'Dependency', mark: 'arrow', colour: palette.soft });
  const hasHandoff = (task: TaskSteps): boolean => task.steps.some((_, step) => isHandoff(data, task, step));
  if (pitch >= MIN_HANDOFF_PITCH && tasks.some(hasHandoff))
    legend.push({ label: 'Handoff to another agent', mark: 'arrow', colour: palette.ink });
  return { areas, legend, description: summarizeTasks(tasks) };
}

function writeCaption({ data, until, failure }: PanelContext): string {
  const hint = !failure && data.recording.causes.at[0] <= until ? '; click a failure to see why' : '';
  return `${data.n === 1 ? 'one agent does them all' : 'who did each step'}${hint}`;
}

/** A row for each recent task and a tile for each of its steps, coloured by result, under arcs for the dependencies. */
export const stepsPanel = (context: PanelContext): Panel => ({
  title: 'Step results',
  caption: writeCaption(context),
  minHeight: ARC_HEIGHT + HEADER_HEIGHT + 2 * ROW_HEIGHT,
  maxHeight: ARC_HEIGHT + HEADER_HEIGHT + 20 * ROW_HEIGHT,
  draw: (surface, rect) => drawSteps(surface, rect, context),
  table: () => ({
    headers: ['Task', 'Started (s)', 'Outcome', 'Step', 'Result'],
    rows: recentTasks(context, Infinity)
      .reverse()
      .flatMap((task) =>
        task.steps.map(({ label }, step) => [
          task.serial + 1,
          task.startedAt,
          describeOutcome(task),
          step + 1,
          label,
        ]),
      ),
  }),
});
