/**
 * Stage marks for agents that each answer the same question, and for the routes that their answers take. A `Draft`
 * holds the script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a
 * simulated time to seconds of the animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { listShorterForms } from '../../../drawing/draw/labels.ts';
import type { ReplayAttempt } from '../../../../../engine/contract/replay.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { type Cast, columnBox, labelModel, placeAgents } from '../cast.ts';
import { curve, type Route, shift } from '../routes.ts';
import { addLink, type Draft, moveFrom, ONLY_STEP, resultLook, since, type Tone } from '../script.ts';
import type { Ends, Pill } from '../trays.ts';
import type { Delivery } from './piles.ts';

/** Where the agents stand, as a share of the way from the task to the answer. */
const VOTER_SHARE = 0.15;
const SEND_SECONDS = 0.8;
/** A result rests for this long before it moves on, so that it can be read. */
export const BEAT_SECONDS = 0.35;
/** The greatest width of a link that carries the answers of a crowd. */
export const MAX_BAND = 22;

/** An agent's answer where it is ready to be sent. */
export interface Answer {
  attempt: ReplayAttempt;
  port: Point;
  readyAt: number;
}

export function addNote(
  { notes }: Draft,
  text: string,
  tone: Tone,
  from: number,
  at: Point,
  shortText = listShorterForms(text).at(1),
): void {
  notes.push({ text, tone, from, at, shortText });
}

/** The centre of the tile that shows an agent's answer, to the right of its disc. */
export const deskOf = (cast: Cast, agent: number): Point => shift(cast.exit(agent), cast.tileSize / 2 + 4);
/** Where an agent's answer leaves from. */
export const portOf = (cast: Cast, agent: number): Point =>
  cast.isCrowd ? cast.exit(agent) : shift(deskOf(cast, agent), cast.tileSize / 2 + 2);

/** Each agent's own attempt, as a tile beside it. */
export function addAttempts(draft: Draft, cast: Cast, attempts: readonly ReplayAttempt[]): Answer[] {
  const { script, when, replay } = draft;
  const members = new Set(cast.agents);
  const own = attempts.filter(({ agent }) => members.has(agent));
  const tileAt = (agent: number) => ({ route: [deskOf(cast, agent)], size: cast.tileSize, step: ONLY_STEP });
  if (!cast.isCrowd) {
    for (const { agent, from, to } of [...own, ...replay.aborted.filter((one) => members.has(one.agent))])
      script.tiles.push({
        ...tileAt(agent),
        from: when(from),
        to: when(to),
        look: { state: 'working', text: '?' },
      });
    for (const { agent, to, result } of own)
      script.tiles.push({ ...tileAt(agent), ...since(when(to)), look: resultLook(draft, ONLY_STEP, result) });
  }
  // An agent that tries again submits its last answer.
  const latest = new Map(own.map((attempt) => [attempt.agent, attempt]));
  return [...latest.values()].map((attempt) => ({
    attempt,
    port: portOf(cast, attempt.agent),
    readyAt: when(attempt.to),
  }));
}

/** Places the agents next to the task, and links them to it where it is drawn. */
export function addVoters(
  draft: Draft,
  ends: Ends,
  agents: readonly number[],
  attempts: readonly ReplayAttempt[],
): Cast {
  const width = (ends.end.x - ends.start.x) * (draft.replay.rule === 'debate' ? 0.19 : 0.26);
  const cast = placeAgents(draft, agents, columnBox(draft, ends.xAt(VOTER_SHARE), width), { attempts });
  labelModel(draft, cast);
  if (draft.isNarrow) return cast;
  if (cast.isCrowd) addLink(draft, 'dotted', [ends.start, { x: cast.bounds.x - 2, y: draft.axis }]);
  else for (const agent of agents) addLink(draft, 'dotted', curve(ends.start, cast.entry(agent)));
  return cast;
}

export const deliver = (draft: Draft, { attempt, readyAt }: Answer, route: Route): Delivery => ({
  ...moveFrom(readyAt + BEAT_SECONDS / 2, SEND_SECONDS),
  look: resultLook(draft, ONLY_STEP, attempt.result),
  route,
  isSent: true,
});

/** Sends every answer to the pill, the label of the team's decision rule. Returns when each arrives. */
export function sendToPill(draft: Draft, cast: Cast, answers: readonly Answer[], pill: Pill): number[] {
  const { script, axis } = draft;
  const routeFrom = (port: Point): Route =>
    curve(cast.isCrowd ? { x: port.x + 2, y: axis } : port, pill.entry);
  // A crowd has one link and one message for all its agents.
  for (const agent of cast.isCrowd ? [0] : cast.agents)
    addLink(draft, 'solid', routeFrom(portOf(cast, agent)));
  return answers.map((answer, i) => {
    const { route, ...delivery } = deliver(draft, answer, routeFrom(answer.port));
    if (!cast.isCrowd) {
      script.tiles.push({ ...delivery, route, size: cast.tileSize, step: ONLY_STEP });
      script.links.push({ kind: 'used', route, ...since(delivery.to) });
    } else if (i === 0) {
      script.links.push({
        kind: 'band',
        route,
        width: Math.min(MAX_BAND, answers.length),
        ...since(delivery.from),
      });
      script.dots.push({ route, from: delivery.from, to: delivery.to });
    }
    return delivery.to;
  });
}
