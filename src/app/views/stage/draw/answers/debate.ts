/**
 * A debate on the stage: the agents read each other’s answers, and any of them may switch. A `Draft` holds the
 * script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a simulated time to
 * seconds of the animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import type { ReplayAttempt } from '../../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { type Cast, columnBox, placeAgents } from '../cast.ts';
import { shift } from '../routes.ts';
import { addLabel, addLink, type Draft, ONLY_STEP, resultLook, since } from '../script.ts';
import type { Ends } from '../trays.ts';
import { addNote, type Answer, BEAT_SECONDS, deskOf, MAX_BAND, portOf } from './voters.ts';

/** What the marks of a debate share. `start` and `end` are seconds of the animation. */
interface Debate {
  start: number;
  end: number;
  /** The agents and their answers before the debate. */
  cast: Cast;
  answers: readonly Answer[];
  /** By agent, the new answer of each that changed its mind. */
  switches: ReadonlyMap<number, ReplayAttempt>;
  /** Where an agent's answer is drawn after the debate. */
  placeOf(agent: number): Point;
}

/** Returns each agent's answer after the debate, in a column or crowd of its own. */
export function addDebate(draft: Draft, ends: Ends, cast: Cast, answers: readonly Answer[]): Answer[] {
  const { replay, script, when, axis } = draft;
  const [round] = replay.debates;
  const [start, end] = [when(round.from), when(round.to)];
  const switches = new Map(
    replay.attempts.filter(({ from }) => from >= round.to).map((one) => [one.agent, one]),
  );
  // An agent that does not switch repeats its answer as the round ends.
  const finalAttempts = answers.map(
    ({ attempt }) => switches.get(attempt.agent) ?? { ...attempt, from: round.to, to: round.to },
  );

  // A crowd of dots is drawn a second time. Agents in a column each get a second tile instead.
  const afterX = ends.xAt(cast.isCrowd ? 0.42 : 0.56);
  const crowdAfter = cast.isCrowd
    ? placeAgents(draft, cast.agents, columnBox(draft, afterX, cast.bounds.width), {
        attempts: finalAttempts,
      })
    : null;
  const placeOf = (agent: number): Point =>
    crowdAfter?.centre(agent) ?? { x: afterX, y: cast.centre(agent).y };
  const debate: Debate = { start, end, cast, answers, switches, placeOf };
  if (crowdAfter) {
    const route = [
      shift({ x: cast.bounds.x, y: axis }, cast.bounds.width + 2),
      { x: crowdAfter.bounds.x - 2, y: axis },
    ];
    script.links.push({ kind: 'band', route, width: MAX_BAND, ...since(start) });
  } else for (const attempt of finalAttempts) addFinalTile(draft, debate, attempt);

  addHeadings(draft, debate, afterX);
  noteSwitches(draft, debate);
  return finalAttempts.map((attempt) => ({
    attempt,
    port: crowdAfter?.exit(attempt.agent) ?? shift(placeOf(attempt.agent), cast.tileSize / 2 + 3),
    readyAt: end + 2 * BEAT_SECONDS,
  }));
}

/**
 * An agent receives the others' answers in the first half of the debate, and thinks in the second. Afterwards one line
 * stays: from the answer that it adopted (that of `source`), or else from its own.
 */
function addFinalTile(draft: Draft, debate: Debate, { agent, result, source }: ReplayAttempt): void {
  const { script } = draft;
  const { start, end, cast, answers, switches, placeOf } = debate;
  const halfway = (start + end) / 2;
  const hasSwitched = switches.has(agent);
  const entry = shift(placeOf(agent), -cast.tileSize / 2 - 3);
  for (const other of answers.filter(({ attempt }) => attempt.agent !== agent)) {
    const route = [other.port, entry];
    script.links.push({ kind: 'read', route, from: start, to: end });
    script.dots.push({ route, from: start, to: halfway });
    if (hasSwitched && source === other.attempt.agent)
      script.links.push({ kind: 'read', route, width: 3, ...since(end) });
  }
  if (!hasSwitched) addLink(draft, 'dotted', [portOf(cast, agent), entry], since(end));
  const tile = { route: [placeOf(agent)], size: cast.tileSize, step: ONLY_STEP };
  script.tiles.push(
    { ...tile, from: halfway, to: end, look: { state: 'working', text: '?' } },
    {
      ...tile,
      ...since(end),
      look: { ...resultLook(draft, ONLY_STEP, result), ring: hasSwitched ? 'copied' : undefined },
    },
  );
}

function addHeadings(draft: Draft, { start, cast, answers }: Debate, afterX: number): void {
  const firstTileTop = (answers[0]?.port.y ?? draft.axis) - cast.tileSize / 2;
  const y = Math.min(cast.bounds.y, firstTileTop) - 9;
  const hasRoom = y - 2 >= draft.area.y;
  if (!hasRoom) return;
  const beforeX = cast.isCrowd ? cast.bounds.x + cast.bounds.width / 2 : deskOf(cast, 0).x;
  addLabel(draft, 'before', { x: beforeX, y }, { from: start });
  addLabel(draft, draft.isNarrow ? 'after' : 'after debate', { x: afterX, y }, { from: start });
}

function noteSwitches(draft: Draft, { end, answers, switches, placeOf }: Debate): void {
  const earlier = new Map(answers.map(({ attempt }) => [attempt.agent, attempt.result]));
  const misled = [...switches.values()].find(({ agent }) => earlier.get(agent) === RIGHT);
  const convinced = [...switches.values()].find(({ result }) => result === RIGHT);
  if (misled) addNote(draft, 'talked out of a right answer', 'wrong', end, placeOf(misled.agent), 'misled');
  if (convinced)
    addNote(draft, 'talked into the right answer', 'right', end, placeOf(convinced.agent), 'convinced');
}
