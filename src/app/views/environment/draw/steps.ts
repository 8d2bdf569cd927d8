import { bisectLeft, bisectRight, range, rollups } from 'd3';
import { OPEN, WORKING } from '../../../../engine/contract/work.ts';
import { type Failure, findFailure } from '../../../session/failures.ts';
import type { RunData } from '../../../session/runData.ts';
import { NUMBERED_NAME } from '../../drawing/draw/names.ts';
import { BLUE, ORANGE } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { failureLabels } from '../../failure/roles.ts';
import { resultStyle, TilePainter, type TileStyle, WORKING_STYLE } from '../../timeline/activities.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';

const ROW_HEIGHT = 22;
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
const SEVERAL_AUTHORS = -1;

export interface TaskSteps {
  serial: number;
  startedAt: number;
  /** The recording's number for the task's first step. */
  first: number;
  steps: TileStyle[];
  /** By step: the one agent that has worked on it, or SEVERAL_AUTHORS. */
  authors: (number | undefined)[];
  /** By step: the attempts that have started. */
  attempts: number[];
  isSubmitted: boolean;
  failure?: Failure;
}

/** The latest tasks, newest first. A step shows its submitted result, or else the latest work on it. */
export function recentTasks(
  { data, until }: Pick<PanelContext, 'data' | 'until'>,
  count: number,
): TaskSteps[] {
  const { tasks, activities, submissions } = data.recording;
  const end = bisectRight(tasks.at, until);
  const rows = range(Math.max(0, end - count), end);
  const since = tasks.at[rows[0]] ?? until;
  const styles = new Map<number, TileStyle>();
  const authors = new Map<number, number>();
  const attempts = new Map<number, number>();
  data.forEachActivity(since, until, (row) => {
    if (activities.account[row] !== WORKING) return;
    const [piece, agent] = [activities.piece[row], activities.agent[row]];
    authors.set(piece, (authors.get(piece) ?? agent) === agent ? agent : SEVERAL_AUTHORS);
    if (activities.from[row] <= until) attempts.set(piece, (attempts.get(piece) ?? 0) + 1);
    if (activities.to[row] > until) styles.set(piece, WORKING_STYLE);
    else if (activities.result[row] !== OPEN) styles.set(piece, resultStyle(activities.result[row]));
  });
  const submitted = new Set<number>();
  for (let row = bisectLeft(submissions.at, since); submissions.at[row] <= until; row++) {
    styles.set(submissions.piece[row], resultStyle(submissions.result[row]));
    submitted.add(submissions.piece[row]);
  }
  return rows.reverse().map((row) => {
    const first = tasks.first[row];
    const pieces = range(first, first + tasks.steps[row]);
    return {
      serial: tasks.serial[row],
      startedAt: tasks.at[row],
      first,
      steps: pieces.map((piece) => styles.get(piece) ?? resultStyle(OPEN)),
      authors: pieces.map((piece) => authors.get(piece)),
      attempts: pieces.map((piece) => attempts.get(piece) ?? 0),
      isSubmitted: submitted.has(first),
      failure: submitted.has(first) ? findFailure(data.recording, first, until) : undefined,
    };
  });
}

const listInputs = ({ recording }: RunData, { first }: TaskSteps, step: number): number[] =>
  (recording.needs[first + step] ?? []).map((piece) => piece - first);

/** Whether a step continues from the one before it, and another agent did that one. */
function isHandoff(data: RunData, task: TaskSteps, step: number): boolean {
  const [before = SEVERAL_AUTHORS, after = SEVERAL_AUTHORS] = [task.authors[step - 1], task.authors[step]];
  const inputs = listInputs(data, task, step);
  return before >= 0 && after >= 0 && before !== after && inputs.length === 1 && inputs[0] === step - 1;
}

const abbreviate = (name: string): string => name.replace(NUMBERED_NAME, '$1$2');

/** The result's glyph and the author, as far as they fit. With one agent or several authors, it counts the tries. */
function tileText(
  data: RunData,
  { steps, authors, attempts }: TaskSteps,
  step: number,
  width: number,
): string | undefined {
  const { glyph } = steps[step];
  const author = authors[step] ?? SEVERAL_AUTHORS;
  const hasName = data.n > 1 && author >= 0;
  if (!hasName && attempts[step] < 2) return glyph;
  const forms = hasName
    ? [data.agentName(author), abbreviate(data.agentName(author))]
    : [`${attempts[step]} tries`, `${attempts[step]}`];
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
  pitch: number;
  count: number;
}

function drawTask(
  surface: Surface,
  context: PanelContext,
  tiles: TilePainter,
  task: TaskSteps,
  { left, pitch, count }: Columns,
  y: number,
): HitArea[] {
  const { data, palette } = context;
  const { failure } = task;
  const middle = y + ROW_HEIGHT / 2 - 1;
  const hint = failure ? ['Click to see why the task failed'] : [];
  surface.text(`Task ${task.serial + 1}`, left - LABEL_WIDTH, middle, { fill: palette.soft, size: 11 });
  const areas = task.steps.map((style, step): HitArea => {
    const inset = pitch >= MIN_HANDOFF_PITCH && isHandoff(data, task, step) ? HANDOFF_WIDTH : 0;
    const x = left + step * pitch;
    const tile = { x: x + inset, y, width: (pitch > 10 ? pitch - 1 : pitch) - inset, height: ROW_HEIGHT - 3 };
    tiles.draw(tile, style, tileText(data, task, step, pitch - HANDOFF_WIDTH));
    if (inset > 0)
      surface.path({ stroke: palette.ink, fill: palette.ink, width: 1.5 }, (path) =>
        arrow(path, x - 2, middle, x + inset - 2, middle, 6),
      );
    const describe = (): string[] => {
      const inputs = listInputs(data, task, step).map((input) => input + 1);
      const author = task.authors[step] ?? SEVERAL_AUTHORS;
      return [
        `Step ${step + 1}: ${style.label}${author >= 0 ? `, by ${data.agentName(author)}` : ''}`,
        inputs.length > 0 ? `Depends on ${inputs.join(', ')}` : 'No dependencies',
        ...hint,
      ];
    };
    return { rect: tile, failure, describe };
  });
  if (!task.isSubmitted) return areas;
  const outcome = describeOutcome(task);
  const rect = { x: left + count * pitch + 6, y, width: OUTCOME_WIDTH - 6, height: ROW_HEIGHT - 3 };
  const style = { fill: palette.series[failure ? ORANGE : BLUE], bold: true };
  surface.text(`${failure ? '×' : '✓'} ${outcome}`, rect.x, middle, style);
  if (context.failure?.first === task.first)
    surface.path({ stroke: palette.ink, width: 2 }, (path) =>
      roundedRect(
        path,
        { x: left - 3, y: y - 2, width: rect.x + rect.width - left, height: ROW_HEIGHT + 1 },
        4,
      ),
    );
  return [...areas, { rect, failure, describe: () => [`Task ${task.serial + 1}: ${outcome}`, ...hint] }];
}

/** An arrow from each input to the step that needs it. Longer ones are higher, and end further right. */
function drawDependencies(
  surface: Surface,
  colour: string,
  arcs: readonly number[][],
  { left, pitch, count }: Columns,
  base: number,
  height: number,
): void {
  for (const [input, step] of arcs) {
    const reach = Math.abs(step - input) / count;
    const [from, to] = [left + (input + 0.6) * pitch, left + (step + 0.15 + 0.8 * reach) * pitch];
    const [middle, top] = [(from + to) / 2, base - height * (0.45 + 0.55 * reach)];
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

function drawSteps(surface: Surface, rect: Rect, context: PanelContext): DrawnPanel {
  const { palette, data } = context;
  const [latest] = recentTasks(context, 1);
  if (!latest) return { areas: [], legend: [], description: 'No task has arrived.' };
  const arcs = latest.steps.flatMap((_, step) =>
    listInputs(data, latest, step).map((input) => [input, step]),
  );
  const isTall = rect.height >= 8 * ROW_HEIGHT && arcs.some(([input, step]) => step - input > 1);
  const arcHeight = isTall ? TALL_ARC_HEIGHT : ARC_HEIGHT;
  const arcBase = rect.y + (arcs.length > 0 ? arcHeight : 0);
  const top = arcBase + HEADER_HEIGHT;
  const rows = Math.floor(
    clamp((rect.y + rect.height - top + 3) / ROW_HEIGHT, 1, MAX_TILES / latest.steps.length),
  );
  const { failure } = context;
  const newest = recentTasks(context, rows);
  // An explained failure that is older than these rows scrolls the list back to it.
  const isScrolled = failure && !newest.some(({ first }) => first === failure.first);
  const tasks = isScrolled ? recentTasks({ data, until: failure.endedAt }, rows) : newest;
  const count = Math.max(...tasks.map(({ steps }) => steps.length));
  const left = rect.x + LABEL_WIDTH;
  const pitch = clamp((rect.width - LABEL_WIDTH - OUTCOME_WIDTH) / count, 0.1, 96);
  drawDependencies(surface, palette.soft, arcs, { left, pitch, count }, arcBase, arcHeight);
  const heading = { fill: palette.soft, size: 11, anchor: 'middle' } as const;
  if (pitch >= 16)
    for (const step of range(count))
      surface.text(
        `${pitch > 44 ? 'Step ' : ''}${step + 1}`,
        left + (step + 0.5) * pitch,
        arcBase + 6,
        heading,
      );
  const tiles = new TilePainter(surface, palette);
  const areas = tasks.flatMap((task, row) =>
    drawTask(surface, context, tiles, task, { left, pitch, count }, top + row * ROW_HEIGHT),
  );
  const { legend } = tiles;
  if (arcs.length > 0) legend.push({ label: 'Dependency', mark: 'arrow', colour: palette.soft });
  if (
    pitch >= MIN_HANDOFF_PITCH &&
    tasks.some((task) => task.steps.some((_, step) => isHandoff(data, task, step)))
  )
    legend.push({ label: 'Handoff to another agent', mark: 'arrow', colour: palette.ink });
  const counts = rollups(
    tasks.flatMap(({ steps }) => steps),
    (group) => group.length,
    ({ label }) => label,
  );
  const outcomes = tasks
    .filter(({ isSubmitted }) => isSubmitted)
    .map((task) => `Task ${task.serial + 1}: ${describeOutcome(task)}.`);
  return {
    areas,
    legend,
    description: [...counts.map(([label, total]) => `${label}: ${total}.`), ...outcomes].join(' '),
  };
}

function describeSteps({ data, until, failure }: PanelContext): string {
  const hint = !failure && data.recording.causes.at[0] <= until ? '; click a failure to see why' : '';
  return `${data.n === 1 ? 'one agent does them all' : 'who did each step'}${hint}`;
}

/** A row for each recent task and a tile for each of its steps, coloured by result, under arcs for the dependencies. */
export const stepsPanel = (context: PanelContext): Panel => ({
  title: 'Step results',
  caption: describeSteps(context),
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
