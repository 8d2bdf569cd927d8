import { mean } from 'd3';
import { type ReactNode, useState } from 'react';
import {
  type ArchitectureState,
  architectureViews,
  formatArchitectureLink,
  parseArchitectureLink,
} from '../../../content/documents/architectureLink.ts';
import { type DesignId, reportedMetrics } from '../../../content/questions/architecture/comparison.ts';
import type { MetricMeans } from '../../../content/questions/architecture/coordination.ts';
import {
  architectureLabels,
  type Benchmark,
  benchmarks,
  paper,
  publishedCoordination,
  teamIds,
} from '../../../content/questions/architecture/paper.ts';
import { architectureEntry } from '../../../content/questions/customPages.ts';
import { formatPercent } from '../../common/format.ts';
import { results } from '../../evidence/store/results.ts';
import { TeamModelNote } from '../../evidence/TeamModelNote.tsx';
import { useLinkProblems } from '../../evidence/useLinkProblems.ts';
import { QuestionLinks } from '../QuestionLinks.tsx';
import { BenchmarksView } from './BenchmarksView.tsx';
import { CoordinationTable } from './CoordinationTable.tsx';
import { EffectsView } from './EffectsView.tsx';
import { ExploreView } from './ExploreView.tsx';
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
  explore: 'Sliders and Map',
  effects: 'Published effects',
  coordination: 'Coordination metrics',
};

/** The smallest and largest change in success that the paper measured for any team on a benchmark, without its sign. */
function describeRange({ changes, description }: Benchmark): string {
  const sizes = Object.values(changes).map(Math.abs);
  return `${formatPercent(Math.min(...sizes))} to ${formatPercent(Math.max(...sizes))} on ${description.toLowerCase()}`;
}

/** The headline cites these two: every team gained on the first and lost on the second. */
const [financeAgent, , , planCraft] = benchmarks;

interface ArchitectureViewProps {
  /** The initial state. */
  link: string;
  onLinkChange?: (link: string) => void;
}

/** The architecture question. It does not own the URL, so lessons can embed it. */
export function ArchitectureView({ link, onLinkChange }: ArchitectureViewProps): ReactNode {
  const opened = parseArchitectureLink(link);
  const [state, setState] = useState(opened.state);
  useLinkProblems(opened.problems);
  const update = (changes: Partial<ArchitectureState>): void => {
    setState({ ...state, ...changes });
    onLinkChange?.(formatArchitectureLink({ ...state, ...changes }));
  };
  const isMeasuredOnly = state.view === 'benchmarks' && state.only === 'measured';
  return (
    <div className="report">
      <div>
        <QuestionLinks />
        <h1>{architectureEntry.title}</h1>
        <p className="report-answer">
          Measured LLM teams gained {describeRange(financeAgent)}, lost {describeRange(planCraft)}, and took
          more turns.
        </p>
        <p className="report-note">
          <cite>{paper.title}</cite>, {paper.citation}; change in task success against a single agent,
          averaged over 9 LLMs.
        </p>
      </div>
      <div className="tabs">
        {architectureViews.map((view) => (
          <button
            key={view}
            type="button"
            aria-pressed={view === state.view}
            onClick={() => update({ view })}
          >
            {viewLabels[view]}
          </button>
        ))}
      </div>
      {state.view === 'benchmarks' && <BenchmarksView isMeasuredOnly={isMeasuredOnly} />}
      {state.view === 'explore' && <ExploreView state={state} onChange={update} />}
      {state.view === 'effects' && <EffectsView />}
      {state.view === 'coordination' && <CoordinationView />}
      {state.view !== 'effects' && !isMeasuredOnly && <TeamModelNote />}
    </div>
  );
}
