import { groups } from 'd3';
import type { ReactNode } from 'react';
import type { Goal } from '../../teaching/lessons/lesson.ts';
import type { CheckedAttempt } from './store/attempts.ts';
import { fitGoalAxis, type GoalAxis } from './store/goalAxis.ts';
import type { ChartSeries } from '../views/charts/draw/types.ts';
import { GREEN } from '../views/drawing/draw/palette.ts';
import { formatQuantity } from '../common/format.ts';
import { Chart } from '../views/charts/Chart.tsx';
import { describeBounds } from './GoalList.tsx';

interface AttemptPlotProps {
  goals: readonly Goal[];
  attempts: readonly CheckedAttempt[];
  /** The attempts of many students, which are too many to label. */
  isClass?: boolean;
}

/** Takes the place of a second goal where there is only one. */
function fitAttemptAxis(attempts: readonly CheckedAttempt[]): GoalAxis {
  const numbers = attempts.map(({ number }) => number);
  // A made-up goal without bounds, whose axis reaches at least to the third attempt.
  return fitGoalAxis({ label: 'Attempt', kind: 'action', id: '' }, [numbers[0] ?? 1, 3, ...new Set(numbers)]);
}

function describePlot({ goals, attempts, isClass }: AttemptPlotProps): string {
  const bounds = goals.map((goal) => `${goal.label}: ${describeBounds(goal)}.`);
  const solved = attempts.filter(({ isSolved }) => isSolved).length;
  if (isClass) return [...bounds, `Attempts that met the goals: ${solved} of ${attempts.length}.`].join(' ');
  const results = attempts.map(({ number, settings, values, isSolved }) => {
    const measured = goals.map(({ unit }, index) => {
      const value = values[index];
      return value === null ? 'no value' : formatQuantity(value, unit);
    });
    return `Attempt ${number}, ${settings}: ${measured.join(', ')}; ${isSolved ? 'solved' : 'not solved'}.`;
  });
  return [...bounds, ...(results.length > 0 ? results : ['No attempts yet.'])].join(' ');
}

/**
 * Each attempt at a challenge as a point: its value for the first goal is y, and that for the second is x. The region
 * that meets both is shaded.
 */
export function AttemptPlot({ goals, attempts, isClass }: AttemptPlotProps): ReactNode {
  const fitAxisOfGoal = (index: number): GoalAxis =>
    fitGoalAxis(
      goals[index],
      attempts.flatMap(({ values }) => values[index] ?? []),
    );
  const hasSecondGoal = goals.length > 1;
  const x = hasSecondGoal ? fitAxisOfGoal(1) : fitAttemptAxis(attempts);
  const y = fitAxisOfGoal(0);
  const toSeries = (label: string, group: readonly CheckedAttempt[]): ChartSeries => ({
    label,
    mark: 'points',
    colour: group[0].isSolved ? GREEN : 'ink',
    x: group.map(({ number, values }) => (hasSecondGoal ? (values[1] ?? Number.NaN) : number)),
    y: group.map(({ values }) => values[0] ?? Number.NaN),
  });
  const series = isClass
    ? groups(attempts, ({ isSolved }) => (isSolved ? 'Solved' : 'Not solved')).map(([label, group]) =>
        toSeries(label, group),
      )
    : attempts.map((attempt) => ({
        ...toSeries(attempt.settings, [attempt]),
        pointLabels: [`#${attempt.number}`],
      }));
  return (
    <Chart
      subtitle={attempts.length === 0 ? 'each Check adds a point' : 'by attempt'}
      description={describePlot({ goals, attempts, isClass })}
      labels="none"
      region={{ x: x.target, y: y.target, label: 'Goal' }}
      {...{ x, y, series }}
    />
  );
}
