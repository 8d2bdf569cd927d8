import { Check, Circle, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { markBound, wordBound } from '../../analysis/statistics/leftOut.ts';
import type { Goal } from '../../teaching/lessons/lesson.ts';
import type { ChallengeResult } from './store/challenge.ts';
import { formatQuantity } from '../common/format.ts';

/** Enough to tell a near miss from the bound. */
const PRECISE_DIGITS = 6;

/** A goal's bounds in words. A secret goal gives only their direction. */
export function describeBounds({ atLeast, atMost, unit, secret }: Goal): string {
  const format = (value = 0): string => formatQuantity(value, unit, PRECISE_DIGITS);
  if (atLeast === undefined && atMost === undefined) return 'no bound yet';
  if (atLeast === undefined) return secret ? 'as low as possible' : `at most ${format(atMost)}`;
  if (atMost === undefined) return secret ? 'as high as possible' : `at least ${format(atLeast)}`;
  if (secret) return 'find the right range';
  return atLeast === atMost ? format(atLeast) : `${format(atLeast)} to ${format(atMost)}`;
}

function formatMeasured(value: number, { atLeast, atMost, unit }: Goal): string {
  if (Number.isNaN(value)) return 'no value';
  const text = formatQuantity(value, unit);
  const looksLikeBound = [atLeast, atMost].some(
    (bound) => bound !== undefined && formatQuantity(bound, unit) === text,
  );
  return looksLikeBound ? formatQuantity(value, unit, PRECISE_DIGITS) : text;
}

/** The goals that a check has missed, each as a sentence. */
export const describeMisses = (goals: readonly Goal[], result: ChallengeResult): string[] =>
  goals.flatMap((goal, index) => {
    const measured = result.goals.at(index);
    if (!measured || measured.isMet) return [];
    const figure = [formatMeasured(measured.value, goal), wordBound(measured)].filter(Boolean).join(', ');
    return `${goal.label}: ${figure}. Goal: ${describeBounds(goal)}.`;
  });

/** `isMet` is undefined until the goal has been checked. */
function GoalIcon({ isMet }: { isMet?: boolean }): ReactNode {
  if (isMet === undefined) return <Circle />;
  return isMet ? <Check role="img" aria-label="Met" /> : <X role="img" aria-label="Not met" />;
}

/** A challenge's goals with their bounds. After a check, each also has its measured value and whether it was met. */
export function GoalList({ goals, result }: { goals: readonly Goal[]; result?: ChallengeResult }): ReactNode {
  return (
    <ul className="lesson-goals" aria-label="Goals">
      {goals.map((goal, index) => {
        const measured = result?.goals[index];
        return (
          <li key={index} data-met={measured?.isMet}>
            <GoalIcon isMet={measured?.isMet} />
            <span>
              {goal.label}: {describeBounds(goal)}
              {measured && <span className="visually-hidden">. Result: </span>}
            </span>
            {measured && <strong>{markBound(formatMeasured(measured.value, goal), measured)}</strong>}
          </li>
        );
      })}
    </ul>
  );
}
