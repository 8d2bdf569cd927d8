/** Two rows of agents, each with its notebook. New notes cross the lane between the rows. */
import { range } from 'd3';
import { asSample, type LegendItem } from '../../../drawing/draw/legend.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import { agentLook } from '../../../drawing/draw/palette.ts';
import { circle } from '../../../drawing/draw/shapes.ts';
import { clamp, type Rect } from '../../../drawing/draw/surface.ts';
import type { PanelContext } from '../panel.ts';
import {
  type Desk,
  describeNotes,
  deskAreas,
  drawBook,
  drawFlights,
  drawLinks,
  listNoteLegend,
  MIN_FLIGHT_SECONDS,
  type Page,
  placeDesk,
  planPage,
  tabulateNotes,
} from './desks.ts';
import { type FlowLayout, type FlowOf, noteSample } from './shared.ts';

/** The most of the picture's height that one row of notebooks takes. */
const BOOK_SHARE = 0.29;
/** About as many notes as travel at once. */
const BUDGET = 20;
/** Clockwise from the top left, so that the neighbours on a ring sit side by side. */
function placeDesks(rect: Rect, count: number, page: Page): Desk[] {
  const perRow = Math.ceil(count / 2);
  const radius = clamp(0.11 * page.width, 2.5, 9);
  return range(count).map((agent) => {
    const isTop = agent < perRow;
    const column = isTop ? agent : 2 * perRow - 1 - agent;
    return placeDesk(rect, page, { x: rect.x + (rect.width * (column + 0.5)) / perRow, radius, isTop });
  });
}

/** The recorded messages, each as a note at the end of its trail. Returns their entry in the legend. */
function drawTraffic(marks: Marks, context: PanelContext, desks: Desk[], laneY: number): LegendItem[] {
  const { data, time, playback } = context;
  const { from, count } = data.recording.messages;
  if (!playback || count === 0) return [];
  const drawn = new Uint8Array(data.n).fill(1, 0, desks.length);
  const minDuration = MIN_FLIGHT_SECONDS * playback.rate;
  const options = { time, minDuration, exact: playback.isExact, onScreen: drawn, recipients: drawn };
  const flights = playback.sampler
    .sampleMarks(options, BUDGET, playback.isPlaying)
    .filter(({ row, state }) => state !== 'arrived' && drawn[from[row]]);
  drawFlights(marks, context, flights, { desks, laneY }, (tip, isWrong) =>
    marks.piece(tip, isWrong ? 'lost' : 'done', 0.7 * marks.pieceSize),
  );
  const entry: LegendItem = { label: 'Note on its way', mark: 'line', colour: marks.palette.live };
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
    for (const [agent, desk] of desks.entries()) {
      drawBook(marks, desk, notebooks[agent], page);
      marks.surface.path(agentLook(marks.palette, marks.palette.soft), (path) =>
        circle(path, desk.x, desk.y, desk.radius),
      );
    }
    return {
      areas: desks.flatMap((desk, agent) => deskAreas(context, agent, desk, notebooks[agent])),
      legend: [
        { label: 'Agent', mark: 'symbol', colour: marks.palette.soft },
        ...listNoteLegend(marks),
        ...traffic,
      ],
      note: noteSample(desks.length, context.data.n, 'agent'),
      description: `Notes in all notebooks: ${describeNotes(notebooks.flat())}.`,
    };
  },
  table: ({ notebooks }) => tabulateNotes(notebooks),
};
