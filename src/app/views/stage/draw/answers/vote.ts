/**
 * A vote on the stage: equal answers pile up, and the longest pile wins. A `Draft` holds the script, the list of
 * timed marks, while it is being built (see ../script.ts). `when` converts a simulated time to seconds of the
 * animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { groups, max, sort, sum } from 'd3';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import type { Cast } from '../cast.ts';
import { curve, type Route, shift } from '../routes.ts';
import { addLink, type Draft, isAnswer, MIXED, ONLY_STEP, resultLook, since, type Tone } from '../script.ts';
import { addPill, type Ends, type Pill, submitTile } from '../trays.ts';
import { addPiles, type Delivery, type Pile } from './piles.ts';
import { addNote, type Answer, BEAT_SECONDS, deliver, MAX_BAND, portOf } from './voters.ts';

/** The limit on the number of piles depends on the height, within these bounds. */
const [MIN_PILES, MAX_PILES] = [3, 5];
/** The answers of more agents pile up as bars. */
const MAX_AGENTS_WITH_TILES = 12;
const OUTVOTED = 'right, but outvoted';
const TIE = 'a tie: the earlier one wins';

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

const isMixed = (pile: readonly Answer[]): boolean =>
  pile.some(({ attempt }) => attempt.result !== pile[0].attempt.result);

/** Says why the first pile won, and what became of the right answer. */
function addVoteNotes(
  draft: Draft,
  piles: readonly Answer[][],
  places: readonly Point[],
  from: number,
): void {
  const [winners, runnersUp = []] = piles;
  if (!winners) return;
  const note = (pile: number, text: string, tone: Tone, shortText?: string): void =>
    addNote(draft, text, tone, from, places[pile], shortText);
  const { rule, lead = 0 } = draft.replay;
  const margin = winners.length - runnersUp.length;
  const { result } = winners[0].attempt;
  if (margin === 0 && !isMixed(runnersUp)) note(0, TIE, 'ink');
  else if (rule === 'lead' && margin < lead) note(0, 'all asked: most votes win', 'ink');
  else if (result !== RIGHT && winners.length > 1)
    note(0, `${winners.length} share mistake “${resultLook(draft, ONLY_STEP, result).text}”`, 'wrong');

  if (result === RIGHT) return;
  const rightPile = piles.findIndex(([{ attempt }]) => attempt.result === RIGHT);
  if (rightPile < 0) note(piles.length - 1, 'no right answer given', 'wrong', 'all wrong');
  else if (piles[rightPile].length === winners.length) note(rightPile, 'right, but lost the tie', 'right');
  else note(rightPile, OUTVOTED, 'right', 'outvoted');
}

/** Each agent of a column sends its answer along a line of its own. */
function sendSeparately(draft: Draft, answers: readonly Answer[], target: Point): Delivery[] {
  const deliveries = answers.map((answer) => deliver(draft, answer, curve(answer.port, target)));
  for (const { route, from, to } of deliveries) {
    addLink(draft, 'solid', route, since(from));
    draft.script.links.push({ kind: 'used', route, ...since(to) });
  }
  return deliveries;
}

const bandWidth = (crowd: Cast, answerCount: number): number =>
  Math.max(1.5, (MAX_BAND * 1.6 * answerCount) / Math.max(crowd.agents.length, 16));

/** The answers of a crowd share a band, which widens as each of them leaves. */
function sendAlongBand(draft: Draft, crowd: Cast, answers: readonly Answer[], route: Route): Delivery[] {
  const deliveries = answers.map((answer) => deliver(draft, answer, route));
  for (const [i, { from }] of deliveries.entries()) {
    const to = deliveries[i + 1]?.from ?? Infinity;
    if (to > from) draft.script.links.push({ kind: 'band', route, width: bandWidth(crowd, i + 1), from, to });
  }
  return deliveries;
}

/** Gives each group of answers a row that starts at `x`, and sends the answers there. */
function sendToPiles(
  draft: Draft,
  cast: Cast,
  grouped: readonly Answer[][],
  x: number,
  tileSize: number,
): Pile[] {
  const { area, axis } = draft;
  const rowHeight = Math.min(tileSize + 10, (area.height - 8) / Math.max(1, grouped.length));
  // The bands leave a crowd one above the other, centred on the axis.
  let bandTop = axis - sum(grouped, ({ length }) => bandWidth(cast, length)) / 2;
  return grouped.map((answers, row): Pile => {
    const at = { x, y: axis + (row - (grouped.length - 1) / 2) * rowHeight };
    const target = shift(at, -2);
    const bandStart = { x: answers[0].port.x + 2, y: bandTop + bandWidth(cast, answers.length) / 2 };
    bandTop += bandWidth(cast, answers.length);
    const deliveries = cast.isCrowd
      ? sendAlongBand(draft, cast, answers, curve(bandStart, target))
      : sendSeparately(draft, answers, target);
    return { at, deliveries, look: isMixed(answers) ? { state: 'wrong', text: MIXED } : deliveries[0].look };
  });
}

/** The agents are linked straight to the rule until the first answer leaves or a debate begins. */
function addInitialLinks(draft: Draft, cast: Cast, deliveries: readonly Delivery[], pill: Pill): void {
  const { replay, axis, when } = draft;
  const linkedUntil = Math.min(
    ...deliveries.map(({ from }) => from),
    ...replay.debates.map(({ from }) => when(from)),
  );
  const ports = cast.isCrowd
    ? [{ x: portOf(cast, 0).x, y: axis }]
    : cast.agents.map((agent) => portOf(cast, agent));
  for (const port of ports)
    addLink(draft, 'solid', curve(port, pill.entry), { from: -Infinity, to: linkedUntil });
}

const addVotePill = (draft: Draft, { end }: Ends): Pill =>
  addPill(draft, end.x - (draft.isNarrow ? 10 : 18), end);

/** A few answers go straight to the rule, since one can count them without piles. */
export function addDirectVote(draft: Draft, ends: Ends, cast: Cast, answers: readonly Answer[]): void {
  const { replay, script, when } = draft;
  const pill = addVotePill(draft, ends);
  const hasDebate = replay.debates.length > 0;
  if (!hasDebate) for (const { port } of answers) addLink(draft, 'solid', curve(port, pill.entry));
  const deliveries = sendSeparately(draft, answers, pill.entry);
  for (const delivery of deliveries) script.tiles.push({ ...delivery, size: cast.tileSize, step: ONLY_STEP });
  if (hasDebate) addInitialLinks(draft, cast, deliveries, pill);
  const countedAt = Math.max(when(replay.endedAt), ...deliveries.map(({ to }) => to));
  const [winners, ...losers] = groupAnswers(answers, replay.steps[ONLY_STEP].result, Infinity);
  const outvoted = losers.flat().find(({ attempt }) => attempt.result === RIGHT);
  if (losers.some(({ length }) => length === winners.length)) addNote(draft, TIE, 'ink', countedAt, pill);
  else if (outvoted) addNote(draft, OUTVOTED, 'right', countedAt, outvoted.port, 'outvoted');
  submitTile(draft, ends.answer, ONLY_STEP, [pill.exit], countedAt + BEAT_SECONDS);
}

/** The piles start at `pileShare` of the way from the task to the answer. Returns when the winner reaches the answer. */
export function addVote(
  draft: Draft,
  ends: Ends,
  cast: Cast,
  answers: readonly Answer[],
  pileShare: number,
): number {
  const { replay, area, when, isNarrow } = draft;
  const pill = addVotePill(draft, ends);
  const tileSize = isNarrow ? 16 : Math.max(cast.tileSize, 20);
  const fittingPiles = Math.floor((area.height - 20) / (tileSize + 5));
  const grouped = groupAnswers(
    answers,
    replay.steps[ONLY_STEP].result,
    clamp(fittingPiles, MIN_PILES, MAX_PILES),
  );
  const x = ends.xAt(pileShare);
  const piles = sendToPiles(draft, cast, grouped, x, tileSize);
  const width = pill.entry.x - x - (isNarrow ? 6 : 20);
  const pileEnds = addPiles(draft, piles, {
    width,
    tileSize,
    capacity: cast.agents.length,
    // A crowd has no tiles of its own to explain a long pile of different answers.
    asBars:
      cast.agents.length > MAX_AGENTS_WITH_TILES ||
      (cast.isCrowd && piles.some(({ look }) => look.text === MIXED)),
  });

  addInitialLinks(
    draft,
    cast,
    piles.map(({ deliveries }) => deliveries[0]),
    pill,
  );
  const completedAt = piles.map(({ deliveries }) => max(deliveries, ({ to }) => to) ?? 0);
  for (const [i, edge] of pileEnds.entries())
    addLink(draft, 'solid', curve(edge, pill.entry), since(piles[i].deliveries[0].from));
  const countedAt = Math.max(when(replay.endedAt), ...completedAt);
  const notePlaces = pileEnds.map((edge) => shift(edge, -8));
  addVoteNotes(draft, grouped, notePlaces, countedAt);
  const route = pileEnds.length > 0 ? curve(shift(pileEnds[0], -tileSize / 2), pill.entry) : [];
  return submitTile(draft, ends.answer, ONLY_STEP, route, countedAt + BEAT_SECONDS);
}
