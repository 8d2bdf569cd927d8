import type { ReactNode } from 'react';
import './report.css';

/** The method is in public/docs/team-model.md. */
export const LATER_BENCHMARKS_MISS =
  'On two new benchmarks the team model was off by 23 points on average, worse than assuming that a team changes nothing (8 points).';

export function TeamModelNote({ isProminent = false }: { isProminent?: boolean }): ReactNode {
  return (
    <p className={isProminent ? undefined : 'report-note'}>
      Model estimate: the agents are simulated LLMs, fitted to four published benchmarks.{' '}
      {LATER_BENCHMARKS_MISS} See the <a href="#evidence">evidence and limits</a>.
    </p>
  );
}
