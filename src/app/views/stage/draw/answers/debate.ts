/**
 * A debate on the stage: the agents read each other’s answers, and any of them may switch. A `Draft` holds the
 * script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a simulated time to
 * seconds of the animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { type Cast, columnBox, placeAgents } from '../cast.ts';
import { shift } from '../routes.ts';
import { addLabel, addLink, type Draft, resultLook, since } from '../script.ts';
import type { Ends } from '../trays.ts';
import { addNote, type Answer, BEAT_SECONDS, deskOf, MAX_BAND, portOf } from './voters.ts';

/** Returns each agent's answer after the debate, in a column or crowd of its own. */
export function addDebate(draft: Draft, ends: Ends, before: Cast, answers: readonly Answer[]): Answer[] {
  const { replay, script, when, area, axis } = draft;
  const [debate] = replay.debates;
  const [start, end] = [when(debate.from), when(debate.to)];
  const switches = new Map(
    replay.attempts.filter(({ from }) => from >= debate.to).map((one) => [one.agent, one]),
  );
  const attempts = answers.map(
    ({ attempt }) => switches.get(attempt.agent) ?? { ...attempt, from: debate.to, to: debate.to },
  );

  // A crowd is drawn a second time. Single agents get a second tile, linked to the answers that they read.
  const x = ends.xAt(before.isCrowd ? 0.42 : 0.46);
  const after = before.isCrowd
    ? placeAgents(draft, before.agents, columnBox(draft, x, before.bounds.width), { attempts })
    : null;
  const placeOf = (agent: number): Point => after?.centre(agent) ?? { x, y: before.centre(agent).y };
  const size = before.tileSize;
  if (after) {
    const route = [
      shift({ x: before.bounds.x, y: axis }, before.bounds.width + 2),
      { x: after.bounds.x - 2, y: axis },
    ];
    script.links.push({ kind: 'band', route, width: MAX_BAND, ...since(start) });
  } else
    for (const attempt of attempts) {
      const { agent, result, source } = attempt;
      const entry = shift(placeOf(agent), -size / 2 - 3);
      for (const { port, attempt: read } of answers.filter((one) => one.attempt.agent !== agent)) {
        script.links.push({ kind: 'read', route: [port, entry], from: start, to: end });
        script.dots.push({ route: [port, entry], from: start, to: (start + end) / 2 });
        if (switches.has(agent) && source === read.agent)
          script.links.push({ kind: 'read', route: [port, entry], width: 3, ...since(end) });
      }
      // Afterwards, one line leads to each answer: from the agent that it was adopted from, or from its own.
      if (!switches.has(agent)) addLink(draft, 'dotted', [portOf(before, agent), entry], since(end));
      const tile = { route: [placeOf(agent)], size, step: 0 };
      script.tiles.push({ ...tile, from: (start + end) / 2, to: end, look: { state: 'working', text: '?' } });
      script.tiles.push({
        ...tile,
        ...since(end),
        look: { ...resultLook(draft, 0, result), isRinged: switches.has(agent) },
      });
    }

  // Headings over the two columns, if there is room, and notes on who changed their mind.
  const top = Math.min(before.bounds.y, (answers[0]?.port.y ?? axis) - size / 2) - 9;
  if (top - 2 >= area.y) {
    addLabel(
      draft,
      'before',
      { x: before.isCrowd ? before.bounds.x + before.bounds.width / 2 : deskOf(before, 0).x, y: top },
      { from: start },
    );
    addLabel(draft, draft.isNarrow ? 'after' : 'after debate', { x, y: top }, { from: start });
  }
  const earlier = new Map(answers.map(({ attempt }) => [attempt.agent, attempt.result]));
  const misled = [...switches.values()].find(({ agent }) => earlier.get(agent) === RIGHT);
  const convinced = [...switches.values()].find(({ result }) => result === RIGHT);
  if (misled) addNote(draft, 'talked out of a right answer', 'wrong', end, placeOf(misled.agent));
  if (convinced) addNote(draft, 'talked into the right answer', 'right', end, placeOf(convinced.agent));
  return attempts.map((attempt) => ({
    attempt,
    port: after?.exit(attempt.agent) ?? shift(placeOf(attempt.agent), size / 2 + 3),
    readyAt: end + 2 * BEAT_SECONDS,
  }));
}
