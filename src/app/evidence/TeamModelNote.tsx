import type { ReactNode } from 'react';
import './report.css';

/** The method is in public/docs/team-model.md. */
export const LATER_BENCHMARKS_MISS =
  'The team designs are a hypothesis: on two unseen benchmarks they miss by 23 points, and predicting no change by 8.';

export function TeamModelNote(): ReactNode {
  return (
    <p className="report-note">
      Model estimate: the agents are simulated LLMs, fitted to four published benchmarks.{' '}
      {LATER_BENCHMARKS_MISS} See the <a href="#evidence">evidence and limits</a>.
    </p>
  );
}
