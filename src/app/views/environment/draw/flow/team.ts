/** A team at its desks, with its tasks and reports in the lane between the rows, above the bar of its time. */
import { range, sum } from 'd3';
import { degree, edgeCount } from '../../../../../engine/contract/graph.ts';
import type { LegendItem } from '../../../drawing/draw/legend.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import { ORANGE } from '../../../drawing/draw/palette.ts';
import { circle, symbol } from '../../../drawing/draw/shapes.ts';
import { clamp, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import type { PanelContext } from '../panel.ts';
import { sampleBursts } from './bursts.ts';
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
import type { FlowLayout, FlowOf } from './shared.ts';
import { drawHandovers, drawRivers, drawTrays, planRouting } from './teamQueues.ts';
import { describeUse, drawTimeBar, findLargestLoss, lookOfUse } from './timeBar.ts';

type Team = FlowOf<'team'>;

/** The desks by agent, and the lane between their two rows. */
interface Office {
  desks: Desk[];
  page: Page;
  lane: Rect;
  laneY: number;
  /** Of an agent in a row. */
  radius: number;
}

/** The most of the office's height that one row of notebooks takes. */
const BOOK_SHARE = 0.22;
const BAR_GAP = 8;
const REMARK_GAP = 10;

/** The agents alternate between the rows from left to right, so that a specialist sits by its queues. A lead is in the middle. */
function planOffice({ members, lead }: Team, rect: Rect): Office {
  const seats = members.length - (lead === undefined ? 0 : 1);
  const step = rect.width / (seats + 1);
  const page = planPage(members[0].notebook.length, { width: 2 * step, height: BOOK_SHARE * rect.height });
  const radius = clamp(Math.min(0.74 * step, 0.055 * rect.height), 2, 10);
  const desks = range(seats).map((seat) =>
    placeDesk(rect, page, { x: rect.x + step * (seat + 1), radius, isTop: seat % 2 === 0 }),
  );
  const inset = page.height + 1.8 * radius;
  const lane = { ...rect, y: rect.y + inset, height: Math.max(1, rect.height - 2 * inset) };
  const laneY = rect.y + rect.height / 2;
  if (lead !== undefined) {
    desks.unshift({ x: rect.x + rect.width / 2, y: laneY, radius: clamp(0.2 * lane.height, 8, 22) });
    // A stand-in changes places with the first lead.
    [desks[0], desks[lead]] = [desks[lead], desks[0]];
  }
  return { desks, page, lane, laneY, radius };
}

/** The centre of a star, or -1 in any other graph. */
function findHub({ data: { graph } }: PanelContext): number {
  const hubs = range(graph.n).filter((agent) => degree(graph, agent) > 1);
  return hubs.length === 1 && degree(graph, hubs[0]) === graph.n - 1 ? hubs[0] : -1;
}

/** In a small team, one frame of gossip looks like one of a broadcast, so words tell them apart. */
function wordTalk(context: PanelContext): string {
  const { graph, recording } = context.data;
  if (!recording.scenario || edgeCount(graph) === 0) return 'Nobody talks';
  return findHub(context) < 0 ? `Reports by ${recording.scenario.protocol.id}` : 'Reports through a hub';
}

/** Names the architecture and, if the line has room, how the team talks. */
function drawCaption(marks: Marks, { note }: Team, talk: string, { x, y, width }: Rect): void {
  const middle = y + 0.65 * marks.noteSize;
  const taken = marks.note(note, { x, y: middle }, width) + REMARK_GAP;
  if (taken + textWidth(talk) <= width)
    marks.surface.text(talk, x + taken, middle, { fill: marks.palette.soft });
}

function drawReports(marks: Marks, context: PanelContext, office: Office): LegendItem[] {
  const { surface, palette } = marks;
  const { data, time, playback } = context;
  if (!playback || data.recording.messages.count === 0) return [];
  const radius = clamp(0.3 * office.radius, 1.4, 3.5);
  const reports = sampleBursts(data, time, MIN_FLIGHT_SECONDS * playback.rate);
  drawFlights(marks, context, reports, office, ({ x, y }, isWrong) =>
    surface.path({ fill: isWrong ? palette.series[ORANGE] : palette.live }, (path) =>
      symbol(path, isWrong ? 'triangle' : 'circle', x, y, radius),
    ),
  );
  return [{ label: 'Reports (a sample)', mark: 'line', colour: palette.live }];
}

/** Names the lead and the hub, beside their discs. */
function nameRoles(marks: Marks, { lead }: Team, hub: number, { desks, laneY }: Office): void {
  const { ink, paper } = marks.palette;
  const style = { fill: ink, bold: true, halo: paper };
  if (lead !== undefined) {
    const { x, y, radius } = desks[lead];
    marks.word(lead === hub ? 'Lead and hub' : 'Lead', { x: x + radius + 6, y }, style);
  }
  if (hub < 0 || hub === lead) return;
  const { x, y, radius } = desks[hub];
  marks.word('Hub', { x, y: y + Math.sign(laneY - y) * (radius + 9) }, { ...style, anchor: 'middle' });
}

function describeTeam({ members, queues, uses }: Team): string {
  const loss = findLargestLoss(uses);
  const spent = uses.filter(({ share }) => share > 0).map(describeUse);
  return [
    `Waiting tasks: ${sum(queues)}.`,
    `Notes in all notebooks: ${describeNotes(members.flatMap(({ notebook }) => notebook))}.`,
    ...(loss ? [`The team’s time so far: ${spent.join(', ')}. Largest loss: ${loss.label}.`] : []),
  ].join(' ');
}

export const teamLayout: FlowLayout<Team> = {
  aspect: 0.9,
  minHeight: 190,
  isUntitled: true,
  draw(marks, room, team, context) {
    const { surface, palette } = marks;
    const { members, lead, uses } = team;
    const noteRoom = 1.55 * marks.noteSize;
    const bar = drawTimeBar(marks, room, uses);
    const height = Math.max(1, bar.top - BAR_GAP - room.y - noteRoom);
    const office = planOffice(team, { ...room, y: room.y + noteRoom, height });
    const { desks, page, lane, laneY, radius } = office;
    const routing = planRouting(team, desks, lane);

    drawCaption(marks, team, wordTalk(context), room);
    drawRivers(marks, team, routing, clamp(0.6 * radius, 1.5, 6));
    drawLinks(marks, context, desks, laneY);
    drawHandovers(marks, context, team, routing);
    const trayAreas = drawTrays(marks, routing, lead === undefined ? 0 : desks[lead].radius);
    const reports = drawReports(marks, context, office);
    for (const [agent, desk] of desks.entries()) {
      const member = members[agent];
      drawBook(marks, desk, member.notebook, page, member);
      surface.path(lookOfUse(marks, uses[member.use]), (path) => circle(path, desk.x, desk.y, desk.radius));
    }
    nameRoles(marks, team, findHub(context), office);

    const agentAreas = members.flatMap(({ notebook, kinds, isStrong, use }, agent) =>
      deskAreas(
        context,
        agent,
        desks[agent],
        notebook,
        `Now: ${uses[use].label.toLowerCase()}`,
        isStrong ? 'Strong model' : 'Cheap model',
        kinds ? `Serves kinds: ${kinds.map((kind) => kind + 1).join(', ')}` : '',
      ),
    );
    const strong: LegendItem = {
      label: 'Strong model',
      mark: 'outline',
      symbol: 'square',
      colour: palette.ink,
    };
    return {
      areas: [...bar.areas, ...trayAreas, ...agentAreas],
      legend: [
        ...listNoteLegend(marks),
        ...(members.some(({ isStrong }) => isStrong) ? [strong] : []),
        ...reports,
      ],
      description: describeTeam(team),
    };
  },
  table: ({ members }) => tabulateNotes(members.map(({ notebook }) => notebook)),
};
