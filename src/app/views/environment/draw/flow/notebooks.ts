/** Two rows of agents, each with its notebook. New notes cross the lane between the rows. */
import { greatest, range } from 'd3';
import { MISSING_NOTE, RIGHT_NOTE, WRONG_NOTE } from '../../../../../engine/contract/flowPicture.ts';
import { adjacent } from '../../../../../engine/contract/graph.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { asSample, type LegendItem } from '../../../drawing/draw/legend.ts';
import { bend, type Course, type Marks, pointAlong, traceCourse } from '../../../drawing/draw/marks.ts';
import { agentLook, mix, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle, cross, roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, padRect, type Point, type Rect, type Size } from '../../../drawing/draw/surface.ts';
import { agentArea, type PanelContext } from '../panel.ts';
import { type FlowLayout, type FlowOf, noteSample } from './shared.ts';

type Grades = readonly number[];

/** An agent's disc, and the box of its notebook. */
interface Desk extends Place {
  book: Rect;
}

/** How the notes of one notebook are arranged. `pitch` is in pixels. */
interface Page {
  columns: number;
  rows: number;
  pitch: number;
}

/** The most of the picture's height that one row of notebooks takes. */
const BOOK_SHARE = 0.29;
const MAX_PITCH = 20;
/** The margin of a notebook, and the gap between two, in notes. */
const [MARGIN, GAP] = [0.3, 0.6];
/** A complete graph's links are drawn among at most this many agents, since more would fill the lane. */
const MAX_LINKED_AGENTS = 16;
/** About as many notes as travel at once. */
const BUDGET = 20;
/** In seconds of playback. */
const MIN_FLIGHT_SECONDS = 1;
/** The share of its course that a note skips at each end, where it would be hidden by an agent. */
const CLEARANCE = 0.14;
const TRAIL_STEPS = 10;

const countOf = (grades: Grades, wanted: number): number => grades.filter((grade) => grade === wanted).length;

const describeNotes = (grades: Grades): string =>
  `${countOf(grades, RIGHT_NOTE)} right, ${countOf(grades, WRONG_NOTE)} wrong, ${countOf(grades, MISSING_NOTE)} missing`;

/** The arrangement in which the notes are largest. */
function planPage(kinds: number, { width, height }: Size): Page {
  const pages = range(1, kinds + 1).map((columns) => {
    const rows = Math.ceil(kinds / columns);
    const pitch = Math.min(width / (columns + 2 * MARGIN + GAP), height / (rows + 2 * MARGIN));
    return { columns, rows, pitch };
  });
  const best = greatest(pages, ({ pitch }) => pitch) ?? pages[0];
  return { ...best, pitch: Math.min(MAX_PITCH, best.pitch) };
}

/** Clockwise from the top left, so that the neighbours on a ring sit side by side. */
function placeDesks(rect: Rect, count: number, { columns, rows, pitch }: Page): Desk[] {
  const perRow = Math.ceil(count / 2);
  const [width, height] = [columns, rows].map((notes) => (notes + 2 * MARGIN) * pitch);
  const radius = clamp(0.11 * width, 2.5, 9);
  return range(count).map((agent) => {
    const isTop = agent < perRow;
    const column = isTop ? agent : 2 * perRow - 1 - agent;
    const x = rect.x + (rect.width * (column + 0.5)) / perRow;
    const top = isTop ? rect.y : rect.y + rect.height - height;
    const y = isTop ? top + height + 0.8 * radius : top - 0.8 * radius;
    return { x, y, radius, book: { x: x - width / 2, y: top, width, height } };
  });
}

/** Between agents of one row, a link bows into the lane. */
function findCourse(from: Point, to: Point, laneY: number): Course {
  const x = (from.x + to.x) / 2;
  const reach = from.y === to.y ? Math.min(1.6, Math.abs(from.x - to.x) / Math.abs(laneY - from.y) / 3) : 1;
  return bend(from, { x, y: from.y + reach * (laneY - from.y) }, to);
}

function drawNote(marks: Marks, at: Point, grade: number, size: number): void {
  if (grade !== MISSING_NOTE) return marks.piece(at, grade === WRONG_NOTE ? 'lost' : 'done', size);
  const box = { x: at.x - size / 2, y: at.y - size / 2, width: size, height: size };
  marks.surface.path({ fill: colourOfMissing(marks) }, (path) => roundedRect(path, box, size / 4));
}

const colourOfMissing = ({ palette }: Marks): string => mix(palette.paper, palette.muted, 0.2);

function drawDesk(
  marks: Marks,
  { x, y, radius, book }: Desk,
  grades: Grades,
  { columns, pitch }: Page,
): void {
  const { surface, palette } = marks;
  surface.path({ fill: palette.paper, stroke: palette.muted }, (path) =>
    roundedRect(path, book, 0.45 * pitch),
  );
  for (const [kind, grade] of grades.entries()) {
    const at = {
      x: book.x + pitch * (MARGIN + 0.5 + (kind % columns)),
      y: book.y + pitch * (MARGIN + 0.5 + Math.floor(kind / columns)),
    };
    drawNote(marks, at, grade, 0.86 * pitch);
  }
  surface.path(agentLook(palette, palette.soft), (path) => circle(path, x, y, radius));
}

function drawLinks({ surface, palette }: Marks, { data }: PanelContext, desks: Desk[], laneY: number): void {
  const stride = data.graph.complete ? Math.ceil(desks.length / MAX_LINKED_AGENTS) : 1;
  const linked = range(0, desks.length, stride);
  surface.path({ stroke: palette.muted, width: 0.75, opacity: data.graph.complete ? 0.22 : 0.6 }, (path) => {
    for (const a of linked)
      for (const b of linked)
        if (b < a && adjacent(data.graph, a, b)) traceCourse(path, findCourse(desks[a], desks[b], laneY));
  });
}

/** The recorded messages, each as a note at the end of its trail. Returns their entry in the legend. */
function drawTraffic(marks: Marks, context: PanelContext, desks: Desk[], laneY: number): LegendItem[] {
  const { surface, palette } = marks;
  const { data, time, playback } = context;
  const { from, to, wrong, count } = data.recording.messages;
  if (!playback || count === 0) return [];
  const drawn = new Uint8Array(data.n).fill(1, 0, desks.length);
  const minDuration = MIN_FLIGHT_SECONDS * playback.rate;
  const options = { time, minDuration, exact: playback.isExact, onScreen: drawn, recipients: drawn };
  const flights = playback.sampler
    .sampleMarks(options, BUDGET, playback.isPlaying)
    .filter(({ row, state }) => state !== 'arrived' && drawn[from[row]])
    .map(({ row, state, progress }) => ({
      row,
      state,
      progress: CLEARANCE + (1 - 2 * CLEARANCE) * progress,
      course: findCourse(desks[from[row]], desks[to[row]], laneY),
    }));
  for (const { row, progress, course } of flights) {
    const trail = range(TRAIL_STEPS + 1).map((step) => pointAlong(course, (progress * step) / TRAIL_STEPS));
    const stroke = wrong[row] ? palette.series[ORANGE] : palette.live;
    surface.path({ stroke, width: 1.25, opacity: 0.42 }, (path) => traceCourse(path, trail));
  }
  for (const { row, progress, course, state } of flights) {
    const tip = pointAlong(course, progress);
    if (state === 'dropped')
      surface.path({ stroke: palette.soft, width: 2 }, (path) => cross(path, tip.x, tip.y, 4));
    else drawNote(marks, tip, wrong[row] ? WRONG_NOTE : RIGHT_NOTE, 0.7 * marks.pieceSize);
  }
  const entry: LegendItem = { label: 'Note on its way', mark: 'line', colour: palette.live };
  return [asSample(entry, playback.sampler.sampling * data.messageSampling, 'messages')];
}

export const notebooksLayout: FlowLayout<FlowOf<'notebooks'>> = {
  aspect: 1.15,
  minHeight: 96,
  draw(marks, room, { note, notebooks }, context) {
    const noteRoom = 1.45 * marks.noteSize;
    const rect = { ...room, y: room.y + noteRoom, height: Math.max(1, room.height - noteRoom - 1) };
    const page = planPage(notebooks[0].length, {
      width: rect.width / Math.ceil(notebooks.length / 2),
      height: BOOK_SHARE * rect.height,
    });
    const desks = placeDesks(rect, notebooks.length, page);
    const laneY = rect.y + rect.height / 2;
    marks.note(note, { x: room.x, y: room.y + 0.6 * marks.noteSize }, room.width);
    drawLinks(marks, context, desks, laneY);
    const traffic = drawTraffic(marks, context, desks, laneY);
    for (const [agent, desk] of desks.entries()) drawDesk(marks, desk, notebooks[agent], page);
    return {
      areas: desks.flatMap((desk, agent) => {
        const [disc] = agentArea(context, agent, desk, `Notes: ${describeNotes(notebooks[agent])}`);
        return [{ ...disc, rect: padRect(desk.book, 1), shape: undefined }, disc];
      }),
      legend: [
        { label: 'Agent', mark: 'symbol', colour: marks.palette.soft },
        { label: 'Right note', mark: 'box', colour: marks.pieceColour('done') },
        { label: 'Wrong note', mark: 'box', colour: marks.pieceColour('lost') },
        { label: 'No note yet', mark: 'box', colour: colourOfMissing(marks) },
        ...traffic,
      ],
      note: noteSample(desks.length, context.data.n, 'agent'),
      description: `Notes in all notebooks: ${describeNotes(notebooks.flat())}.`,
    };
  },
  table: ({ notebooks }) => ({
    headers: ['Agent', 'Right notes', 'Wrong notes', 'Missing notes'],
    rows: notebooks.map((grades, agent) => [
      agent,
      ...[RIGHT_NOTE, WRONG_NOTE, MISSING_NOTE].map((grade) => countOf(grades, grade)),
    ]),
  }),
};
