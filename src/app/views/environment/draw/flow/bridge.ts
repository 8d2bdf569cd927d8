/** Requests cross a bridge with a plank for each vote that they need. Those that wait too long at a gap fall. */
import { max, min, range, sort } from 'd3';
import { capitalize, formatCount, formatNumber } from '../../../../common/format.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { type Marks, traceCourse } from '../../../drawing/draw/marks.ts';
import { agentLook, BLUE, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import type { Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { agentArea } from '../panel.ts';
import { compareFlows, countStates, type FlowLayout, type FlowOf, glideTo } from './shared.ts';

type Scene = FlowOf<'bridge'>;

interface Member extends Place {
  agent: number;
  state: 'leader' | 'needed' | 'spare' | 'running' | 'down';
}

/** Shares of the picture. */
const SPAN = { middle: 0.57, width: 0.68, maxPitch: 0.11 };
const DECK_AT = 0.5;
/** In timeouts. */
const CROSSING_TIME = 2;
const FALLING_TIME = 0.5;

/**
 * The agent that holds each plank, or none at a gap. Any running voters would do, so the leader and those nearest to
 * the middle stand for them.
 */
export function assignPlanks({ quorum, down }: Pick<Scene, 'quorum' | 'down'>): (number | undefined)[] {
  if (!quorum) return [];
  const { voters, needed, leader } = quorum;
  const isUp = (agent: number): boolean => !down.includes(agent);
  const middle = voters[Math.floor(voters.length / 2)];
  const ranked = sort(
    voters,
    (agent) => agent !== leader,
    (agent) => !isUp(agent),
    (agent) => Math.abs(agent - middle),
  );
  const planks = sort(ranked.slice(0, needed)).map((agent) => (isUp(agent) ? agent : undefined));
  return leader === undefined && !planks.includes(undefined) ? [undefined, ...planks.slice(1)] : planks;
}

function listMembers(scene: Scene, count: number): Pick<Member, 'agent' | 'state'>[] {
  const planks = assignPlanks(scene);
  function stateOf(agent: number): Member['state'] {
    if (scene.down.includes(agent)) return 'down';
    if (!scene.quorum) return 'running';
    if (agent === scene.quorum.leader) return 'leader';
    return planks.includes(agent) ? 'needed' : 'spare';
  }
  return range(count).map((agent) => ({ agent, state: stateOf(agent) }));
}

/** Each plank hangs from its agent, or from the name under that. Returns the gaps. */
function drawPlanks(
  { surface, palette, wordSize }: Marks,
  deck: Rect,
  members: readonly Member[],
  named: readonly Member[],
  scene: Scene,
): Rect[] {
  if (!scene.quorum) surface.path({ fill: palette.ink }, (path) => roundedRect(path, deck, 3));
  return assignPlanks(scene).flatMap((agent, i, { length }) => {
    const pitch = deck.width / length;
    const box = { ...deck, x: deck.x + pitch * (i + 0.04), width: 0.92 * pitch };
    const holder = agent === undefined ? undefined : members[agent];
    const look = holder
      ? { fill: palette.ink }
      : { stroke: palette.series[ORANGE], dash: [4, 3], width: 1.5 };
    surface.path(look, (path) => roundedRect(path, box, 3));
    if (!holder) return [box];
    const top = holder.y + (named.includes(holder) ? holder.radius + 1.5 * wordSize : 0);
    surface.path({ stroke: palette.muted, width: 1.25 }, (path) =>
      traceCourse(path, [
        { x: holder.x, y: top },
        { x: box.x + box.width / 2, y: box.y },
      ]),
    );
    return [];
  });
}

/** Each request walks at one speed from its arrival. Until it is answered it stops at the first gap, or at the bank. */
function drawRequests(
  marks: Marks,
  rect: Rect,
  deck: Rect,
  gaps: readonly Rect[],
  floor: number,
  scene: Scene,
  time: number,
): void {
  const { pieceSize } = marks;
  const size = 1.2 * pieceSize;
  const speed = rect.width / (CROSSING_TIME * scene.timeout);
  const y = deck.y - size / 2 - 1;
  const beyondGaps = max(gaps, ({ x, width }) => x + width + size / 2) ?? -Infinity;
  let queued = 0;
  for (const { arrivedAt, outcome, isStranded } of scene.requests) {
    const walked = rect.x + speed * (time - arrivedAt);
    const gap = isStranded ? undefined : gaps.at(0);
    const brink = gap?.x ?? deck.x;
    if (outcome === 'in time') {
      const isInSight = walked > beyondGaps && walked < rect.x + rect.width - size / 2;
      if (isInSight) marks.piece({ x: walked, y }, walked > deck.x + deck.width ? 'done' : 'moving', size);
    } else if (outcome === 'waiting') {
      const place = Math.max(rect.x, brink - 1.1 * size * (queued++ + 0.5));
      marks.piece({ x: Math.min(walked, place), y }, 'moving', size);
    } else {
      const x = brink + (gap?.width ?? size) / 2;
      const fallsAt = arrivedAt + Math.max(scene.timeout, (x - rect.x) / speed);
      const fallen = Math.max(0, (time - fallsAt) / (FALLING_TIME * scene.timeout));
      if (fallen < 1) marks.piece({ x: Math.min(walked, x), y: y + fallen ** 2 * (floor - y) }, 'lost', size);
    }
  }
}

/** One agent of each notable state, as far as their names stay apart. */
function chooseNamed({ wordSize }: Marks, members: readonly Member[]): Member[] {
  const named: Member[] = [];
  for (const state of ['down', 'spare'] as const) {
    const member = members.findLast(
      (one) => one.state === state && named.every(({ x }) => Math.abs(x - one.x) > 3.6 * wordSize),
    );
    if (member) named.push(member);
  }
  return named;
}

function drawMembers(marks: Marks, members: readonly Member[], named: readonly Member[]): void {
  const { surface, palette, wordSize } = marks;
  const blue = palette.series[BLUE];
  const fills = {
    leader: blue,
    needed: blue,
    running: blue,
    spare: palette.muted,
    down: palette.series[ORANGE],
  };
  for (const { x, y, radius, state } of members)
    surface.path(agentLook(palette, fills[state]), (path) => circle(path, x, y, radius));
  for (const { x, y, radius, state } of named) {
    const style = {
      fill: state === 'spare' ? palette.soft : fills[state],
      halo: palette.paper,
      bold: true,
      anchor: 'middle',
    } as const;
    marks.word(state, { x, y: y + radius + 0.8 * wordSize }, style);
  }
}

export const bridgeLayout: FlowLayout<Scene> = {
  aspect: 2.4,
  minHeight: 72,
  draw(marks, rect, scene, context) {
    const { surface, palette, pieceSize, wordSize, noteSize } = marks;
    const { n } = context.data;
    const compared = compareFlows(context, scene);
    const [middle, right, bottom] = [
      rect.x + SPAN.middle * rect.width,
      rect.x + rect.width,
      rect.y + rect.height,
    ];
    const pitch = rect.width * Math.min(SPAN.maxPitch, SPAN.width / n);
    const lengthOf = ({ quorum }: Scene): number => pitch * (quorum?.needed ?? n);
    const deck = {
      x: middle - lengthOf(scene) / 2,
      y: rect.y + DECK_AT * rect.height,
      width: lengthOf(scene),
      height: pieceSize,
    };
    surface.path({ fill: palette.grid }, (path) => {
      roundedRect(path, { x: rect.x, y: deck.y, width: deck.x - rect.x, height: bottom - deck.y }, 3);
      roundedRect(
        path,
        { x: deck.x + deck.width, y: deck.y, width: right - deck.x - deck.width, height: bottom - deck.y },
        3,
      );
    });
    const radius = Math.min(0.38 * pitch, 1.15 * pieceSize);
    const places = listMembers(scene, n).map((one) => ({
      ...one,
      x: middle + pitch * (one.agent - (n - 1) / 2),
      y: rect.y + 1.4 * pieceSize,
      radius,
    }));
    const members = glideTo(marks, context, scene, places);
    const named = rect.height > 10 * wordSize ? chooseNamed(marks, members) : [];

    const width = min(compared, lengthOf) ?? deck.width;
    const top = deck.y + 1.6 * pieceSize;
    const gorge = { x: middle - width / 2, y: top, width, height: bottom - top - 2 };
    const pile = marks.planPile(gorge, scene.late, max(compared, ({ late }) => late) ?? 0);
    const gaps = drawPlanks(marks, deck, members, named, scene);
    for (const gap of gaps.slice(0, 1))
      marks.river(
        [gap.y + gap.height + 1, bottom].map((y) => ({ x: gap.x + gap.width / 2, y })),
        0.7 * gap.width,
        true,
      );
    const level = (pile.top + bottom - 2) / 2;
    if (scene.late > 0)
      marks.river(
        [deck.x, deck.x + deck.width].map((x) => ({ x, y: level })),
        2 * (bottom - level),
        true,
      );
    for (const place of pile.places) marks.piece(place, 'lost');
    drawRequests(marks, rect, deck, gaps, pile.top - pieceSize / 2, scene, context.time);

    const noteWidth = (SPAN.middle - SPAN.width / 2) * rect.width - 4;
    marks.wrappedNote(scene.note, { x: rect.x, y: rect.y + 0.7 * noteSize }, noteWidth, {
      halo: palette.paper,
    });
    drawMembers(marks, members, named);
    const isCatchingUp = !context.data.finished && context.data.end < context.time - scene.timeout;
    const late = isCatchingUp ? 'too late' : `${formatNumber(scene.late)} too late`;
    marks.note(
      { text: 'too late', isBad: scene.late > 0 },
      { x: deck.x - 6, y: bottom - 0.75 * noteSize },
      deck.x - rect.x - 8,
      { anchor: 'end' },
    );
    const namesBanks = !context.neighbours?.above;
    if (namesBanks)
      marks.word('Requests →', { x: rect.x + 6, y: deck.y + 0.9 * wordSize }, { fill: palette.ink });
    if (namesBanks && textWidth('in time', { size: wordSize }) + 8 < right - deck.x - deck.width)
      marks.word(
        'in time',
        { x: right - 6, y: deck.y + 0.9 * wordSize },
        { fill: palette.series[BLUE], anchor: 'end' },
      );
    return {
      areas: [
        ...members.flatMap((one) => agentArea(context, one.agent, one, capitalize(one.state))),
        { rect: gorge, describe: () => [late, `A square stands for up to ${formatNumber(pile.perPiece)}`] },
      ],
      legend: scene.quorum ? [{ label: 'A vote that is needed', mark: 'box', colour: palette.ink }] : [],
      description: `Agents: ${countStates(members)}. ${formatCount(scene.late, 'request')} too late so far.`,
    };
  },
  table: ({ requests }) => ({
    headers: ['Arrival (s)', 'Outcome'],
    rows: requests.map(({ arrivedAt, outcome }) => [arrivedAt, outcome]),
  }),
};
