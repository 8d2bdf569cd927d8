import { groups } from 'd3';
import type { ReactNode } from 'react';
import type { Goal } from '../../teaching/lessons/lesson.ts';
import type { CheckedAttempt } from './store/attempts.ts';
import { planAttemptPlot } from './store/goalAxis.ts';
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

/** Each attempt at a challenge as a point. Those in the shaded region meet every goal. */
export function AttemptPlot({ goals, attempts, isClass }: AttemptPlotProps): ReactNode {
  const { x, y, xOf, yOf } = planAttemptPlot(goals, attempts);
  const toSeries = (label: string, group: readonly CheckedAttempt[]): ChartSeries => ({
    label,
    mark: 'points',
    colour: group[0].isSolved ? GREEN : 'ink',
    x: group.map(xOf),
    y: group.map(yOf),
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
