import { groups } from 'd3';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { Cast } from '../cast.ts';
import { shift } from '../routes.ts';
import { addLabel, type Draft, isAnswer, moveFrom, resultLook } from '../script.ts';
import { addPill, type Ends, PILL_HEIGHT, submitTile } from '../trays.ts';
import { addPiles, type Pile } from './piles.ts';
import { addNote, type Answer, BEAT_SECONDS, sendToPill } from './voters.ts';

/** Adds a checker to the stage. Answers that pass pile up above it, and rejected ones below it. */
export function addCheck(draft: Draft, ends: Ends, cast: Cast, answers: readonly Answer[]): void {
  const { replay, area, axis, isNarrow, when } = draft;
  const pill = addPill(draft, ends.xAt(isNarrow ? 0.72 : 0.76), ends.end);
  const arrivals = sendToPill(draft, cast, answers, pill);
  const tileSize = isNarrow ? 16 : cast.isCrowd ? 18 : Math.min(26, area.height / 4);
  const offset = (PILL_HEIGHT + tileSize) / 2 + 5;
  const checked = answers
    .map((answer, i) => ({ ...answer.attempt, at: arrivals[i] }))
    .filter(({ result }) => isAnswer(result));
  const [passed, rejected] = [true, false].map((passes) =>
    checked.filter(({ hasPassedTests }) => hasPassedTests === passes),
  );
  const piles = [passed, rejected].flatMap((side) => {
    const isRejected = side === rejected;
    const direction = isRejected ? 1 : -1;
    // A crowd's answers are bars, so right and wrong ones need a row each.
    const parts = cast.isCrowd
      ? groups(side, ({ result }) => result === RIGHT).map(([, part]) => part)
      : [side];
    const at = (row: number): Point => ({
      x: pill.entry.x + 10,
      y: axis + direction * (offset + row * (tileSize + 2)),
    });
    if (side.length > 0)
      addLabel(draft, isRejected ? 'rejected' : 'passed', shift(at(0), -6), {
        anchor: 'end',
        tone: 'ink',
        from: side[0].at,
      });
    return parts
      .filter((part) => part.length > 0)
      .map(
        (part, row): Pile => ({
          at: at(row),
          look: part[0].result === RIGHT ? resultLook(draft, 0, RIGHT) : { state: 'wrong', text: '×' },
          deliveries: part.map(({ result, at: from }) => ({
            ...moveFrom(from),
            look: resultLook(draft, 0, result),
            route: [pill],
            isSent: false,
          })),
        }),
      );
  });
  const width = ends.end.x - pill.entry.x - 18;
  addPiles(draft, piles, { width, tileSize, capacity: cast.agents.length, asBars: cast.isCrowd });
  const judgedAt = Math.max(when(replay.endedAt), ...arrivals.map((at) => moveFrom(at).to));
  const arrivedAt = submitTile(draft, ends.answer, 0, [pill.exit], judgedAt + BEAT_SECONDS);

  // Notes on how the checker did.
  const count = (side: typeof passed, isRight: boolean): number =>
    side.filter(({ result }) => (result === RIGHT) === isRight).length;
  const [above, below] = [shift(pill, 10, -offset), shift(pill, 10, offset)];
  if (count(checked, true) === 0)
    addNote(draft, 'nobody had it right', 'wrong', judgedAt, ends.answer.cells[0]);
  else if (count(passed, true) === 0) addNote(draft, 'right, but rejected', 'right', judgedAt, below);
  if (count(passed, false) > 0) addNote(draft, 'wrong, but passed', 'wrong', judgedAt, above);
  else if (passed.length === 0 && rejected.length > 0)
    addNote(draft, 'none passed: most common wins', 'ink', arrivedAt, above);
  else if (passed.length > 0 && count(rejected, false) > passed.length)
    addNote(draft, 'one right answer is enough', 'right', arrivedAt, ends.answer.cells[0]);
}
