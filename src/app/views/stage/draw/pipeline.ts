/** Agents in a line. The tray after each holds the results that it hands on, and the last tray is the answer. */
import { group, min, range, sort } from 'd3';
import type { ReplayAttempt, ReplayMessage } from '../../../../engine/contract/replay.ts';
import { OPEN, RIGHT } from '../../../../engine/contract/work.ts';
import { formatCount } from '../../../common/format.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import { type Cast, columnBox, placeAgents } from './cast.ts';
import { addFailureNotes, addSpreadNote, namePart } from './notes.ts';
import { shift } from './routes.ts';
import { addLabel, addLink, type Draft, moveFrom, resultLook, since, stepText, type Tray } from './script.ts';
import { addTrays, addWaitingTiles, captionPoint, layOutTray } from './trays.ts';

/** The least room for an agent and its links between two trays. */
const GAP = 54;
/** The time that a finished tile takes to move into its tray. */
const FILE_SECONDS = 0.3;
/** The results of a handoff travel as tiles up to this many, and otherwise as one message. */
const MAX_CARRIED = 8;

/** A long line shows its ends and the agent at which the task went wrong. */
function chooseStages({ replay }: Draft, count: number, limit: number): number[] {
  const culprit = replay.causes.at(0)?.agent ?? -1;
  const wanted = [count - 1, 0, culprit, culprit - 1, ...range(count)];
  return sort([...new Set(wanted.filter((agent) => agent >= 0 && agent < count))].slice(0, limit));
}

/** Fills the tray after `agent` with the latest result of each step, from the moment that the agent has it. */
function fillTray(draft: Draft, tray: Tray, agent: number, heldFrom: number, until: number): void {
  const { replay, script, when } = draft;
  const known = replay.attempts.filter((attempt) => attempt.agent <= agent);
  for (const [step, attempts] of group(known, (attempt) => attempt.step)) {
    const arrivalOf = (attempt?: ReplayAttempt): number =>
      attempt ? Math.max(heldFrom, when(attempt.to) + (attempt.agent === agent ? FILE_SECONDS : 0)) : until;
    for (const [i, attempt] of attempts.entries()) {
      const [from, to] = [arrivalOf(attempt), Math.min(until, arrivalOf(attempts[i + 1]))];
      const look = { ...resultLook(draft, step, attempt.result), isRinged: attempt.hasPassedTests === false };
      if (to > from)
        script.tiles.push({ look, route: [tray.cells[step]], size: tray.cellSize, step, from, to });
    }
  }
}

function addWork(draft: Draft, cast: Cast, tray: Tray): void {
  const { replay, script, when } = draft;
  const [agent] = cast.agents;
  const size = cast.tileSize;
  const desk = { x: cast.centre(agent).x, y: cast.bounds.y - size / 2 - 4 };
  const done = new Set<number>();
  for (const { step, from, to, result } of replay.attempts.filter((attempt) => attempt.agent === agent)) {
    const look = { state: done.has(step) ? 'redoing' : 'working', text: stepText(replay, step) } as const;
    done.add(step);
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

/** Carries results from the tray `before` through the agent to its own tray. After a gap in the line, only a dot travels. */
function addHandoff(
  draft: Draft,
  { steps, from, to }: ReplayMessage,
  cast: Cast,
  before: Tray,
  tray: Tray,
  followsGap: boolean,
): void {
  const { replay, script, axis, when } = draft;
  const [agent] = cast.agents;
  const span = { from: when(from), to: when(to) };
  const link = [{ x: before.x + before.width, y: axis }, cast.entry(agent)];
  script.links.push({ kind: 'used', route: link, ...since(span.to) });
  if (followsGap || steps.length > MAX_CARRIED) {
    script.dots.push({ route: link, ...span });
    return;
  }
  for (const step of steps) {
    const result = replay.attempts.findLast((one) => one.step === step && one.to <= from)?.result ?? OPEN;
    const route = [before.cells[step], cast.centre(agent), tray.cells[step]];
    script.tiles.push({
      look: resultLook(draft, step, result),
      route,
      size: tray.cellSize,
      step,
      isSent: true,
      ...span,
    });
  }
}

export function stagePipeline(draft: Draft): void {
  const { replay, script, area, axis, when } = draft;
  const count = Math.min(replay.agents, replay.steps.length);
  const wanted = Math.min(count, draft.isNarrow ? 3 : 5);
  const room = {
    width: Math.min(96, (area.width - wanted * GAP) / (wanted + 1)),
    // Notes go above and below the trays.
    height: Math.min(110, area.height / 2),
  };
  const ends = addTrays(draft, room);
  const { width } = ends.task;
  const stages = chooseStages(
    draft,
    count,
    Math.max(wanted, Math.floor((area.width - width) / (width + GAP))),
  );
  const pitch = (ends.answer.x - ends.task.x) / stages.length;
  const trays = stages.map((_, i) =>
    i === stages.length - 1
      ? ends.answer
      : layOutTray(replay.steps.length, ends.task.x + (i + 1) * pitch, axis, room),
  );
  script.trays.push(...trays.slice(0, -1));
  if (!draft.isNarrow) for (const tray of trays.slice(0, -1)) addLabel(draft, 'Handoff', captionPoint(tray));
  // Otherwise there is room only for an agent's number.
  const isNamed = !draft.isNarrow && stages.length === count;
  const ended = when(replay.endedAt) + FILE_SECONDS;

  // Each shown agent, with its links, its work and the results that reach it.
  const centres = new Map<number, Point>();
  for (const [i, agent] of stages.entries()) {
    const [before, tray] = [trays[i - 1] ?? ends.task, trays[i]];
    const [start, end] = [before.x + width, tray.x].map((x) => ({ x, y: axis }));
    const cast = placeAgents(draft, [agent], columnBox(draft, (start.x + end.x) / 2, GAP), { maxRadius: 14 });
    const skipped = agent - (stages[i - 1] ?? -1) - 1;
    centres.set(agent, cast.centre(agent));
    addLink(draft, i === 0 ? 'dotted' : 'solid', [start, cast.entry(agent)]);
    addLink(draft, 'dotted', [cast.exit(agent), end]);
    addLabel(
      draft,
      `${skipped > 0 ? '… ' : ''}${isNamed ? 'Agent ' : ''}${agent}`,
      shift(cast.centre(agent), 0, 26),
    );
    addWork(draft, cast, tray);
    const handoffs = replay.messages.filter(
      ({ kind, recipients }) => kind === 'report' && recipients[0] === agent,
    );
    for (const handoff of handoffs) addHandoff(draft, handoff, cast, before, tray, skipped > 0);
    const firstWork = replay.attempts.find((attempt) => attempt.agent === agent)?.from;
    const heldFrom = handoffs.at(0)?.to ?? firstWork;
    if (heldFrom !== undefined)
      fillTray(draft, tray, agent, when(heldFrom), tray === ends.answer ? ended : Infinity);
  }

  // An agent that is not shown is represented by the next one that is.
  const placeOf = (agent: number): Point =>
    centres.get(stages.find((one) => one >= agent) ?? count - 1) ?? ends.end;
  for (const { kind, sender, recipients, from, to } of replay.messages)
    if (kind === 'review')
      script.dots.push({ route: [placeOf(sender), placeOf(recipients[0])], from: when(from), to: when(to) });
  for (const [step, { result }] of replay.steps.entries())
    script.tiles.push({
      look: resultLook(draft, step, result),
      route: [ends.answer.cells[step]],
      size: ends.answer.cellSize,
      step,
      ...since(ended),
    });
  if (replay.agents > count)
    addLabel(draft, `${formatCount(replay.agents - count, 'agent')} without a step`, {
      x: ends.xAt(0.5),
      y: Math.min(captionPoint(ends.task).y + 16, area.y + area.height - 7),
    });
  const starts = group(replay.attempts, ({ step }) => step);
  addWaitingTiles(
    draft,
    ends.task,
    new Map([...starts].map(([step, own]) => [step, when(min(own, ({ from }) => from) ?? 0)])),
  );
  addFailureNotes(draft, ends, new Map(replay.steps.map((_, step) => [step, ended])), placeOf);
  addSpreadNote(draft, ends.answer, ended);
  addRejectionNote(draft, placeOf);
}

/** Notes one result that a review sent back, by preference a wrong one. */
function addRejectionNote(draft: Draft, placeOf: (agent: number) => Point): void {
  const { replay, when } = draft;
  const rejection =
    replay.reviews.find(({ isRejected, result }) => isRejected && result !== RIGHT) ??
    replay.reviews.find(({ isRejected }) => isRejected);
  if (!rejection) return;
  const { step, result, to, agent } = rejection;
  const isRight = result === RIGHT;
  const text = `${namePart(draft, step)}${isRight ? 'right, but' : 'wrong:'} sent back`;
  draft.notes.push({ text, tone: isRight ? 'right' : 'wrong', from: when(to), at: placeOf(agent) });
}
