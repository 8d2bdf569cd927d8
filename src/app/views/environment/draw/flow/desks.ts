/** Two rows of desks with notebooks, and the links and messages in the lane between them. */
import { greatest, range, sort } from 'd3';
import { MISSING_NOTE, RIGHT_NOTE, WRONG_NOTE } from '../../../../../engine/contract/flowPicture.ts';
import { adjacent } from '../../../../../engine/contract/graph.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import type { LegendItem } from '../../../drawing/draw/legend.ts';
import { bend, type Course, type Marks, pointAlong, traceCourse } from '../../../drawing/draw/marks.ts';
import { mix, ORANGE } from '../../../drawing/draw/palette.ts';
import { cross, roundedRect } from '../../../drawing/draw/shapes.ts';
import { padRect, type Point, type Rect, type Size } from '../../../drawing/draw/surface.ts';
import type { DataTable } from '../../../export/draw/figure.ts';
import type { MessageMark } from '../../../network/draw/messageMarks.ts';
import { agentArea, type HitArea, type PanelContext } from '../panel.ts';

type Grades = readonly number[];

/** An agent's disc, and the box of its notebook. */
export interface Desk extends Place {
  book: Rect;
}

/** The size of one notebook, and how its notes are arranged. `pitch` is in pixels. */
export interface Page extends Size {
  columns: number;
  pitch: number;
}

const MAX_PITCH = 20;
/** The margin of a notebook, and the gap between two, in notes. */
const [MARGIN, GAP] = [0.3, 0.6];
/** In pitches. */
const NOTE_SIZE = 0.86;
/** A complete graph's links are drawn among at most this many agents, since more would fill the lane. */
const MAX_LINKED_AGENTS = 16;
/** In seconds of playback. */
export const MIN_FLIGHT_SECONDS = 1;
/** The share of its course that a message skips at each end, where it would be hidden by an agent. */
const CLEARANCE = 0.14;
const TRAIL_STEPS = 10;
const TRAIL_OPACITY = 0.42;
/** With more messages than this, their trails fade, so that they do not hide the lane. */
const CROWD = 30;

const countOf = (grades: Grades, wanted: number): number => grades.filter((grade) => grade === wanted).length;

export const describeNotes = (grades: Grades): string =>
  `${countOf(grades, RIGHT_NOTE)} right, ${countOf(grades, WRONG_NOTE)} wrong, ${countOf(grades, MISSING_NOTE)} missing`;

export const tabulateNotes = (notebooks: readonly Grades[]): DataTable => ({
  headers: ['Agent', 'Right notes', 'Wrong notes', 'Missing notes'],
  rows: notebooks.map((grades, agent) => [
    agent,
    ...[RIGHT_NOTE, WRONG_NOTE, MISSING_NOTE].map((grade) => countOf(grades, grade)),
  ]),
});

/** The arrangement in which the notes are largest. */
export function planPage(kinds: number, { width, height }: Size): Page {
  const pages = range(1, kinds + 1).map((columns) => {
    const rows = Math.ceil(kinds / columns);
    const pitch = Math.min(width / (columns + 2 * MARGIN + GAP), height / (rows + 2 * MARGIN));
    return { columns, rows, pitch };
  });
  const { columns, rows, pitch: largest } = greatest(pages, ({ pitch }) => pitch) ?? pages[0];
  const pitch = Math.min(MAX_PITCH, largest);
  return { columns, pitch, width: (columns + 2 * MARGIN) * pitch, height: (rows + 2 * MARGIN) * pitch };
}

/** A notebook at the top or bottom edge of `rect`, with its agent on the side of the lane. */
export function placeDesk(
  rect: Rect,
  { width, height }: Page,
  { x, radius, isTop }: { x: number; radius: number; isTop: boolean },
): Desk {
  const top = isTop ? rect.y : rect.y + rect.height - height;
  const y = isTop ? top + height + 0.8 * radius : top - 0.8 * radius;
  return { x, y, radius, book: { x: x - width / 2, y: top, width, height } };
}

/** Between agents of one row, a link bows into the lane. */
function findCourse(from: Point, to: Point, laneY: number): Course {
  const x = (from.x + to.x) / 2;
  const reach = from.y === to.y ? Math.min(1.6, Math.abs(from.x - to.x) / Math.abs(laneY - from.y) / 3) : 1;
  return bend(from, { x, y: from.y + reach * (laneY - from.y) }, to);
}

const colourOfMissing = ({ palette }: Marks): string => mix(palette.paper, palette.muted, 0.2);

function drawNote(marks: Marks, at: Point, grade: number, size: number): void {
  if (grade !== MISSING_NOTE) return marks.piece(at, grade === WRONG_NOTE ? 'lost' : 'done', size);
  const box = { x: at.x - size / 2, y: at.y - size / 2, width: size, height: size };
  marks.surface.path({ fill: colourOfMissing(marks) }, (path) => roundedRect(path, box, size / 4));
}

export function drawBook(marks: Marks, { book }: Desk, grades: Grades, { columns, pitch }: Page): void {
  const { surface, palette } = marks;
  const cover = { stroke: palette.muted, width: Math.min(1, 0.25 * pitch) };
  surface.path({ fill: palette.paper, ...cover }, (path) => roundedRect(path, book, 0.45 * pitch));
  for (const [kind, grade] of grades.entries()) {
    const at = {
      x: book.x + pitch * (MARGIN + 0.5 + (kind % columns)),
      y: book.y + pitch * (MARGIN + 0.5 + Math.floor(kind / columns)),
    };
    drawNote(marks, at, grade, pitch * NOTE_SIZE);
  }
}

export const listNoteLegend = (marks: Marks): LegendItem[] => [
  { label: 'Right note', mark: 'box', colour: marks.pieceColour('done') },
  { label: 'Wrong note', mark: 'box', colour: marks.pieceColour('lost') },
  { label: 'No note yet', mark: 'box', colour: colourOfMissing(marks) },
];

/** Both the notebook and the disc select the agent. */
export function deskAreas(context: PanelContext, agent: number, desk: Desk, grades: Grades): HitArea[] {
  const [disc] = agentArea(context, agent, desk, `Notes: ${describeNotes(grades)}`);
  return [{ ...disc, rect: padRect(desk.book, 1), shape: undefined }, disc];
}

export function drawLinks(
  { surface, palette }: Marks,
  { data }: PanelContext,
  desks: Desk[],
  laneY: number,
): void {
  const stride = data.graph.complete ? Math.ceil(desks.length / MAX_LINKED_AGENTS) : 1;
  const linked = sort(range(desks.length), (agent) => desks[agent].y).filter((_, i) => i % stride === 0);
  surface.path({ stroke: palette.muted, width: 0.75, opacity: data.graph.complete ? 0.22 : 0.6 }, (path) => {
    for (const a of linked)
      for (const b of linked)
        if (b < a && adjacent(data.graph, a, b)) traceCourse(path, findCourse(desks[a], desks[b], laneY));
  });
}

/** Recorded messages, each as a trail that ends in the mark that `drawTip` draws, or in a cross if it is lost. */
export function drawFlights(
  { surface, palette, pieceSize }: Marks,
  { data }: PanelContext,
  messages: readonly MessageMark[],
  { desks, laneY }: { desks: Desk[]; laneY: number },
  drawTip: (tip: Point, isWrong: boolean) => void,
): void {
  const { from, to, wrong } = data.recording.messages;
  const flights = messages.map(({ row, state, progress }) => ({
    row,
    state,
    progress: CLEARANCE + (1 - 2 * CLEARANCE) * progress,
    course: findCourse(desks[from[row]], desks[to[row]], laneY),
  }));
  const width = Math.min(1.25, pieceSize / 12);
  const opacity = TRAIL_OPACITY * Math.min(1, Math.sqrt(CROWD / flights.length));
  for (const { row, progress, course } of flights) {
    const trail = range(TRAIL_STEPS + 1).map((step) => pointAlong(course, (progress * step) / TRAIL_STEPS));
    const stroke = wrong[row] ? palette.series[ORANGE] : palette.live;
    surface.path({ stroke, width, opacity }, (path) => traceCourse(path, trail));
  }
  for (const { row, progress, course, state } of flights) {
    const tip = pointAlong(course, progress);
    if (state === 'dropped')
      surface.path({ stroke: palette.soft, width: 2 }, (path) => cross(path, tip.x, tip.y, 4));
    else drawTip(tip, Boolean(wrong[row]));
  }
}
