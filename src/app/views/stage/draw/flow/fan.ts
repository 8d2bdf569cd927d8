/** A task splits among workers side by side, and is whole again at the outlet. */
import { interpolateNumber, range, scaleLinear } from 'd3';
import { hasOutcome, isMisrouted, type TaskReplay } from '../../../../../engine/contract/replay.ts';
import { OVERLOOKED } from '../../../../../engine/contract/results.ts';
import { OPEN } from '../../../../../engine/contract/work.ts';
import { type Marks, traceCourse } from '../../../drawing/draw/marks.ts';
import { GREEN, mix, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle } from '../../../drawing/draw/shapes.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import { drawBand, noteSizeOf } from '../ends.ts';
import { measureRoute, shift } from '../routes.ts';
import type { StageRow } from '../rows.ts';
import { type Lanes, layOutLanes } from './lanes.ts';
import { findWayOut, type Graph, MIN_WORDY_UNIT, type Pane, type Passage, ramp, TRAY_WIDTH } from './pane.ts';
import {
  boxAround,
  drawPart,
  drawSkill,
  drawTask,
  findLostStep,
  fitGrid,
  fitTray,
  listFinalStates,
  ownerOf,
  PART_SIZE,
  type PartState,
  showsCatch,
  stateOfPart,
} from './parts.ts';

/** A narrow scene of this height has small marks, but still room to name its orchestrator. */
const MIN_HEIGHT_FOR_NAME = 150;
const LEGS = 4;
/** A task shrinks on its way out, so that the rivers show beside it. */
const sizeAt = scaleLinear(range(LEGS + 1), [1, 1, 1, 0.8, 0]);
/** In beats: the age of a task at its first message, and the time that a message takes. */
const MESSAGES = { from: 1.25, flight: 0.4 };

interface LanePart {
  step: number;
  /** Its worker, or -1. */
  agent: number;
  /** Before and after its worker. */
  before: PartState;
  after: PartState;
}

const isOverlooked = (task: TaskReplay, step: number): boolean => task.steps[step].code === OVERLOOKED;

function describePart(task: TaskReplay, step: number, agent = -1): LanePart {
  const attempt = task.attempts.findLast((one) => one.step === step && one.agent === agent);
  const after = stateOfPart(task, step, attempt?.result ?? OPEN);
  if (showsCatch(task, step) || isOverlooked(task, step)) return { step, agent, before: 'missing', after };
  return { step, agent, before: isMisrouted(task, { agent, step }) ? 'astray' : 'moving', after };
}

/** By lane. Agents without links each take the whole task. A part that no worker took goes along with the first. */
function dealParts(task: TaskReplay, { lanes }: Lanes): LanePart[][] {
  const steps = range(task.steps.length);
  const findLane = (agent?: number): number =>
    lanes.findIndex(({ workers }) => workers.some((one) => one.agent === agent));
  if (!task.links && task.attempts.length > 0)
    return lanes.map(({ workers }) =>
      workers
        .filter(({ agent }) => task.attempts.some((attempt) => attempt.agent === agent))
        .flatMap(({ agent }) => steps.map((step) => describePart(task, step, agent))),
    );
  const dealt = lanes.map((): LanePart[] => []);
  const first = Math.max(0, findLane(task.attempts[0]?.agent));
  for (const step of steps) {
    const owner = ownerOf(task, step);
    (dealt[findLane(owner)] ?? dealt[first]).push(describePart(task, step, owner));
  }
  return dealt;
}

function nameEvent(task: TaskReplay, step: number, state: PartState): string | undefined {
  if (state === 'caught') return 'caught';
  if (state === 'astray') return 'wrong expert';
  if (isOverlooked(task, step)) return 'overlooked';
  const isDropped = state === 'lost' && hasOutcome(task, { has: 'stateLost' }) && findLostStep(task) === step;
  return isDropped ? 'lost track' : undefined;
}

/** The parts of a task between the entry and the outlet, with a word on the first that something happened to. */
function drawDealt(
  marks: Marks,
  row: StageRow,
  layout: Lanes,
  task: TaskReplay,
  x: number,
  { isDown }: Passage,
): void {
  const { lanes, entry, outlet, spacing, isRouted } = layout;
  const tray = fitTray(task.steps.length, TRAY_WIDTH * row.unit);
  const isWhole = lanes.length === 1 && !isRouted;
  const apart = isWhole ? 0 : ramp(x, entry.x, layout.x.open) - ramp(x, layout.x.close, outlet.x);
  const blend = (whole: number, split: number): number => interpolateNumber(whole, split)(apart);
  const isWorked = x > layout.x.workers;
  const parts = dealParts(task, layout).flatMap((dealt, lane) => {
    const own = dealt.filter(({ agent }) => !isDown(agent));
    const grid = fitGrid(own.length, (isRouted ? 0.2 : 0.25) * row.shore.x, Math.min(38 * row.unit, spacing));
    return own.map(({ step, before, after }, i) => ({
      step,
      state: isWorked ? after : before,
      x: x + blend(tray.offsets[step].x, grid.offsets[i].x),
      y: blend(entry.y + tray.offsets[step].y, lanes[lane].y + grid.offsets[i].y),
      size: PART_SIZE * blend(tray.pitch, grid.pitch),
      box: boxAround({ x, y: lanes[lane].y }, grid.width, (isWhole ? tray : grid).height),
    }));
  });
  if (isWhole) drawTask(marks, { x, y: entry.y }, [], { ...tray, offsets: [] });
  for (const part of parts) {
    drawPart(marks, part, part.state, part.size);
    if (task.specialties && !isWorked && part.state !== 'missing')
      drawSkill(marks, task.steps[part.step].skill, part, part.size);
  }
  if (row.unit < MIN_WORDY_UNIT || Math.abs(x - layout.x.rest) > tray.pitch) return;
  const { series, paper } = marks.palette;
  for (const { step, state, box } of parts) {
    const word = nameEvent(task, step, state);
    const fill = series[state === 'caught' ? GREEN : ORANGE];
    if (!word) continue;
    const style = { fill, bold: true, halo: paper, size: noteSizeOf(row) - 1 };
    const y = box.y - 6 > row.area.y ? box.y - 6 : box.y + box.height + 5;
    return marks.word(word, { x, y }, { ...style, anchor: 'middle' });
  }
}

/** One dot for each link and direction that the task used, in the order of their first messages. */
function drawMessages(
  { surface, palette }: Marks,
  { links }: Lanes,
  task: TaskReplay,
  { age, isDown }: Passage,
  radius: number,
): void {
  if (age < MESSAGES.from || age > MESSAGES.from + 1 + MESSAGES.flight) return;
  const findShare = (sender: number, recipient: number): number => {
    const sent = task.messages.find((one) => one.sender === sender && one.recipients.includes(recipient));
    const delay = sent ? (sent.from - task.startedAt) / (task.endedAt - task.startedAt) : Infinity;
    return (age - MESSAGES.from - delay) / MESSAGES.flight;
  };
  const working = links.filter(({ from, to }) => !isDown(from) && !isDown(to));
  const dots: Point[] = working.flatMap(({ from, to, route }) =>
    [findShare(from, to), 1 - findShare(to, from)]
      .filter((share) => share > 0 && share < 1)
      .map((share) => measureRoute(route).pointAt(share)),
  );
  for (const { x, y } of dots) surface.path({ fill: palette.live }, (path) => circle(path, x, y, radius));
}

function drawLanes(marks: Marks, row: StageRow, layout: Lanes, { flow }: Pane): void {
  const { lanes, links, orchestrator, isRouted, entry } = layout;
  const { ink, paper, soft } = marks.palette;
  for (const { course } of lanes) drawBand(marks, course, row.riverWidth / lanes.length);
  marks.surface.path({ stroke: mix(paper, soft, 0.55), width: 1.2 }, (path) => {
    for (const { route } of links) traceCourse(path, route);
  });
  const below = entry.y + row.riverWidth / 2 + 11;
  const strong = {
    fill: ink,
    bold: true,
    anchor: 'middle',
    size: noteSizeOf(row) - 2,
  } as const;
  if (!isRouted && row.unit >= MIN_WORDY_UNIT)
    marks.word('Task', { x: entry.x, y: below }, { anchor: 'middle' });
  // Among small marks, the name would be as wide as the lanes that meet there.
  const nameY = row.unit >= MIN_WORDY_UNIT ? below : lanes[lanes.length - 1].y + 22;
  if (orchestrator && (row.unit >= MIN_WORDY_UNIT || row.area.height >= MIN_HEIGHT_FOR_NAME))
    marks.word(
      'Orchestrator',
      { x: isRouted ? 0 : orchestrator.x - 4, y: nameY },
      { ...strong, anchor: isRouted ? 'start' : 'middle' },
    );
  if (!isRouted || !flow || Number.isNaN(flow.matchedShare)) return;
  const percent = Math.round(100 * flow.matchedShare);
  const note = percent > 0 ? `${percent}% of parts reach their expert` : 'No part reaches an expert';
  const at = shift(row.area, row.shore.x / 2, row.area.height - noteSizeOf(row) / 2 + 1);
  marks.word(note, at, { ...strong, size: noteSizeOf(row) });
}

/** Workers side by side carry on without one of them, but not without all, or without their orchestrator. */
const isStopped = ({ orchestrator, attempts }: TaskReplay, { isDown }: Passage): boolean =>
  isDown(orchestrator) || (attempts.length > 0 && attempts.every(({ agent }) => isDown(agent)));

export function layOutFan(team: TaskReplay, row: StageRow): Graph {
  const layout = layOutLanes(team, row);
  const { entry, outlet, lanes, orchestrator, isRouted } = layout;
  const { unit, shore, area } = row;
  const trayWidth = TRAY_WIDTH * unit;
  const xAt = scaleLinear(range(LEGS + 1), [
    -trayWidth / 2,
    entry.x,
    layout.x.rest,
    shore.x - 0.5 * trayWidth,
    shore.x,
  ]);
  const rule = {
    ...boxAround(outlet, Math.max(36, 46 * unit), Math.max(20, 34 * unit)),
    text: team.rule === 'join' ? 'Join' : 'Vote',
  };
  return {
    discs: [...lanes.flatMap(({ workers }) => workers), ...(orchestrator ? [orchestrator] : [])],
    pills: team.rule && !orchestrator ? [rule] : [],
    outlet,
    legs: LEGS,
    legOf: () => 1,
    drawStill: (marks, pane) => drawLanes(marks, row, layout, pane),
    drawMoving(marks, pane, task, passage) {
      const { progress } = passage;
      if (isStopped(task, passage)) return;
      const x = xAt(progress);
      drawMessages(marks, layout, task, passage, Math.max(2.5, 4.5 * unit));
      if (progress > 1 && x < outlet.x) return drawDealt(marks, row, layout, task, x, passage);
      if (progress <= 1 && isRouted) return;
      const states = progress > 1 ? listFinalStates(task) : task.steps.map((): PartState => 'moving');
      const tray = fitTray(states.length, trayWidth * sizeAt(progress));
      const { y } = findWayOut(pane, task, outlet, x);
      const inside = clamp(y, area.y + tray.height / 2, area.y + area.height - tray.height / 2);
      drawTask(marks, { x, y: inside }, states, tray);
    },
  };
}
