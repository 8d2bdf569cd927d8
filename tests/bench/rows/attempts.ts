import { analyzeAttempts } from '../../../src/analysis/attempts/report.ts';
import { readAttempts } from '../../../src/input/attempts/read.ts';
import { readAttemptTable } from '../../../src/input/attempts/table.ts';
import { formatCsv } from '../../../src/input/csv.ts';
import { sampleAttempts } from '../../helpers/attempts.ts';
import { cpuTime, type Result } from '../measure.ts';

const SHAPES = [
  { models: 10, tasks: 125, attempts: 80 },
  { models: 1, tasks: 20_000, attempts: 5 },
  { models: 1, tasks: 10, attempts: 10_000 },
];

/** From the text of a CSV file to the report with its forecast. */
export function attemptsTable(): Result {
  const seconds = SHAPES.map(({ models, tasks, attempts }) => {
    const rows = Array.from({ length: models }, (_, model) =>
      sampleAttempts({ tasks, attempts, seed: model }).map(({ task, answer, correct }) => [
        model,
        task,
        answer,
        correct,
      ]),
    );
    const text = formatCsv([['model', 'task', 'answer', 'correct'], ...rows.flat()]);
    const start = cpuTime();
    analyzeAttempts(readAttempts(readAttemptTable(text)));
    return (cpuTime() - start) / 1000;
  });
  return {
    work: 'Curves and forecast from 100,000 attempts, slowest of three tables',
    result: `${Math.max(...seconds).toFixed(1)} s`,
    target: '≤ 3 s',
  };
}
