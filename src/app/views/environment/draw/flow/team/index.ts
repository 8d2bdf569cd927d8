/** A team at a round table, above the bar of its time. Work stays outside the ring of agents, and talk stays inside. */
import { sum } from 'd3';
import { formatShare } from '../../../../../../engine/contract/format.ts';
import { percentOfLead } from '../../../../../../engine/contract/timeUses.ts';
import { formatCount } from '../../../../../common/format.ts';
import { atRest, drawLeaving } from '../../../../drawing/draw/glide.ts';
import { LabelPlacer } from '../../../../drawing/draw/labels.ts';
import type { Marks } from '../../../../drawing/draw/marks.ts';
import { clamp, padRect, type Rect } from '../../../../drawing/draw/surface.ts';
import type { PanelContext } from '../../panel.ts';
import { tabulateNotes } from '../desks.ts';
import type { FlowLayout } from '../shared.ts';
import { averageLearnt, drawAgents, drawKey, nameAgents } from './agents.ts';
import { drawCommonQueue, drawTrays } from './queues.ts';
import { chooseColours, type Colours, type Stage } from './stage.ts';
import { blendSeats, planSeats, planTable, type Seating, type Team } from './table.ts';
import { drawTalk, findHub, wordTalk } from './talk.ts';
import { describeTime, drawTimeBar, readTimesheet } from './timeBar.ts';
import { countResults, drawArrows, drawBelt, drawTraffic } from './work.ts';

const TAG_OVERHANG = 4;
/** On a busy machine the playhead can be ahead of the run. Marks move on for this long, and then wait for it. */
const MAX_LEAD_SECONDS = 0.08;

function setStage(marks: Marks, colours: Colours, room: Rect, team: Team, context: PanelContext): Stage {
  const { surface, palette } = marks;
  const { members } = team;
  const table = planTable(room);
  const after: Seating = {
    hasTrays: members.length > 1 && members[0].kinds !== undefined,
    lead: team.lead?.agent ?? -1,
    hub: findHub(context.data.graph),
    isStrong: members.map(({ isStrong }) => isStrong),
  };
  const key = [after.hasTrays, after.lead, after.hub, ...new Set(after.isStrong)].join();
  const seating = context.glide?.change('Team seating', key, after) ?? atRest(after);
  const plan = (one: Seating) => planSeats(table, members.length, one);
  const seats =
    seating.progress < 1 ? blendSeats(plan(seating.before), plan(after), seating.progress) : plan(after);
  // A new run of the same size moves its seats through `seating`, so only a new size makes them glide.
  const group = context.glide?.place(team.label, teamLayout, seats);
  drawLeaving(surface, palette, group?.leaving);
  const wordSize = Math.round(clamp(19 * table.unit, 13, 21));
  const tags = new LabelPlacer(surface, padRect(room, TAG_OVERHANG));
  return { surface, colours, context, team, table, seating, seats: group?.agents ?? seats, wordSize, tags };
}

function describeTeam(stage: Stage, leadBusy: number | undefined): string {
  const { context, team } = stage;
  const { data, time } = context;
  const { solved, failed, period } = countResults(stage);
  const { right, wrong } = averageLearnt(team);
  const counts = {
    'Strong agents': team.members.filter(({ isStrong }) => isStrong).length,
    Liars: data.byzantineAt(time).filter(Boolean).length,
    'Crashed agents': data.n - sum(data.aliveAt(time)),
  };
  return [
    `${wordTalk(stage)[0]}.`,
    `Waiting: ${formatCount(sum(team.queues), 'task')}.`,
    ...(leadBusy === undefined ? [] : [`The lead is busy ${formatShare(leadBusy)} of the time.`]),
    `In the last ${period}: ${solved} solved, ${failed} failed.`,
    `The average agent has learnt ${formatShare(right)} of the kinds of task, and has wrong notes on ${formatShare(wrong)}.`,
    ...Object.entries(counts).flatMap(([name, count]) => (count > 0 ? `${name}: ${count}.` : [])),
  ].join(' ');
}

export const teamLayout: FlowLayout<Team> = {
  aspect: 1.2,
  minHeight: 190,
  isUntitled: true,
  draw(marks, room, team, atPlayhead) {
    const time = Math.min(atPlayhead.time, team.at + MAX_LEAD_SECONDS * (atPlayhead.playback?.rate ?? 0));
    const context = { ...atPlayhead, time };
    const colours = chooseColours(marks);
    const timesheet = readTimesheet(context, team);
    const bar = drawTimeBar(marks.surface, colours, room, timesheet);
    const gap = clamp(0.05 * room.height - 9, 2, 14);
    const top = room.y + 1.35 * marks.noteSize + gap;
    marks.note(team.note, { x: room.x, y: room.y + 0.65 * marks.noteSize }, room.width);
    const stage = setStage(
      marks,
      colours,
      { ...room, y: top, height: Math.max(1, bar.top - gap - top) },
      team,
      context,
    );
    // Stale means may belong to a team of another size, whose share of leading says nothing about this lead.
    const leading = team.lead && !timesheet.isStale && timesheet.uses[team.lead.use].percent;
    const leadBusy = leading ? percentOfLead(leading, team.members.length) / 100 : undefined;

    drawBelt(stage);
    const arrows = drawArrows(stage);
    const queue = drawCommonQueue(stage, stage.seating.after.hasTrays ? 0 : sum(team.queues));
    drawTalk(stage);
    drawTraffic(stage);
    const trays = drawTrays(stage);
    const agents = drawAgents(stage);
    nameAgents(stage, leadBusy);
    return {
      areas: [...agents, ...queue, ...trays, ...arrows, drawKey(stage), ...bar.areas],
      legend: [],
      description: `${describeTeam(stage, leadBusy)} ${describeTime(timesheet)}`,
    };
  },
  table: ({ members }) => tabulateNotes(members.map(({ notebook }) => notebook)),
};
