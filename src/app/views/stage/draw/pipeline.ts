/**
 * Lays out the animation of a pipeline: agents in a line, each followed by a tray (a box with a cell per step) for
 * the results that it hands on. The last tray is the answer. The functions add marks to the `script` of a `Draft`,
 * the animation under construction (see script.ts). A `Cast` is a group of placed agents, here always one (see
 * cast.ts). `from` and `to` are start and end times, never places: simulated times in the replay, and seconds of
 * the animation in the script. `when` converts the former to the latter.
 */
import { group, min, range, sort } from 'd3';
import type { ReplayAttempt, ReplayMessage, TaskReplay } from '../../../../engine/contract/replay.ts';
import { OPEN, RIGHT } from '../../../../engine/contract/work.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import { fitLabel } from '../../drawing/draw/labels.ts';
import { clamp, type Point } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { type Cast, columnBox, placeAgents, placeDotRow } from './cast.ts';
import { addFailureNotes, addSpreadNote, namePart } from './notes.ts';
import { shift } from './routes.ts';
import {
  addLabel,
  addLink,
  ALWAYS,
  type Draft,
  moveFrom,
  ONLY_STEP,
  resultLook,
  ringIfRejected,
  showsOneItem,
  since,
  type Span,
  stepText,
  type Tray,
} from './script.ts';
import { addTrays, addWaitingTiles, captionPoint, type Ends, layOutTray } from './trays.ts';

/** The least room for an agent and its links between two trays. */
const GAP = 58;
/** A relay has smaller marks, so that more of its line fits. */
const RELAY = { gap: 28, trayWidth: 26, radius: 9 };
/** An agent that the line skips stands this far above the trays. */
const SKIPPED = { radius: 11, rise: 32 };
/** The dots of agents that have no step, and the gap between them and their caption. */
const IDLE = { pitch: 14, maxDots: 16, gap: 6 };
/** Beside a narrower tray, the agents' names would touch its caption. */
const MIN_TRAY_BETWEEN_NAMES = 44;
/** The time that a finished tile takes to move into its tray. */
const FILE_SECONDS = 0.3;
/** The results of a handoff travel as tiles up to this many, and otherwise as one message. */
const MAX_CARRIED = 8;

/** An agent that is shown, with the trays on either side of it. */
interface Station {
  agent: number;
  inTray: Tray;
  outTray: Tray;
  /** The agent before it in the line is not shown. */
  followsGap: boolean;
}

/** Treats every step of a relay as another attempt at a single one. */
function mergeSteps(replay: TaskReplay): TaskReplay {
  const merge = <T>(events: readonly T[]): T[] => events.map((event) => ({ ...event, step: ONLY_STEP }));
  return {
    ...replay,
    steps: [replay.steps.find(({ result }) => result !== RIGHT) ?? replay.steps[0]],
    attempts: merge(replay.attempts),
    reviews: merge(replay.reviews),
    causes: merge(replay.causes),
    messages: replay.messages.map((message) => ({ ...message, steps: [ONLY_STEP] })),
  };
}

export function stagePipeline(original: Draft): void {
  const workerCount = Math.min(original.replay.agents, original.replay.steps.length);
  const isRelay = showsOneItem(original.replay);
  const draft = isRelay ? { ...original, replay: mergeSteps(original.replay) } : original;
  const { replay, when } = draft;
  const skipped = listSkippedAgents(replay, workerCount);
  const line = range(workerCount).filter((agent) => !skipped.includes(agent));
  const { ends, stations } = layOutLine(draft, line);
  // Otherwise there is room only for an agent's number.
  const isNamed =
    !draft.isNarrow && stations.length === line.length && ends.task.width >= MIN_TRAY_BETWEEN_NAMES;
  const answeredAt = when(replay.endedAt) + FILE_SECONDS;

  const centres = addIdleAgents(draft, ends, workerCount);
  for (const station of stations) {
    const { agent, outTray } = station;
    const cast = addAgent(draft, station, ends, isNamed ? `Agent ${agent}` : `${agent}`);
    centres.set(agent, cast.centre(agent));
    addWork(draft, cast, outTray);
    addReceivedResults(draft, station, cast, outTray === ends.answer ? answeredAt : Infinity);
  }
  for (const agent of skipped) {
    const aboveLine = { ...draft, axis: Math.max(draft.area.y + SKIPPED.radius, ends.task.y - SKIPPED.rise) };
    const box = columnBox(draft, ends.xAt((agent + 0.5) / workerCount), GAP);
    centres.set(agent, placeAgents(aboveLine, [agent], box, { maxRadius: SKIPPED.radius }).centre(agent));
  }
  // An agent that is not shown is represented by the next one that is.
  const placeOf = (agent: number): Point => {
    const shown = stations.find((station) => station.agent >= agent)?.agent ?? workerCount - 1;
    return centres.get(agent) ?? centres.get(shown) ?? ends.end;
  };

  addReviewDots(draft, placeOf);
  addAnswerTiles(draft, ends.answer, answeredAt);
  if (isRelay) {
    const { cells: route, cellSize: size } = ends.task;
    draft.script.tiles.push({
      ...ALWAYS,
      look: resultLook(draft, ONLY_STEP, RIGHT),
      route,
      size,
      step: ONLY_STEP,
    });
  } else addWaitingTiles(draft, ends.task, findStepStarts(draft));
  addFailureNotes(draft, ends, new Map(replay.steps.map((_, step) => [step, answeredAt])), placeOf);
  addSpreadNote(draft, ends.answer, answeredAt);
  addRejectionNote(draft, placeOf);
}

/** The agents that were down throughout the task, unless all were. */
function listSkippedAgents({ crashes, attempts, startedAt }: TaskReplay, workerCount: number): number[] {
  const skipped = range(workerCount).filter(
    (agent) =>
      crashes.some((crash) => crash.agent === agent && crash.at <= startedAt) &&
      !attempts.some((attempt) => attempt.agent === agent),
  );
  return skipped.length < workerCount ? skipped : [];
}

/** Chooses the agents that fit, and adds the trays: the task, the answer and one for each handoff between them. */
function layOutLine(draft: Draft, line: readonly number[]): { ends: Ends; stations: Station[] } {
  const { replay, script, area, axis } = draft;
  const isRelay = showsOneItem(replay);
  const leastShown = Math.min(line.length, draft.isNarrow ? 3 : 4);
  const trayRoom = {
    width: Math.min(isRelay ? RELAY.trayWidth : 96, (area.width - leastShown * GAP) / (leastShown + 1)),
    // Notes go above and below the trays.
    height: Math.min(110, area.height / 2),
  };
  const ends = addTrays(draft, trayRoom);
  const fitting = Math.floor(
    (area.width - ends.task.width) / (ends.task.width + (isRelay ? RELAY.gap : GAP)),
  );
  const agents = chooseShownAgents(draft, line, Math.max(leastShown, fitting));
  const pitch = (ends.answer.x - ends.task.x) / agents.length;
  const handoffTrays = range(1, agents.length).map((i) =>
    layOutTray(replay.steps.length, ends.task.x + i * pitch, axis, trayRoom),
  );
  script.trays.push(...handoffTrays);
  // In a narrow row, the label would touch the longer name of an agent that follows a gap.
  if (!isRelay && (!draft.isNarrow || agents.length === line.length))
    for (const tray of handoffTrays) addLabel(draft, 'Handoff', captionPoint(tray));
  const trays = [ends.task, ...handoffTrays, ends.answer];
  const stations = agents.map((agent, i) => ({
    agent,
    inTray: trays[i],
    outTray: trays[i + 1],
    followsGap: agent !== line[0] && agents[i - 1] !== line[line.indexOf(agent) - 1],
  }));
  return { ends, stations };
}

/** A long line shows its ends, the agent at which the task went wrong, and those that crashed. */
function chooseShownAgents({ replay }: Draft, line: readonly number[], limit: number): number[] {
  const culprit = replay.causes.at(0)?.agent ?? -1;
  const crashed = replay.crashes.map(({ agent }) => agent);
  const byPriority = [line[line.length - 1], line[0], culprit, ...crashed, culprit - 1, ...line];
  const existing = new Set(byPriority.filter((agent) => line.includes(agent)));
  return sort([...existing].slice(0, limit));
}

/** Adds an agent's disc, its links to both trays and its name. */
function addAgent(draft: Draft, station: Station, ends: Ends, name: string): Cast {
  const { agent, inTray, outTray, followsGap } = station;
  const start = { x: inTray.x + ends.task.width, y: draft.axis };
  const end = { x: outTray.x, y: draft.axis };
  const isRelay = showsOneItem(draft.replay);
  const cast = placeAgents(draft, [agent], columnBox(draft, (start.x + end.x) / 2, GAP), {
    maxRadius: isRelay ? RELAY.radius : 14,
  });
  addLink(draft, inTray === ends.task ? 'dotted' : 'solid', [start, cast.entry(agent)]);
  addLink(draft, 'dotted', [cast.exit(agent), end]);
  if (isRelay && followsGap) addLabel(draft, '…', shift(start, 0, 19));
  if (!isRelay) addLabel(draft, followsGap ? `… ${name}` : name, shift(cast.centre(agent), 0, 26));
  return cast;
}

/** Each attempt is a tile above the agent, which moves into `tray` when it is finished. */
function addWork(draft: Draft, cast: Cast, tray: Tray): void {
  const { replay, script, when } = draft;
  const [agent] = cast.agents;
  const size = cast.tileSize;
  const desk = { x: cast.centre(agent).x, y: cast.bounds.y - size / 2 - 4 };
  for (const { step, from, to, result } of replay.attempts.filter((attempt) => attempt.agent === agent)) {
    const look = { state: 'working', text: stepText(replay, step) } as const;
    script.tiles.push(
      { look, route: [desk], size, step, from: when(from), to: when(to) },
      {
        look: resultLook(draft, step, result),
        route: [desk, tray.cells[step]],
        size: tray.cellSize,
        step,
        ...moveFrom(when(to), FILE_SECONDS),
      },
    );
  }
}

/** Adds the handoffs to an agent, and keeps its results in its tray until `clearedAt`, in seconds of the animation. */
function addReceivedResults(draft: Draft, station: Station, cast: Cast, clearedAt: number): void {
  const { replay, when } = draft;
  const { agent } = station;
  const handoffs = replay.messages.filter(
    ({ kind, recipients }) => kind === 'report' && recipients[0] === agent,
  );
  for (const handoff of handoffs) addHandoff(draft, handoff, cast, station);
  const firstAttempt = replay.attempts.find((attempt) => attempt.agent === agent);
  const joinedAt = handoffs.at(0)?.to ?? firstAttempt?.from;
  if (joinedAt !== undefined) fillTray(draft, station, { from: when(joinedAt), to: clearedAt });
}

/** Carries results from one tray through the agent to the next. After a gap in the line, only a dot travels. */
function addHandoff(draft: Draft, message: ReplayMessage, cast: Cast, station: Station): void {
  const { replay, script, axis, when } = draft;
  const { agent, inTray, outTray, followsGap } = station;
  const { steps, from: sentAt, to: receivedAt } = message;
  const span = { from: when(sentAt), to: when(receivedAt) };
  const link = [{ x: inTray.x + inTray.width, y: axis }, cast.entry(agent)];
  script.links.push({ kind: 'used', route: link, ...since(span.to) });
  if (followsGap || steps.length > MAX_CARRIED) {
    script.dots.push({ route: link, ...span });
    return;
  }
  for (const step of steps) {
    const latest = replay.attempts.findLast((attempt) => attempt.step === step && attempt.to <= sentAt);
    script.tiles.push({
      look: resultLook(draft, step, latest?.result ?? OPEN),
      route: [inTray.cells[step], cast.centre(agent), outTray.cells[step]],
      size: outTray.cellSize,
      step,
      isSent: true,
      ...span,
    });
  }
}

/** Shows the latest result of each step in an agent's tray during `held`. All times here are seconds of the animation. */
function fillTray(draft: Draft, { agent, outTray }: Station, held: Span): void {
  const { replay, script, when } = draft;
  const arrivalOf = (attempt: ReplayAttempt): number => {
    const finishedAt = when(attempt.to);
    const filingTime = attempt.agent === agent ? FILE_SECONDS : 0;
    return Math.max(held.from, finishedAt + filingTime);
  };
  const known = replay.attempts.filter((attempt) => attempt.agent <= agent);
  for (const [step, attempts] of group(known, (attempt) => attempt.step)) {
    for (const [i, attempt] of attempts.entries()) {
      const next = attempts.at(i + 1);
      const from = arrivalOf(attempt);
      const to = next ? Math.min(held.to, arrivalOf(next)) : held.to;
      const ring = ringIfRejected(attempt.hasPassedTests === false);
      const look = { ...resultLook(draft, step, attempt.result), ring };
      if (to > from)
        script.tiles.push({ look, route: [outTray.cells[step]], size: outTray.cellSize, step, from, to });
    }
  }
}

function addReviewDots({ replay, script, when }: Draft, placeOf: (agent: number) => Point): void {
  for (const { kind, sender, recipients, from, to } of replay.messages)
    if (kind === 'review')
      script.dots.push({ route: [placeOf(sender), placeOf(recipients[0])], from: when(from), to: when(to) });
}

function addAnswerTiles(draft: Draft, answer: Tray, answeredAt: number): void {
  for (const [step, { result }] of draft.replay.steps.entries())
    draft.script.tiles.push({
      look: resultLook(draft, step, result),
      route: [answer.cells[step]],
      size: answer.cellSize,
      step,
      ...since(answeredAt),
    });
}

/** The agents beyond the number of steps: a row of dots under the line, and the reason beside it. Returns their places. */
function addIdleAgents(draft: Draft, ends: Ends, stepCount: number): Map<number, Point> {
  const { area, replay } = draft;
  const { y: captionY } = captionPoint(ends.task);
  const y = Math.min(captionY + 20, area.y + area.height - 7);
  // In a low row, they would print over the captions.
  if (replay.agents <= stepCount || y - captionY < IDLE.pitch) return new Map();
  const idle = range(stepCount, replay.agents);
  const reason = `${formatNumber(idle.length)} idle: the task has ${formatCount(stepCount, 'part')}`;
  // The captions of the task and the answer can be on the same line, and wider than their trays.
  const room = ends.end.x - ends.start.x - 2 * IDLE.pitch;
  const { text } = fitLabel(reason, room - IDLE.gap - IDLE.pitch);
  const captionWidth = IDLE.gap + textWidth(text);
  const fitting = clamp(Math.floor((room - captionWidth) / IDLE.pitch), 1, IDLE.maxDots);
  const hasCrashed = (agent: number): boolean => replay.crashes.some((crash) => crash.agent === agent);
  const shown = sort(sort(idle, (agent) => !hasCrashed(agent)).slice(0, fitting));
  const dotsWidth = shown.length * IDLE.pitch;
  const start = { x: ends.xAt(0.5) - (dotsWidth + captionWidth) / 2, y };
  addLabel(draft, text, shift(start, dotsWidth + IDLE.gap), { anchor: 'start' });
  return placeDotRow(draft, shown, start, IDLE.pitch);
}

/** By step, the second of the animation at which its first attempt starts. */
function findStepStarts({ replay, when }: Draft): Map<number, number> {
  const starts = new Map<number, number>();
  for (const [step, attempts] of group(replay.attempts, (attempt) => attempt.step))
    starts.set(step, when(min(attempts, ({ from }) => from) ?? 0));
  return starts;
}

/** Notes the first mistake that a review sent back. */
function addRejectionNote(draft: Draft, placeOf: (agent: number) => Point): void {
  const { replay, when } = draft;
  const rejection = replay.reviews.find(({ isRejected, result }) => isRejected && result !== RIGHT);
  if (!rejection) return;
  const { step, to, agent } = rejection;
  const text = `${namePart(draft, step)}wrong: sent back`;
  draft.notes.push({ text, tone: 'wrong', from: when(to), at: placeOf(agent) });
}
