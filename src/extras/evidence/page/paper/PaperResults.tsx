import { formatFixed } from '../../../../engine/contract/format.ts';
import { mean } from 'd3';
import { type ReactNode, useState } from 'react';
import { parseArchitectureLink } from '../../../../document/links/architectureLink.ts';
import {
  BENCHMARK_RUNS,
  type DesignId,
  reportedMetrics,
  TASKS_PER_RUN,
} from '../../../../content/questions/architecture/comparison.ts';
import type { MetricMeans } from '../../../../content/questions/architecture/coordination.ts';
import {
  architectureLabels,
  type Benchmark,
  benchmarks,
  paper,
  publishedCoordination,
  teamIds,
} from '../../../../content/questions/architecture/paper.ts';
import { architectureEntry } from '../../../../content/questions/customPages.ts';
import { Caveat } from '../../../../app/common/Caveat.tsx';
import { MeasuredTeams } from '../measured/MeasuredTeams.tsx';
import { GainsSummary } from '../measured/Reading.tsx';
import { results } from '../store/results.ts';
import { useLinkProblems } from '../../../../app/common/useLinkProblems.ts';
import { BenchmarksView } from './BenchmarksView.tsx';
import { CoordinationTable } from './CoordinationTable.tsx';
import { EffectsView } from './EffectsView.tsx';
import '../../../../app/common/report.css';
import './architecture.css';

/** A design's simulated metrics, averaged over the benchmarks. */
const overBenchmarks = (design: DesignId): MetricMeans =>
  Object.fromEntries(
    reportedMetrics.map((id) => [
      id,
      mean(Object.values(results.benchmarks), (designs) => designs[design][id]) ?? Number.NaN,
    ]),
  );

function CoordinationView(): ReactNode {
  return (
    <>
      <CoordinationTable
        caption={`Simulated over the four benchmarks, and measured by ${paper.citation}`}
        single={overBenchmarks('single')}
        designs={teamIds.map((id) => ({
          label: architectureLabels[id],
          metrics: overBenchmarks(id),
          published: publishedCoordination[id],
        }))}
      />
      <p>
        Turns and messages follow from each design’s declared rounds and were not fitted. As measured,
        Independent is the cheapest team and Hybrid the most expensive; Hybrid’s two peer checks were chosen
        with that order in view. The simulated orchestrators cost less than the measured ones, because they
        stop once a review accepts a step. The paper measures redundancy as similarity between the agents’
        outputs, so the two figures are only analogous. Its task-level error amplification is recomputed here
        from its success rates.
      </p>
    </>
  );
}

const viewLabels = {
  benchmarks: 'Benchmarks',
  studies: 'All studies',
  effects: 'Published effects',
  coordination: 'Coordination metrics',
};

/** The smallest and largest change in success that the paper measured for any team on a benchmark, without its sign. */
function describeRange({ changes, description, singleSuccess }: Benchmark): string {
  const sizes = Object.values(changes).map((change) => Math.abs(change) * singleSuccess);
  return `${formatFixed(Math.min(...sizes), 0)} to ${formatFixed(Math.max(...sizes), 0)} points on ${description.toLowerCase()}`;
}

/** The headline cites these two: every team gained on the first and lost on the second. */
const [financeAgent, , , planCraft] = benchmarks;

/** What the paper measured, beside the simulation that is fitted to it. A lesson can show it too. */
export function PaperResults({ link }: { link: string }): ReactNode {
  const { state, problems } = parseArchitectureLink(link);
  const [view, setView] = useState<string>(state.view);
  useLinkProblems(problems);
  const isMeasuredOnly = state.only === 'measured';
  return (
    <div className="report">
      <h1>{architectureEntry.title}</h1>
      {view === 'studies' ? (
        <GainsSummary />
      ) : (
        <p className="report-answer">
          Measured teams gained {describeRange(financeAgent)}, and lost {describeRange(planCraft)}.
        </p>
      )}
      <div className="report-row">
        <div className="segments architecture-tabs" role="group" aria-label="View">
          {Object.entries(viewLabels).map(([name, label]) => (
            <button key={name} type="button" aria-pressed={name === view} onClick={() => setView(name)}>
              {label}
            </button>
          ))}
        </div>
        <p className="report-note" hidden={view === 'studies'}>
          Task success, averaged over 9 LLMs, from <cite>{paper.title}</cite>, {paper.citation}.
        </p>
      </div>
      {view === 'benchmarks' && <BenchmarksView isMeasuredOnly={isMeasuredOnly} />}
      {view === 'benchmarks' && !isMeasuredOnly && (
        <p className="report-note">
          Select a bar to run it. A simulated bar is {BENCHMARK_RUNS} runs of {TASKS_PER_RUN} tasks, with 3
          workers per team. With the full budget, one agent spends the tokens of the most expensive team on 3
          fresh passes, which the model assumes are as good as 3 colleagues. Decomposability is our estimate.{' '}
          <Caveat />
        </p>
      )}
      {view === 'studies' && <MeasuredTeams />}
      {view === 'effects' && <EffectsView />}
      {view === 'coordination' && <CoordinationView />}
    </div>
  );
}
