/** Machines take their share of a river of requests. What they cannot take spills onto a pile. */
import { max, mean, range, sum } from 'd3';
import { formatCount, formatNumber } from '../../../../common/format.ts';
import { type LegendItem, samplingNote } from '../../../drawing/draw/legend.ts';
import { bend, type Course, type Marks, pointAlong, traceCourse } from '../../../drawing/draw/marks.ts';
import { BLUE, OCHRE, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { agentArea, type PanelContext } from '../panel.ts';
import { compareFlows, type FlowLayout, type FlowOf, glideTo, noteSample, progressSince } from './shared.ts';

type Scene = FlowOf<'machines'>;
type Machine = Scene['machines'][number] & { box: Rect };

/** Shares of the picture. */
const RIVER_HEIGHT = 0.21;
const MACHINES_TOP = 0.35;
const PILE_WIDTH = 0.175;
/** The pile has room for this long of the usual traffic, so that a few misses do not fill it. */
const FULL_PILE_SECONDS = 20;
const MAX_PITCH = 0.12;
/** The river is full at this multiple of the usual traffic, so that a spike is seen to swell it. */
const FULL_TRAFFIC = 3;
/** A smaller copy could not be counted from afar, so it is drawn at this share of the memory. */
const MIN_COPY_SHARE = 0.15;
/** In seconds of playback. */
const CROSSING_SECONDS = 2.5;
const CALL_SECONDS = 0.8;
const GAP = 3;

const middleOf = ({ box }: Machine): number => box.x + box.width / 2;
const takesRequests = ({ runs, state }: Machine): boolean =>
  state === 'serving' && (runs === 'busy' || runs === 'whole');

/** The place of each copy in a machine's memory, from the bottom, and the gap between two. */
function layOutCopies({ box, copies, copySize }: Machine, memory: number) {
  const gap = Math.min(GAP, box.height / 30, box.width / 8);
  const room = box.height - gap;
  const pitch = room * Math.min(1 / Math.max(1, copies), Math.max(MIN_COPY_SHARE, copySize / memory));
  const slot = (copy: number): Rect => ({
    x: box.x + gap,
    y: box.y + box.height - pitch * (copy + 1),
    width: box.width - 2 * gap,
    height: pitch - gap,
  });
  return { gap, room, slot };
}

/** A machine with the copies in its memory. */
function drawMachine(marks: Marks, machine: Machine, memory: number): void {
  const { surface, palette } = marks;
  const { box, runs, copies, state } = machine;
  const { gap, room, slot } = layOutCopies(machine, memory);
  const dash = runs === 'nothing' ? [3, 3] : undefined;
  surface.path({ fill: palette.paper, stroke: palette.muted, dash }, (path) =>
    roundedRect(path, box, Math.min(6, box.width / 5)),
  );
  const strength = state === 'starting' ? 0.35 : 1;
  for (const copy of range(copies).map(slot)) {
    if (runs !== 'busy')
      surface.path({ fill: marks.tint(OCHRE, 0.42 * strength) }, (path) => roundedRect(path, copy, gap));
    const height = runs === 'busy' ? copy.height : Math.min(copy.height / 2, MIN_COPY_SHARE * room - gap);
    if (runs !== 'other')
      surface.path({ fill: marks.tint(BLUE, strength) }, (path) =>
        roundedRect(path, { ...copy, height }, gap),
      );
  }
}

/**
 * What keeps out a machine's next copy: a lid if no worker is left, or else the copy's outline, which does not fit. That
 * reaches up to `ceiling` at most.
 */
function drawLimit({ surface, palette }: Marks, machine: Machine, memory: number, ceiling: number): void {
  const { box, copies } = machine;
  const { gap, slot } = layOutCopies(machine, memory);
  if (!machine.lacksRoom) {
    const y = Math.max(box.y, slot(copies - 1).y - gap);
    surface.path({ fill: palette.grid }, (path) => roundedRect(path, { ...box, height: y - box.y }, gap));
    const lid = [
      { x: box.x, y },
      { x: box.x + box.width, y },
    ];
    surface.path({ stroke: palette.ink, width: 2.5 }, (path) => traceCourse(path, lid));
    return;
  }
  const next = slot(copies);
  const y = Math.max(ceiling, next.y);
  const outline = { ...next, y, height: next.y + next.height - y };
  surface.path({ stroke: palette.series[ORANGE], dash: [4, 3], width: 1.25 }, (path) =>
    roundedRect(path, outline, gap),
  );
}

/** The river's branches are as wide as the copies that they feed. A sample of the requests floats down them. */
function drawRiver(
  marks: Marks,
  bed: Rect,
  pileTop: Point,
  machines: readonly Machine[],
  scene: Scene,
  context: PanelContext,
): void {
  const fall = (y: number, to: Point, reach: number): Course => [
    { x: bed.x, y },
    ...bend(
      { x: Math.max(bed.x, to.x - reach), y },
      { x: to.x, y },
      { x: to.x, y: Math.min(to.y, y + reach) },
    ),
    to,
  ];
  const takers = machines.filter(takesRequests);
  const spilled = bed.height * (takers.length > 0 ? scene.missed.share : 1);
  const reach = 3.5 * marks.pieceSize;
  const spill = fall(bed.y + spilled / 2, pileTop, reach);
  // A request is lost only once it has passed the last machine, unless it needs a service that is down.
  const lastChance = scene.missed.isOutage ? undefined : max(takers, ({ box }) => box.x);
  const lostFrom = { x: Math.min(spill[1].x, lastChance ?? bed.x), y: spill[0].y };
  marks.river([spill[0], lostFrom], spilled);
  marks.river([lostFrom, ...spill.slice(1)], spilled, true);
  const perCopy = (bed.height - spilled) / sum(takers, ({ copies }) => copies);
  const branches = new Map<number, Course>();
  let edge = bed.y + bed.height;
  for (const machine of perCopy > 0 ? takers : []) {
    const width = perCopy * machine.copies;
    const course = fall(
      edge - width / 2,
      { x: middleOf(machine), y: machine.box.y + marks.pieceSize / 2 },
      reach,
    );
    // Neighbours overlap, so that no seam shows between them.
    marks.river(course, width + 1);
    branches.set(machine.agent, course);
    edge -= width;
  }
  const float = (course: Course, at: number): void => {
    const progress = progressSince(
      context,
      at,
      (CROSSING_SECONDS * (course[1].x + 2 * reach - bed.x)) / bed.width,
    );
    if (progress === undefined) return;
    const place = pointAlong(course, progress);
    // It comes into sight after the river's name.
    if (place.x > bed.x + 5.2 * marks.wordSize)
      marks.piece(place, course === spill && place.x > lostFrom.x ? 'lost' : 'moving');
  };
  for (const at of scene.sample.misses) float(spill, at);
  for (const { at, agent } of scene.sample.starts) {
    const course = branches.get(agent);
    if (course) float(course, at);
  }
}

/** The network under the machines, at the height `y`, with the calls of the sampled requests. */
function drawCalls(
  marks: Marks,
  y: number,
  machines: readonly Machine[],
  scene: Scene,
  context: PanelContext,
): void {
  const { surface, palette } = marks;
  const stub = (machine: Machine): Course => [
    { x: middleOf(machine), y: machine.box.y + machine.box.height },
    { x: middleOf(machine), y },
  ];
  const stubs = new Map(
    machines.filter(({ runs }) => runs !== 'nothing').map((one) => [one.agent, stub(one)]),
  );
  surface.path({ stroke: palette.muted }, (path) => {
    for (const course of stubs.values()) traceCourse(path, course);
    traceCourse(
      path,
      Array.from(stubs.values(), ([, end]) => end),
    );
  });
  for (const { at, agent, caller } of scene.sample.starts) {
    const [from, to] = [stubs.get(caller), stubs.get(agent)];
    const progress = progressSince(context, at, CALL_SECONDS);
    if (!from || !to || from === to || progress === undefined) continue;
    const dot = pointAlong([...from, ...to.toReversed()], progress);
    surface.path({ fill: palette.live }, (path) => circle(path, dot.x, dot.y, marks.pieceSize / 4.5));
  }
}

function drawMemoryAxis(marks: Marks, { x, y, height }: Rect): void {
  const [spine, bottom] = [x - 6, y + height];
  const bracket = [
    { x: x - 2, y },
    { x: spine, y },
    { x: spine, y: bottom },
    { x: x - 2, y: bottom },
  ];
  marks.surface.path({ stroke: marks.palette.soft }, (path) => traceCourse(path, bracket));
  marks.word('Memory', { x: spine - 5, y: y + height / 2 }, { anchor: 'end' });
}

/** The crashed machine that the note is about. One whose whole service is down comes first. */
function findBlamed(machines: readonly Machine[]): Machine | undefined {
  const crashed = machines.filter(({ state, runs }) => state === 'down' && runs !== 'nothing');
  const isServed = ({ service }: Machine): boolean =>
    machines.some((one) => one.service === service && one.state === 'serving');
  return crashed.find((one) => !isServed(one)) ?? crashed.at(0);
}

function describeMachine({ runs, service, state, copies, copySize, queue }: Machine): string[] {
  if (runs === 'nothing') return ['Spare'];
  return [`${service}, ${state}`, `${copies} × ${formatNumber(copySize)} GB`, `${queue} waiting`];
}

export const machinesLayout: FlowLayout<Scene> = {
  aspect: 2.2,
  minHeight: 72,
  draw(marks, rect, scene, context) {
    const { palette, wordSize, noteSize, pieceSize } = marks;
    const { rates, missed, note, sample } = scene;
    const compared = compareFlows(context, scene);
    const line = rect.y + rect.height - 0.65 * noteSize;
    const floor = line - 0.65 * noteSize - pieceSize / 2;
    const [left, top] = [rect.x + 5 * wordSize, rect.y + MACHINES_TOP * rect.height];
    const height = Math.max(1, floor - top);
    const pileRoom = {
      x: rect.x + (1 - PILE_WIDTH) * rect.width,
      y: top,
      width: PILE_WIDTH * rect.width,
      height,
    };
    const row = { x: left, y: top, width: Math.max(1, pileRoom.x - left - 4), height };
    const pitch = Math.min(
      MAX_PITCH * rect.width,
      row.width / (max(compared, (one) => one.machines.length) ?? 1),
    );
    const places = scene.machines.map((one, i) => ({
      ...one,
      x: left + pitch * (i + 0.5),
      y: top + height / 2,
      radius: 0.43 * pitch,
    }));
    const machines = glideTo(marks, context, scene, places).map((one) => ({
      ...one,
      box: { ...row, x: one.x - one.radius, width: 2 * one.radius },
    }));

    const fullRate = max(compared, (one) => Math.max(FULL_TRAFFIC * one.rates.usual, one.rates.arrived)) || 1;
    const bed = {
      ...rect,
      y: rect.y + pieceSize / 3,
      height: (RIVER_HEIGHT * rect.height * rates.arrived) / fullRate,
    };
    const fullPile = Math.max(FULL_PILE_SECONDS * rates.usual, ...compared.map((one) => one.missed.count));
    const pile = marks.planPile(pileRoom, missed.count, fullPile);
    const pileTop = { x: pileRoom.x + pileRoom.width / 2, y: pile.top };
    drawRiver(marks, bed, pileTop, machines, scene, context);
    for (const place of pile.places) marks.piece(place, 'lost');
    // Nothing is limited before the first request, and a class that guesses at the start must not see the cause.
    const limited = context.time > 0 ? machines.filter(takesRequests) : [];
    for (const machine of machines) {
      drawMachine(marks, machine, scene.memory);
      if (limited.includes(machine)) drawLimit(marks, machine, scene.memory, top - 1.2 * pieceSize);
    }
    const others = machines.filter(({ runs }) => runs === 'other');
    if (others.length > 0) drawCalls(marks, floor + 0.4 * pieceSize, machines, scene, context);

    const noteWidth = textWidth(note.text, { size: noteSize, bold: true });
    // The note moves left to leave the name of the other services under their machines.
    const latestStart = (mean(others, middleOf) ?? Infinity) - 4 * noteSize - noteWidth;
    const usualStart = rect.width > 40 * wordSize ? clamp(latestStart, rect.x, left) : rect.x;
    const blamed = findBlamed(machines);
    const start = blamed
      ? Math.max(rect.x, Math.min(middleOf(blamed) - noteWidth / 2, pileRoom.x - GAP - noteWidth))
      : usualStart;
    const end =
      start +
      marks.note(
        note,
        { x: start, y: line },
        pileRoom.x - start,
        note.isBad ? {} : { fill: palette.series[BLUE] },
      );
    const name = { bold: true, anchor: 'middle', size: noteSize } as const;
    marks.word(
      'missed',
      { x: pileTop.x, y: line },
      { ...name, fill: missed.count > 0 ? palette.series[ORANGE] : palette.soft },
    );
    const nameX = Math.max(
      end + 4 * noteSize,
      Math.min(pileRoom.x - 3.3 * noteSize, mean(others, middleOf) ?? 0),
    );
    if (others.length > 0 && nameX + 3 * noteSize < pileRoom.x)
      marks.word('other services', { x: nameX, y: line }, { ...name, fill: palette.series[OCHRE] });
    marks.word(
      'Requests',
      { x: rect.x + 6, y: bed.y + Math.max(wordSize, bed.height) / 2 },
      { fill: palette.ink },
    );
    drawMemoryAxis(marks, row);

    const legend: LegendItem[] = [];
    if (others.length > 0) legend.push({ label: 'Call', mark: 'symbol', colour: palette.live });
    if (machines.some(({ runs }) => runs === 'nothing'))
      legend.push({
        label: 'Spare machine',
        mark: 'outline',
        symbol: 'square',
        dash: [3, 2],
        colour: palette.soft,
      });
    const capped = limited.find(({ lacksRoom }) => !lacksRoom);
    if (capped)
      legend.push({
        label: `${capped.copies}-worker limit`,
        mark: 'line',
        colour: palette.ink,
      });
    if (limited.some(({ lacksRoom }) => lacksRoom))
      legend.push({
        label: 'Copy that does not fit',
        mark: 'outline',
        symbol: 'square',
        dash: [3, 2],
        colour: palette.series[ORANGE],
      });
    const losses = `${formatCount(missed.count, 'request')} missed so far`;
    return {
      areas: [
        ...machines.flatMap((one) =>
          agentArea(
            context,
            one.agent,
            one.box,
            ...describeMachine(one),
            one.copies > 0 && one.copySize < MIN_COPY_SHARE * scene.memory
              ? 'Drawn larger than to scale'
              : '',
          ),
        ),
        { rect: bed, describe: () => ['Requests', samplingNote(sample.stride, 'requests')] },
        {
          rect: pileRoom,
          describe: () => [losses, `A square stands for up to ${formatNumber(pile.perPiece)}`],
        },
      ],
      legend,
      note: noteSample(machines.length, context.data.n, 'machine'),
      description: `Each machine has ${formatNumber(scene.memory)} GB. ${Math.round(rates.arrived)} requests arrive a second; ${losses}.`,
    };
  },
  table: ({ machines }) => ({
    headers: ['Machine', 'Runs', 'State', 'Copies', 'Memory per copy (GB)', 'Waiting'],
    rows: machines.map((one) => [one.agent, one.service, one.state, one.copies, one.copySize, one.queue]),
  }),
};
