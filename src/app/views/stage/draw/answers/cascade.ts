/**
 * Lays out a cascade on the stage. A `Draft` holds the script, the list of timed marks, while it is being built
 * (see ../script.ts). `when` converts a simulated time to seconds of the animation. A `Cast` is a group of agents
 * with their places (see ../cast.ts).
 */
import { range } from 'd3';
import { type Cast, columnBox, labelModel, placeAgents } from '../cast.ts';
import { bow, shift } from '../routes.ts';
import { addLabel, addLink, type Draft, moveFrom, ONLY_STEP, since } from '../script.ts';
import { addPill, type Ends, submitTile } from '../trays.ts';
import { addAttempts, addNote, addVoters, BEAT_SECONDS, deskOf, sendToPill } from './voters.ts';

/** How far the way around the strong agent rises above the axis, if the row has room. */
const BYPASS_HEIGHT = 44;
/** A `bow` bulges by this share of its offset. */
const BOW_BULGE = 0.75;
/** How long the question takes to reach the strong agent. */
const ASK_SECONDS = 0.4;

/**
 * Adds a model cascade to the stage: the cheap agents answer first, and the strong one only if they differ.
 * Returns a function that gives any agent's position.
 */
export function addCascade(draft: Draft, ends: Ends): Cast['centre'] {
  const { replay, script, axis, area, isNarrow, when } = draft;
  const strongAgent = replay.agents - 1;
  const cheap = addVoters(draft, ends, range(strongAgent), replay.attempts);
  const answers = addAttempts(draft, cheap, replay.attempts);
  // The pill is the label "Agree?". `xAt` takes a share of the way from the task to the answer.
  const pill = addPill(draft, ends.xAt(isNarrow ? 0.58 : 0.54));
  const comparedAt = Math.max(0, ...sendToPill(draft, cheap, answers, pill));
  const strong = placeAgents(draft, [strongAgent], columnBox(draft, ends.xAt(isNarrow ? 0.75 : 0.78), 40));
  labelModel(draft, strong);
  const [strongAnswer] = addAttempts(draft, strong, replay.attempts);

  // Two routes lead from the decision to the answer: through the strong agent, and in a bow above it.
  const pillTop = shift(pill, 0, -pill.height / 2);
  const peak = Math.max(area.y + 6, axis - BYPASS_HEIGHT);
  const bypass = bow(
    pillTop,
    { x: ends.end.x, y: pillTop.y },
    { x: 0, y: Math.min(0, peak - pillTop.y) / BOW_BULGE },
  );
  const route = [pill.exit, strong.entry(strongAgent)];
  addLink(draft, 'solid', route);
  addLink(draft, 'dotted', bypass);
  addLink(draft, 'dotted', [strong.exit(strongAgent), ends.end]);
  const between = { x: (route[0].x + route[1].x) / 2, y: axis };
  const hasAgreed =
    answers.length > 1 && answers.every(({ attempt }) => attempt.result === answers[0].attempt.result);
  if (strongAnswer) {
    const askedAt = Math.max(comparedAt, when(strongAnswer.attempt.from));
    script.dots.push({ route, ...moveFrom(askedAt, ASK_SECONDS) });
    script.links.push({ kind: 'used', route, ...since(askedAt + ASK_SECONDS) });
    addLabel(draft, 'no', shift(between, 0, -11), { tone: 'ink', from: askedAt });
  } else if (answers.length > 1)
    addLabel(draft, hasAgreed ? 'yes' : 'no', shift(pillTop, -6, -8), {
      tone: 'ink',
      anchor: 'end',
      from: comparedAt,
    });

  const finalRoute = strongAnswer ? [deskOf(strong, strongAgent)] : bypass;
  const decidedAt = Math.max(comparedAt, strongAnswer?.readyAt ?? 0);
  const answeredAt = submitTile(draft, ends.answer, ONLY_STEP, finalRoute, decidedAt + BEAT_SECONDS);
  const hasFailed = replay.causes.length > 0;
  if (hasFailed && strongAnswer)
    addNote(draft, 'strong model is wrong', 'wrong', answeredAt, finalRoute[0], 'wrong');
  else if (hasFailed && hasAgreed)
    addNote(draft, 'agreed on a mistake', 'wrong', answeredAt, ends.answer.cells[ONLY_STEP]);
  return (agent) => (agent === strongAgent ? strong : cheap).centre(agent);
}
