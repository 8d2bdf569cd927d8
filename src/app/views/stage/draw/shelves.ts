/**
 * The stage layout for peers and for independent agents: a table of results with a row per agent and a column per
 * step. The team's rule then decides each step from its column. A `Draft` holds the script, the list of timed
 * marks, while it is being built (see script.ts). `when` converts a simulated time to seconds of the animation. A
 * `Cast` is a group of agents with their places (see cast.ts).
 */
import { greatest, group, groups, max, min, pairs, range, sort } from 'd3';
import type { ReplayAttempt } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import { type Cast, columnBox, placeAgents, placeRing } from './cast.ts';
import { addFailureNotes, explainLoss, namePart } from './notes.ts';
import { MIN_TEXT_TILE, RING_MARGIN } from './paint.ts';
import { curve, type Route } from './routes.ts';
import {
  addLink,
  ALWAYS,
  type Draft,
  type Note,
  type Span,
  moveFrom,
  resultLook,
  ringIfRejected,
  since,
  stepText,
  type TileLook,
} from './script.ts';
import { addPill, addTrays, addWaitingTiles, type Ends, submitTile } from './trays.ts';

/** More links between peers would fill the ring, and more messages would cover it. */
const MAX_LINKED_PEERS = 16;
const MAX_DOTS_AT_ONCE = 96;
/** Steps that are decided at one instant leave one after another, within this time. */
const STAGGER_SECONDS = 0.9;
/** Where messages are exchanged, a step's results leave their cells this long after the last one is in. */
const DECISION_DELAY_SECONDS = 0.3;
/** Where an agent's results wrap, they keep this far from those of the next agent. */
const ROW_GAP = 10;

/** The geometry of the table of results. */
interface ResultTable {
  /** The agents' discs. A crowd has dots instead, and no cells. */
  cast: Cast;
  /** Whether the agents are peers who exchange messages. Otherwise they work independently. */
  isMesh: boolean;
  /** Where results enter the box of the team's rule. */
  ruleEntry: Point;
  cellSize: number;
  /** From one cell of an agent to the next. */
  pitch: number;
  cellOf(agent: number, step: number): Point;
  /** The right end of an agent's row, from which its results travel to the rule. */
  rowEnd(agent: number): Point;
}

/** Adds the table and the journey of every step from the task, through the agents and the rule, to the answer. */
export function stageShelves(draft: Draft): void {
  const { replay, when, isNarrow } = draft;
  const ends = addTrays(draft);
  const cast = placeTeam(draft, ends);
  const pill = addPill(draft, ends.end.x - (isNarrow ? 6 : 22), ends.end);
  const table = layOutTable(draft, cast, pill.entry);
  addRowLinks(draft, table, ends.start);
  if (table.isMesh) addPeerLinks(draft, cast);

  const byStep = group(replay.attempts, ({ step }) => step);
  const leavesTaskAt = new Map<number, number>();
  const reachesAnswerAt = new Map<number, number>();
  const lastResults: LastResult[] = [];
  for (const step of replay.steps.keys()) {
    const attempts = byStep.get(step) ?? [];
    let decidedAt = when(replay.endedAt);
    if (attempts.length > 0) {
      const move = timeMoveToRule(draft, step, attempts);
      decidedAt = move.to;
      const isFirstMove = leavesTaskAt.size === 0;
      leavesTaskAt.set(step, when(min(attempts, ({ from }) => from) ?? replay.endedAt));
      if (cast.isCrowd) {
        const route = sendCrowdResult(draft, table, step, move);
        // One wide band stands for the messages of all the independent agents.
        if (isFirstMove && !table.isMesh)
          draft.script.links.push({ kind: 'band', route, width: 14, ...since(move.from) });
      } else lastResults.push(...sendResults(draft, table, attempts, move));
    }
    reachesAnswerAt.set(step, submitTile(draft, ends.answer, step, [pill.exit], decidedAt));
  }
  addWaitingTiles(draft, ends.task, leavesTaskAt);
  addFailureNotes(draft, ends, reachesAnswerAt, cast.centre);
  draft.notes.push(...noteMistakes(draft, lastResults));
}

/** Peers stand in a ring, which needs more width than the column of independent agents. */
function placeTeam(draft: Draft, ends: Ends): Cast {
  const agents = range(draft.replay.agents);
  const width = ends.end.x - ends.start.x;
  if (draft.replay.links === 'mesh')
    return placeRing(draft, agents, columnBox(draft, ends.xAt(0.2), width * 0.3));
  return placeAgents(draft, agents, columnBox(draft, ends.xAt(0.15), width * 0.2));
}

/** Fits a cell for each step between an agent and the rule. They wrap if only that makes their numbers legible. */
function layOutTable({ replay, isNarrow, axis, area }: Draft, cast: Cast, ruleEntry: Point): ResultTable {
  const stepCount = replay.steps.length;
  const left = cast.bounds.x + cast.bounds.width + (isNarrow ? 4 : 12);
  const availableWidth = ruleEntry.x - left - (isNarrow ? 12 : 36);
  const heights = sort(cast.agents.map((agent) => cast.centre(agent).y));
  const availableHeight = (min(pairs(heights, (a, b) => b - a)) ?? area.height / 2) - ROW_GAP;
  const grids = range(1, stepCount + 1).map((lines) => {
    const columns = Math.ceil(stepCount / lines);
    const tallest = lines > 1 ? availableHeight / lines : Infinity;
    const pitch = Math.min(cast.tileSize + 3, availableWidth / columns, tallest);
    return { lines, columns, pitch, cellSize: Math.max(1.5, Math.min(cast.tileSize, pitch - 2)) };
  });
  const legible = grids.filter((grid) => grid.cellSize >= MIN_TEXT_TILE);
  const { lines, columns, pitch, cellSize } =
    legible[0] === grids[0] ? grids[0] : (greatest(legible, (grid) => grid.cellSize) ?? grids[0]);
  return {
    cast,
    isMesh: replay.links === 'mesh',
    ruleEntry,
    cellSize,
    pitch,
    cellOf: (agent, step) => ({
      x: left + ((step % columns) + 0.5) * pitch,
      y: cast.centre(agent).y + (Math.floor(step / columns) - (lines - 1) / 2) * pitch,
    }),
    rowEnd(agent) {
      if (cast.isCrowd) return { x: left - 8, y: axis };
      return { x: left + columns * pitch + 2, y: cast.centre(agent).y };
    },
  };
}

const routeToRule = (table: ResultTable, agent: number): Route => curve(table.rowEnd(agent), table.ruleEntry);

/** Lines from the task to each agent, along its row, and on to the rule. A crowd has one line for all its agents. */
function addRowLinks(draft: Draft, table: ResultTable, taskExit: Point): void {
  const { cast } = table;
  const kindToRule = table.isMesh ? 'dotted' : 'solid';
  if (cast.isCrowd) {
    addLink(draft, 'dotted', curve(taskExit, { x: cast.bounds.x, y: draft.axis }));
    addLink(draft, kindToRule, routeToRule(table, 0));
    return;
  }
  for (const agent of range(draft.replay.agents)) {
    addLink(draft, 'dotted', curve(taskExit, cast.entry(agent)));
    addLink(draft, 'dotted', [cast.exit(agent), table.rowEnd(agent)]);
    addLink(draft, kindToRule, routeToRule(table, agent));
  }
}

/** The links between peers and the messages on them, both sampled if there are too many. */
function addPeerLinks(draft: Draft, cast: Cast): void {
  const { script, replay, when } = draft;
  const { discs } = script;
  const stride = Math.ceil((discs.length / MAX_LINKED_PEERS) ** 2);
  const chords = discs.flatMap((a, i) => discs.slice(i + 1).map((b) => [a, b]));
  for (const route of chords.filter((_, i) => i % stride === 0))
    script.links.push({ kind: 'solid', route, width: cast.isCrowd ? 0.4 : undefined, ...ALWAYS });
  for (const round of group(replay.messages, ({ from }) => from).values()) {
    const all = round.flatMap((message) =>
      message.recipients.map((recipient) => ({ ...message, recipient })),
    );
    const every = Math.ceil(all.length / MAX_DOTS_AT_ONCE);
    for (const { sender, recipient, from, to } of all.filter((_, i) => i % every === 0))
      script.dots.push({
        route: [cast.centre(sender), cast.centre(recipient)],
        from: when(from),
        to: when(to),
      });
  }
}

/** An agent's results for one step replace each other in its cell. A ringed one shrinks, so that its ring stays in the cell. */
function fillCell(draft: Draft, table: ResultTable, attempts: readonly ReplayAttempt[], cell: Point): void {
  const { replay, script, when } = draft;
  const [{ step }] = attempts;
  const add = (look: TileLook, from: number, to: number): void => {
    const size = Math.max(
      1.5,
      Math.min(table.cellSize, look.ring ? table.pitch - RING_MARGIN - 1 : Infinity),
    );
    if (to > from) script.tiles.push({ look, route: [cell], size, step, from, to });
  };
  const startOf = ({ cause, from, to }: ReplayAttempt): number => when(cause === 'copied' ? to : from);
  for (const [i, attempt] of attempts.entries()) {
    const next = attempts.at(i + 1);
    const { cause, to, result, hasPassedTests } = attempt;
    add({ state: 'working', text: stepText(replay, step) }, startOf(attempt), when(to));
    const ring = cause === 'copied' ? 'copied' : ringIfRejected(hasPassedTests === false);
    add({ ...resultLook(draft, step, result), ring }, when(to), next ? startOf(next) : Infinity);
  }
}

/** When the results of a step move from their cells to the rule. */
function timeMoveToRule({ replay, when }: Draft, step: number, attempts: readonly ReplayAttempt[]): Span {
  const lastResultAt = max(attempts, ({ to }) => to) ?? replay.endedAt;
  // Independent agents hand in all their results at the end, in a message that names no step.
  const handedInAt = replay.messages.find(({ steps }) => steps.length === 0)?.from;
  const delay =
    handedInAt === undefined ? DECISION_DELAY_SECONDS : (STAGGER_SECONDS * step) / replay.steps.length;
  return moveFrom(when(Math.max(handedInAt ?? 0, lastResultAt)) + delay);
}

/** An agent's last attempt at a step, which is the one that the rule sees. */
interface LastResult {
  attempt: ReplayAttempt;
  cell: Point;
  reachesRuleAt: number;
}

/** Fills the column of one step with its attempts, and moves each agent's last result to the rule. */
function sendResults(
  draft: Draft,
  table: ResultTable,
  attempts: readonly ReplayAttempt[],
  move: Span,
): LastResult[] {
  const size = table.cellSize;
  return groups(attempts, ({ agent }) => agent).map(([agent, own]) => {
    const attempt = own[own.length - 1];
    const { step, result } = attempt;
    const cell = table.cellOf(agent, step);
    fillCell(draft, table, own, cell);
    const route = [cell, ...routeToRule(table, agent)];
    const look = resultLook(draft, step, result);
    draft.script.tiles.push({ ...move, route, size, step, look, isSent: !table.isMesh });
    return { attempt, cell, reachesRuleAt: move.to };
  });
}

/** Moves one tile, with the result that wins the step, from a crowd to the rule. Returns its route. */
function sendCrowdResult(draft: Draft, table: ResultTable, step: number, move: Span): Route {
  const route = routeToRule(table, 0);
  const look = resultLook(draft, step, draft.replay.steps[step].result);
  draft.script.tiles.push({ ...move, route, size: table.cast.tileSize, step, look, isSent: !table.isMesh });
  return route;
}

/** Notes on the first mistake that was copied from a peer, and on the first that lost to a right result. */
function noteMistakes(draft: Draft, lastResults: readonly LastResult[]): Note[] {
  const { replay, when } = draft;
  const mistakes = lastResults.filter(({ attempt }) => attempt.result !== RIGHT);
  const notes: Note[] = [];
  const copied = mistakes.find(({ attempt }) => attempt.cause === 'copied');
  if (copied)
    notes.push({ text: 'copied a mistake', tone: 'wrong', from: when(copied.attempt.to), at: copied.cell });
  const loser = mistakes.find(({ attempt }) => replay.steps[attempt.step].result === RIGHT);
  if (loser && replay.rule !== 'join') {
    const { step, result } = loser.attempt;
    const text = `${namePart(draft, step)}wrong: ${explainLoss(replay, step, result)}`;
    notes.push({ text, tone: 'wrong', from: loser.reachesRuleAt, at: loser.cell });
  }
  return notes;
}
