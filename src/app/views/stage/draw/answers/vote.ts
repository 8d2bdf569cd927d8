/**
 * A vote on the stage: equal answers pile up, and the longest pile wins. A `Draft` holds the script, the list of
 * timed marks, while it is being built (see ../script.ts). `when` converts a simulated time to seconds of the
 * animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { groups, max, sort } from 'd3';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { Cast } from '../cast.ts';
import { curve, shift } from '../routes.ts';
import { addLink, type Draft, isAnswer, MIXED, resultLook, since } from '../script.ts';
import { addPill, type Ends, submitTile } from '../trays.ts';
import { addPiles, type Pile } from './piles.ts';
import { addNote, type Answer, BEAT_SECONDS, deliver, MAX_BAND, portOf } from './voters.ts';

const MAX_PILES = 5;
/** The answers of more agents pile up as bars. */
const MAX_PILED = 12;

/** At most `limit` piles, the winner's first. The rarest answers share the last, but the right one keeps its own. */
function groupAnswers(answers: readonly Answer[], winner: number, limit: number): Answer[][] {
  const equal = groups(
    answers.filter(({ attempt }) => isAnswer(attempt.result)),
    ({ attempt }) => attempt.result,
  );
  const ranked = sort(
    equal,
    ([result]) => result !== winner,
    ([, pile]) => -pile.length,
  ).map(([, pile]) => pile);
  if (ranked.length <= limit) return ranked;
  const right = ranked.slice(limit - 1).find(([{ attempt }]) => attempt.result === RIGHT);
  const kept = right ? [...ranked.slice(0, limit - 2), right] : ranked.slice(0, limit - 1);
  return [...kept, sort(ranked.filter((pile) => !kept.includes(pile)).flat(), ({ readyAt }) => readyAt)];
}

/** Says why the first pile won, and what became of the right answer. */
function addVoteNotes(
  draft: Draft,
  groupsOfAnswers: readonly Answer[][],
  places: readonly Point[],
  from: number,
): void {
  const results = groupsOfAnswers.map(([{ attempt }]) => attempt.result);
  const [top, second] = groupsOfAnswers;
  const right = results.indexOf(RIGHT);
  const isTie =
    second?.length === top?.length && second?.every(({ attempt }) => attempt.result === results[1]);
  if (!top) return;
  const { rule, lead = 0 } = draft.replay;
  if (rule === 'lead' && top.length - (second?.length ?? 0) < lead && !isTie)
    addNote(draft, 'all asked: most votes win', 'ink', from, places[0]);
  else if (isTie) addNote(draft, 'a tie: the earlier one wins', 'ink', from, places[0]);
  else if (right !== 0 && top.length > 1)
    addNote(
      draft,
      `${top.length} share mistake “${resultLook(draft, 0, results[0]).text}”`,
      'wrong',
      from,
      places[0],
    );
  if (right > 0)
    addNote(
      draft,
      groupsOfAnswers[right].length === top.length ? 'right, but lost the tie' : 'right, but outvoted',
      'right',
      from,
      places[right],
    );
  else if (right < 0) addNote(draft, 'no right answer given', 'wrong', from, places[places.length - 1]);
}

/** The piles start at `pileShare` of the way from the task to the answer. Returns when the winner reaches the answer. */
export function addVote(
  draft: Draft,
  ends: Ends,
  cast: Cast,
  answers: readonly Answer[],
  pileShare: number,
): number {
  const { replay, area, axis, script, when, isNarrow } = draft;
  const pill = addPill(draft, ends.end.x - (isNarrow ? 10 : 18), ends.end);
  const tileSize = isNarrow ? 16 : Math.max(cast.tileSize, 20);
  const limit = Math.max(3, Math.min(MAX_PILES, Math.floor((area.height - 20) / (tileSize + 5))));
  const grouped = groupAnswers(answers, replay.steps[0].result, limit);
  const pitch = Math.min(tileSize + 10, (area.height - 8) / Math.max(1, grouped.length));
  const x = ends.xAt(pileShare);

  // Each answer travels to its pile. Those of a crowd share a band, which widens with their number.
  const bandWidth = (count: number): number =>
    Math.max(1.5, (MAX_BAND * 1.6 * count) / Math.max(cast.agents.length, 16));
  let bandTop = axis - grouped.reduce((sum, { length }) => sum + bandWidth(length), 0) / 2;
  const piles = grouped.map((pile, i): Pile => {
    const at = { x, y: axis + (i - (grouped.length - 1) / 2) * pitch };
    const band = curve({ x: pile[0].port.x + 2, y: bandTop + bandWidth(pile.length) / 2 }, shift(at, -2));
    bandTop += bandWidth(pile.length);
    const deliveries = pile.map((answer) =>
      deliver(draft, answer, cast.isCrowd ? band : curve(answer.port, shift(at, -2))),
    );
    for (const [count, { route, from, to }] of deliveries.entries()) {
      const next = deliveries[count + 1]?.from ?? Infinity;
      if (cast.isCrowd && next > from)
        script.links.push({ kind: 'band', route, width: bandWidth(count + 1), from, to: next });
      if (!cast.isCrowd)
        script.links.push({ kind: 'solid', route, ...since(from) }, { kind: 'used', route, ...since(to) });
    }
    const isMixed = pile.some(({ attempt }) => attempt.result !== pile[0].attempt.result);
    return { at, deliveries, look: isMixed ? { state: 'wrong', text: MIXED } : deliveries[0].look };
  });
  const width = pill.entry.x - x - (isNarrow ? 6 : 20);
  const pileEnds = addPiles(draft, piles, {
    width,
    tileSize,
    capacity: cast.agents.length,
    // A crowd has no tiles of its own to explain a long pile of different answers.
    asBars: cast.agents.length > MAX_PILED || (cast.isCrowd && piles.some(({ look }) => look.text === MIXED)),
  });

  // The agents are linked straight to the rule until the first answer leaves, and the piles once they are complete.
  const linkedUntil = Math.min(
    ...piles.map(({ deliveries }) => deliveries[0].from),
    ...replay.debates.map(({ from }) => when(from)),
  );
  const ports = cast.isCrowd
    ? [{ x: portOf(cast, 0).x, y: axis }]
    : cast.agents.map((agent) => portOf(cast, agent));
  for (const port of ports)
    addLink(draft, 'solid', curve(port, pill.entry), { from: -Infinity, to: linkedUntil });
  for (const [i, edge] of pileEnds.entries())
    addLink(draft, 'solid', curve(edge, pill.entry), since(max(piles[i].deliveries, ({ to }) => to) ?? 0));
  const countedAt = Math.max(
    when(replay.endedAt),
    max(
      piles.flatMap(({ deliveries }) => deliveries),
      ({ to }) => to,
    ) ?? 0,
  );
  addVoteNotes(
    draft,
    grouped,
    pileEnds.map((edge) => shift(edge, -8)),
    countedAt,
  );
  const route = pileEnds.length > 0 ? curve(shift(pileEnds[0], -tileSize / 2), pill.entry) : [];
  return submitTile(draft, ends.answer, 0, route, countedAt + BEAT_SECONDS);
}
