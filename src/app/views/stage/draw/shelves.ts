/**
 * The stage layout for peers and for independent agents: a table of results with a row per agent and a column per
 * step. The team's rule then decides each step from its column.
 */
import { group, max, min, range } from 'd3';
import type { ReplayAttempt } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import { type Cast, columnBox, placeAgents, placeRing } from './cast.ts';
import { addFailureNotes, namePart } from './notes.ts';
import { curve } from './routes.ts';
import {
  addLink,
  ALWAYS,
  type Draft,
  moveFrom,
  resultLook,
  since,
  stepText,
  type TileLook,
} from './script.ts';
import { addPill, addTrays, addWaitingTiles, submitTile } from './trays.ts';

/** More links between peers would fill the ring, and more messages would cover it. */
const MAX_LINKED_PEERS = 16;
const MAX_DOTS_AT_ONCE = 96;
/** Steps that are decided at one instant leave one after another, within this time. */
const STAGGER_SECONDS = 0.9;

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

/** An agent's results for one step replace each other in its cell. */
function fillCell(draft: Draft, attempts: readonly ReplayAttempt[], cell: Point, size: number): void {
  const { replay, script, when } = draft;
  const [{ step }] = attempts;
  const add = (look: TileLook, from: number, to: number): void => {
    if (to > from) script.tiles.push({ look, route: [cell], size, step, from, to });
  };
  const startOf = ({ cause, from, to }: ReplayAttempt): number => when(cause === 'copied' ? to : from);
  for (const [i, attempt] of attempts.entries()) {
    const next = attempts.at(i + 1);
    const { cause, to, result, hasPassedTests } = attempt;
    add({ state: i > 0 ? 'redoing' : 'working', text: stepText(replay, step) }, startOf(attempt), when(to));
    const isRinged = cause === 'copied' || hasPassedTests === false;
    add({ ...resultLook(draft, step, result), isRinged }, when(to), next ? startOf(next) : Infinity);
  }
}

export function stageShelves(draft: Draft): void {
  const { replay, script, when, isNarrow, axis } = draft;
  const ends = addTrays(draft);
  const isMesh = replay.links === 'mesh';
  const agents = range(replay.agents);
  const span = ends.end.x - ends.start.x;
  const box = columnBox(draft, ends.xAt(isMesh ? 0.2 : 0.15), span * (isMesh ? 0.3 : 0.2));
  const cast = isMesh ? placeRing(draft, agents, box) : placeAgents(draft, agents, box);
  const pill = addPill(draft, ends.end.x - (isNarrow ? 6 : 22), ends.end);
  const left = cast.bounds.x + cast.bounds.width + (isNarrow ? 4 : 12);
  const pitch = Math.min(
    cast.tileSize + 3,
    (pill.entry.x - left - (isNarrow ? 12 : 36)) / replay.steps.length,
  );
  const size = Math.max(1.5, Math.min(cast.tileSize, pitch - 2));
  const cellOf = (agent: number, step: number): Point => ({
    x: left + (step + 0.5) * pitch,
    y: cast.centre(agent).y,
  });
  const portOf = (agent: number): Point =>
    cast.isCrowd
      ? { x: left - 8, y: axis }
      : { x: left + replay.steps.length * pitch + 2, y: cast.centre(agent).y };
  for (const agent of cast.isCrowd ? [0] : agents) {
    addLink(
      draft,
      'dotted',
      curve(ends.start, cast.isCrowd ? { x: cast.bounds.x, y: axis } : cast.entry(agent)),
    );
    if (!cast.isCrowd) addLink(draft, 'dotted', [cast.exit(agent), portOf(agent)]);
    addLink(draft, isMesh ? 'dotted' : 'solid', curve(portOf(agent), pill.entry));
  }
  if (isMesh) addPeerLinks(draft, cast);

  const byStep = group(replay.attempts, ({ step }) => step);
  // Agents that work apart hand in everything at the end. Otherwise a step is decided when its results are in.
  const handedInAt = replay.messages.find(({ steps }) => steps.length === 0)?.from;
  const leavesAt = new Map<number, number>();
  const arrivals = new Map<number, number>();
  const copyNotes: Draft['notes'] = [];
  const outvoted: Draft['notes'] = [];
  // Each step's results fill their cells and move to the rule, which sends the winner to the answer.
  for (const [step, { result: winner }] of replay.steps.entries()) {
    const attempts = byStep.get(step) ?? [];
    const byAgent = group(attempts, ({ agent }) => agent);
    const last = Math.max(handedInAt ?? 0, max(attempts, ({ to }) => to) ?? replay.endedAt);
    const delay = handedInAt === undefined ? 0.3 : (STAGGER_SECONDS * step) / replay.steps.length;
    const move = moveFrom(when(last) + delay);
    if (attempts.length > 0) leavesAt.set(step, when(min(attempts, ({ from }) => from) ?? last));
    for (const [agent, own] of cast.isCrowd ? [] : byAgent) {
      const cell = cellOf(agent, step);
      const { result, cause, to } = own[own.length - 1];
      fillCell(draft, own, cell, size);
      const route = [cell, ...curve(portOf(agent), pill.entry)];
      script.tiles.push({
        ...move,
        route,
        size,
        step,
        look: resultLook(draft, step, result),
        isSent: !isMesh,
      });
      if (cause === 'copied' && result !== RIGHT)
        copyNotes.push({ text: 'copied a mistake', tone: 'wrong', from: when(to), at: cell });
      if (winner === RIGHT && result !== RIGHT && replay.rule !== 'join')
        outvoted.push({
          text: `${namePart(draft, step)}wrong: outvoted`,
          tone: 'wrong',
          from: move.to,
          at: cell,
        });
    }
    if (cast.isCrowd && attempts.length > 0) {
      const route = curve(portOf(0), pill.entry);
      script.tiles.push({
        ...move,
        route,
        size: cast.tileSize,
        step,
        look: resultLook(draft, step, winner),
        isSent: !isMesh,
      });
      if (!isMesh && leavesAt.size === 1)
        script.links.push({ kind: 'band', route, width: 14, ...since(move.from) });
    }
    arrivals.set(
      step,
      submitTile(draft, ends.answer, step, [pill.exit], attempts.length > 0 ? move.to : when(replay.endedAt)),
    );
  }
  addWaitingTiles(draft, ends.task, leavesAt);
  addFailureNotes(draft, ends, arrivals, cast.centre);
  draft.notes.push(...copyNotes.slice(0, 1), ...outvoted.slice(0, 1));
}
