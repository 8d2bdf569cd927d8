/** The agents. A disc shows what one does now, and the arc around it what it has learnt. */
import { least, mean, range, sum } from 'd3';
import { RIGHT_NOTE, type TeamMember, WRONG_NOTE } from '../../../../../../engine/contract/flowPicture.ts';
import { formatShare } from '../../../../../../engine/contract/format.ts';
import type { Place } from '../../../../drawing/draw/glide.ts';
import { circle, cross, symbol } from '../../../../drawing/draw/shapes.ts';
import { agentArea, boxAround, type HitArea } from '../../panel.ts';
import { describeNotes } from '../desks.ts';
import { drawSquares, drawTag, type Stage } from './stage.ts';
import { pointOnRing, type Team } from './table.ts';

/** The shares of all kinds of task on which notes are right and wrong. */
interface Learnt {
  right: number;
  wrong: number;
}

const ACTIVITIES: Record<TeamMember['activity'], string> = {
  working: 'Working on a task',
  reading: 'Reading reports',
  leading: 'Briefing a worker',
  other: 'Waiting or preparing',
};
/** In radii of the whole agent. */
const [DISC_RADIUS, ARC_RADIUS, ARC_WIDTH] = [0.72, 0.92, 0.17];
/** A smaller agent has no room for the task or report that it holds. */
const MIN_DETAILED_RADIUS = 9;
const MIN_BOLD_RADIUS = 11;
/** In a smaller ring, further labels would cover the agents. */
const MIN_ROOMY_RADIUS = 55;
/** A smaller share of wrong notes leaves too little orange in the arcs to need a name. */
const MIN_NAMED_WRONG = 0.05;
const KEY_LINE = 15;
/** The turns near which a strong agent and a liar are labelled. They are apart, and clear of the lead. */
const [STRONG_TURN, LIAR_TURN] = [0.3, 0.72];

function readLearnt({ notebook }: TeamMember): Learnt {
  let [right, wrong] = [0, 0];
  for (const grade of notebook) {
    if (grade === RIGHT_NOTE) right += 1;
    if (grade === WRONG_NOTE) wrong += 1;
  }
  return { right: right / notebook.length, wrong: wrong / notebook.length };
}

export function averageLearnt({ members }: Team): Learnt {
  const all = members.map(readLearnt);
  return { right: mean(all, ({ right }) => right) ?? 0, wrong: mean(all, ({ wrong }) => wrong) ?? 0 };
}

function drawArc({ surface, colours }: Stage, { x, y, radius }: Place, { right, wrong }: Learnt): void {
  // A browser draws a line of one pixel several times faster than a slightly wider one.
  const [orbit, width] = [ARC_RADIUS * radius, radius < MIN_BOLD_RADIUS ? 1 : ARC_WIDTH * radius];
  const parts = [
    { stroke: colours.ink, from: 0, to: right },
    { stroke: colours.orange, from: right, to: right + wrong },
  ];
  const angleOf = (share: number): number => 2 * Math.PI * (share - 0.25);
  for (const { stroke, from, to } of parts)
    if (to > from)
      surface.path({ stroke, width }, (path) => path.arc(x, y, orbit, angleOf(from), angleOf(to)));
}

/** A working agent holds a square, as a task is one, and a reading agent holds a message's dot. */
export function drawDisc(
  { surface, colours }: Pick<Stage, 'surface' | 'colours'>,
  place: Place,
  activity: TeamMember['activity'],
): void {
  const { x, y, radius } = place;
  const fills = { working: colours.blue, reading: colours.pink, leading: colours.soft, other: colours.grey };
  surface.path({ fill: fills[activity] }, (path) => circle(path, x, y, DISC_RADIUS * radius));
  if (radius < MIN_DETAILED_RADIUS || activity === 'other') return;
  if (activity === 'reading')
    surface.path({ fill: colours.paper }, (path) => circle(path, x, y, 0.19 * radius));
  else drawSquares(surface, colours.paper, [place], 0.42 * radius);
}

export function drawAgents(stage: Stage): HitArea[] {
  const { surface, colours, context, team, seats, seating } = stage;
  const { data, time } = context;
  const [alive, byzantine] = [data.aliveAt(time), data.byzantineAt(time)];
  return team.members.flatMap((member, agent) => {
    const seat = seats[agent];
    const { x, y, radius } = seat;
    const { notebook, kinds, isStrong, activity } = member;
    const isLead = agent === seating.after.lead;
    if (!alive[agent])
      surface.path(
        { fill: colours.paper, stroke: colours.soft, width: Math.max(1, 0.11 * radius) },
        (path) => {
          circle(path, x, y, 0.85 * radius);
          cross(path, x, y, 0.36 * radius);
        },
      );
    else if (byzantine[agent])
      surface.path({ fill: colours.orange }, (path) =>
        symbol(path, 'triangle', x, y + 0.15 * radius, 0.85 * radius),
      );
    // A lead needs no notes, so its disc takes the room of the arc.
    else if (isLead) drawDisc(stage, { x, y, radius: (0.94 * radius) / DISC_RADIUS }, activity);
    else {
      drawArc(stage, seat, readLearnt(member));
      drawDisc(stage, seat, activity);
    }
    const [area] = agentArea(context, agent, seat);
    const describe = (): string[] =>
      [
        ...area.describe(),
        alive[agent] ? ACTIVITIES[activity] : 'Crashed',
        byzantine[agent] ? 'Liar' : '',
        isStrong ? 'Strong model' : 'Cheap model',
        kinds ? `Serves kinds: ${kinds.map((kind) => kind + 1).join(', ')}` : '',
        isLead ? '' : `Notes: ${describeNotes(notebook)}`,
      ].filter(Boolean);
    return { ...area, describe };
  });
}

/** Labels the lead, the hub, one liar and one strong agent. `leadBusy` is a share of the lead's time. */
export function nameAgents(stage: Stage, leadBusy: number | undefined): void {
  const { colours, context, team, table, seats, seating } = stage;
  const { lead, hub } = seating.after;
  const hasRoom = table.radius >= MIN_ROOMY_RADIUS;
  const beside = (agent: number, x: number, y: number) => ({
    at: seats[agent],
    direction: { x, y },
    gap: seats[agent].radius + 3,
  });
  if (lead >= 0) {
    const busy = leadBusy === undefined ? [] : [`${formatShare(leadBusy)} busy`];
    drawTag(stage, [lead === hub ? 'Lead and hub' : 'Lead', ...busy], beside(lead, 1, 0));
  }
  if (hub >= 0 && hub !== lead) {
    // A specialist that reads all reports leaves its own queue waiting.
    const { kinds } = team.members[hub];
    const backlog = kinds && hasRoom ? [`its queue: ${sum(kinds, (kind) => team.queues[kind])}`] : [];
    drawTag(
      stage,
      ['Hub', ...backlog],
      table.straight > table.radius / 2 ? beside(hub, 1, 0) : beside(hub, 0, 1),
      colours.pink,
    );
  }
  const byzantine = context.data.byzantineAt(context.time);
  const others = range(seats.length).filter((agent) => agent !== lead && agent !== hub);
  const samples = [
    {
      name: 'Liar',
      turn: LIAR_TURN,
      fill: colours.orange,
      agents: others.filter((agent) => byzantine[agent]),
    },
    {
      name: 'Strong',
      turn: STRONG_TURN,
      fill: colours.ink,
      agents: others.filter((agent) => team.members[agent].isStrong && !byzantine[agent]),
    },
  ];
  for (const { name, turn, fill, agents } of samples) {
    const agent = least(agents, (one) => Math.abs(seats[one].turn - turn));
    if (agent === undefined || !hasRoom) continue;
    const { outward } = pointOnRing(table, seats[agent].turn);
    drawTag(stage, [name], beside(agent, -outward.x, -outward.y), fill);
  }
}

/** The key to the arcs: an agent with the team's mean notebook. The learning curve has the figure. */
export function drawKey(stage: Stage): HitArea {
  const { surface, colours, team, table, wordSize } = stage;
  const { room, unit } = table;
  const learnt = averageLearnt(team);
  const radius = Math.max(8, 13 * unit);
  const place = { x: room.x + radius, y: room.y + radius + 2, radius };
  drawArc(stage, place, learnt);
  drawDisc(stage, place, 'other');
  const left = place.x + radius + 6;
  if (unit > 0.6) {
    surface.text('An agent, and the', left, place.y - KEY_LINE / 2, { fill: colours.soft });
    surface.text('kinds it has learnt', left, place.y + KEY_LINE / 2, { fill: colours.ink });
    if (learnt.wrong >= MIN_NAMED_WRONG)
      surface.text('Wrong notes', left, place.y + 1.5 * KEY_LINE, { fill: colours.orange });
  } else surface.text('Learnt', left, place.y, { fill: colours.ink });
  return {
    rect: { ...boxAround(place), width: 2 * radius + 6 * wordSize },
    describe: () => [
      'The average agent',
      `It has learnt the right method for ${formatShare(learnt.right)} of the kinds of task, and a wrong one for ${formatShare(learnt.wrong)}`,
    ],
  };
}
