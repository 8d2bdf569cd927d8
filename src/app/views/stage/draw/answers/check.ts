/**
 * A checker on the stage, drawn as a pill (a rounded label). Answers that pass pile up above it, and rejected ones
 * below it. A `Draft` is the animation under construction, whose `when` converts a simulated time to seconds of the
 * animation (see ../script.ts). A `Cast` is a group of placed agents (see ../cast.ts).
 */
import { groups } from 'd3';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { Cast } from '../cast.ts';
import { shift } from '../routes.ts';
import { addLabel, type Draft, isAnswer, moveFrom, ONLY_STEP, resultLook } from '../script.ts';
import { addPill, type Ends, submitTile } from '../trays.ts';
import { addPiles, type Pile } from './piles.ts';
import { addNote, type Answer, BEAT_SECONDS, sendToPill } from './voters.ts';

/** An answer that reached the checker. */
interface Checked {
  result: number;
  /** In seconds of the animation. */
  arrivedAt: number;
}

interface Verdicts {
  all: Checked[];
  passed: Checked[];
  rejected: Checked[];
}

interface PileLayout {
  pill: ReturnType<typeof addPill>;
  tileSize: number;
  /** The vertical distance from the pill's centre to the nearest pile. */
  offset: number;
  asBars: boolean;
  /** From one bar of a side to the next: outwards, or sideways where the stage is too low for that. */
  step: Point;
}

const isRight = ({ result }: Checked): boolean => result === RIGHT;

export function addCheck(draft: Draft, ends: Ends, cast: Cast, answers: readonly Answer[]): void {
  const { replay, isNarrow, when } = draft;
  const pill = addPill(draft, ends.xAt(0.84), ends.end);
  const arrivals = sendToPill(draft, cast, answers, pill);
  const verdicts = sortByVerdict(answers, arrivals);

  const tileSize = chooseTileSize(draft, cast);
  const offset = (pill.height + tileSize) / 2 + (isNarrow ? 2 : 5);
  const room = ends.end.x - pill.entry.x - 18;
  const isLow = cast.isCrowd && offset + tileSize > draft.area.height / 2;
  const width = isLow ? room / 2 : room;
  const step = isLow ? { x: width, y: 0 } : { x: 0, y: tileSize + 2 };
  const layout = { pill, tileSize, offset, asBars: cast.isCrowd, step };
  const piles = [
    ...layOutSide(draft, 'passed', verdicts.passed, layout),
    ...layOutSide(draft, 'rejected', verdicts.rejected, layout),
  ];
  addPiles(draft, piles, { width, tileSize, capacity: cast.agents.length, asBars: cast.isCrowd });

  const judgedAt = Math.max(when(replay.endedAt), ...arrivals.map((at) => moveFrom(at).to));
  const answeredAt = submitTile(draft, ends.answer, ONLY_STEP, [pill.exit], judgedAt + BEAT_SECONDS);
  addVerdictNotes(draft, verdicts, layout, {
    answerCell: ends.answer.cells[ONLY_STEP],
    judgedAt,
    answeredAt,
  });
}

function sortByVerdict(answers: readonly Answer[], arrivals: readonly number[]): Verdicts {
  const all = answers
    .map(({ attempt }, i) => ({ ...attempt, arrivedAt: arrivals[i] }))
    .filter(({ result }) => isAnswer(result));
  return {
    all,
    passed: all.filter(({ hasPassedTests }) => hasPassedTests === true),
    rejected: all.filter(({ hasPassedTests }) => hasPassedTests === false),
  };
}

function chooseTileSize({ isNarrow, area }: Draft, { isCrowd }: Cast): number {
  if (isNarrow) return 14;
  return isCrowd ? 18 : Math.min(26, area.height / 4);
}

/** Labels one side of the checker, and returns the piles of its answers. */
function layOutSide(
  draft: Draft,
  side: 'passed' | 'rejected',
  answers: Checked[],
  layout: PileLayout,
): Pile[] {
  if (answers.length === 0) return [];
  const { pill, offset, asBars, step } = layout;
  const direction = side === 'rejected' ? 1 : -1;
  const rowStart = (row: number): Point => ({
    x: pill.entry.x + 10 + row * step.x,
    y: draft.axis + direction * (offset + row * step.y),
  });
  addLabel(draft, side, shift(rowStart(0), -6), { anchor: 'end', tone: 'ink', from: answers[0].arrivedAt });
  // A bar has one colour, so right and wrong answers need a row each.
  const rows = asBars ? groups(answers, isRight).map(([, alike]) => alike) : [answers];
  return rows.map(
    (members, row): Pile => ({
      at: rowStart(row),
      look: isRight(members[0]) ? resultLook(draft, ONLY_STEP, RIGHT) : { state: 'wrong', text: '×' },
      deliveries: members.map(({ result, arrivedAt }) => ({
        ...moveFrom(arrivedAt),
        look: resultLook(draft, ONLY_STEP, result),
        route: [pill],
        isSent: false,
      })),
    }),
  );
}

/** Says how the checker did. */
function addVerdictNotes(
  draft: Draft,
  { all, passed, rejected }: Verdicts,
  { pill, offset, tileSize }: PileLayout,
  { answerCell, judgedAt, answeredAt }: { answerCell: Point; judgedAt: number; answeredAt: number },
): void {
  const [above, below] = [-offset, offset].map((y) => shift(pill.entry, 10 + tileSize / 2, y));
  if (!all.some(isRight)) addNote(draft, 'nobody had it right', 'wrong', judgedAt, answerCell);
  else if (!passed.some(isRight)) addNote(draft, 'right, but rejected', 'right', judgedAt, below);

  const caughtCount = rejected.filter((answer) => !isRight(answer)).length;
  if (!passed.every(isRight)) addNote(draft, 'wrong, but passed', 'wrong', judgedAt, above);
  else if (passed.length === 0 && rejected.length > 0)
    addNote(draft, 'none passed: most common wins', 'ink', answeredAt, above);
  else if (passed.length > 0 && caughtCount > passed.length)
    addNote(draft, 'one right answer wins', 'right', answeredAt, above, 'wins');
}
