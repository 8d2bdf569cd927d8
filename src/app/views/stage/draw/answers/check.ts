import { groups } from 'd3';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { Cast } from '../cast.ts';
import { shift } from '../routes.ts';
import { addLabel, type Draft, isAnswer, moveFrom, resultLook } from '../script.ts';
import { addPill, type Ends, PILL_HEIGHT, submitTile } from '../trays.ts';
import { addPiles, type Pile } from './piles.ts';
import { addNote, type Answer, BEAT_SECONDS, sendToPill } from './voters.ts';

/** Answers that pass go above the checker, and rejected ones below it. */
export function addCheck(draft: Draft, ends: Ends, cast: Cast, answers: readonly Answer[]): void {
  const { replay, area, axis, isNarrow, when } = draft;
  const pill = addPill(draft, ends.xAt(isNarrow ? 0.72 : 0.76), ends.end);
  const arrivals = sendToPill(draft, cast, answers, pill);
  const tileSize = isNarrow ? 16 : cast.isCrowd ? 18 : Math.min(26, area.height / 4);
  const offset = (PILL_HEIGHT + tileSize) / 2 + 5;
  const sorted = answers
    .map((answer, i) => ({ ...answer.attempt, at: arrivals[i] }))
    .filter(({ result }) => isAnswer(result));
  const sides = [true, false].map((passes) =>
    sorted.filter(({ hasPassedTests }) => hasPassedTests === passes),
  );
  const piles = sides.flatMap((side, isRejected) => {
    const way = isRejected ? 1 : -1;
    const parts = cast.isCrowd
      ? groups(side, ({ result }) => result === RIGHT).map(([, part]) => part)
      : [side];
    const at = (row: number): Point => ({
      x: pill.entry.x + 10,
      y: axis + way * (offset + row * (tileSize + 2)),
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
  const judged = Math.max(when(replay.endedAt), ...arrivals.map((at) => moveFrom(at).to));
  const arrived = submitTile(draft, ends.answer, 0, [pill.exit], judged + BEAT_SECONDS);
  const [passed, rejected] = sides;
  const count = (side: typeof passed, isRight: boolean): number =>
    side.filter(({ result }) => (result === RIGHT) === isRight).length;
  const [above, below] = [shift(pill, 10, -offset), shift(pill, 10, offset)];
  if (count(sorted, true) === 0) addNote(draft, 'nobody had it right', 'wrong', judged, ends.answer.cells[0]);
  else if (count(passed, true) === 0) addNote(draft, 'right, but rejected', 'right', judged, below);
  if (count(passed, false) > 0) addNote(draft, 'wrong, but passed', 'wrong', judged, above);
  else if (passed.length === 0 && rejected.length > 0)
    addNote(draft, 'none passed: most common wins', 'ink', arrived, above);
  else if (passed.length > 0 && count(rejected, false) > passed.length)
    addNote(draft, 'one right answer is enough', 'right', arrived, ends.answer.cells[0]);
}
