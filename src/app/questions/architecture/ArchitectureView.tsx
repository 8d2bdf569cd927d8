import { mean } from 'd3';
import { type ReactNode, useState } from 'react';
import {
  type ArchitectureState,
  architectureViews,
  formatArchitectureLink,
  parseArchitectureLink,
} from '../../../content/documents/architectureLink.ts';
import {
  BENCHMARK_RUNS,
  type DesignId,
  reportedMetrics,
  TASKS_PER_RUN,
} from '../../../content/questions/architecture/comparison.ts';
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
import { useOptionalSession } from '../../playground/context.ts';
import { PlaybackBar } from '../../playground/PlaybackBar.tsx';
import { Finding, Method, QuestionFrame } from '../QuestionFrame.tsx';
import { useOwnPageId } from '../QuestionLinks.tsx';
import { RunCard } from '../RunStage.tsx';
import { BenchmarkControls, BenchmarkRun, BenchmarkScope } from './BenchmarkRun.tsx';
import { BenchmarksView } from './BenchmarksView.tsx';
import { CoordinationTable } from './CoordinationTable.tsx';
import { EffectsView } from './EffectsView.tsx';
import { ExploreControls, ExploreView, type ExploreViewProps } from './ExploreView.tsx';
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
  run: 'Run',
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

function ArchitectureMethod(): ReactNode {
  return (
    <Method>
      <p>
        The measurements are from <cite>{paper.title}</cite>, {paper.citation}. They are relative changes in
        task success against a single agent, averaged over 9 LLMs.
      </p>
      <p>
        Simulated teams have 3 workers. The single agent stops after one pass; with the full budget it spends
        the tokens of the most expensive team (about 3 times Centralized’s) on 3 fresh passes, which the model
        assumes are as good as 3 colleagues. Decomposability is our estimate. Each simulated bar is{' '}
        {BENCHMARK_RUNS} runs of {TASKS_PER_RUN} tasks. Select a bar to open it in the Playground.
      </p>
    </Method>
  );
}

function Layout({ state, onChange }: ExploreViewProps): ReactNode {
  const { view } = state;
  const hasRun = useOptionalSession() !== null;
  const isMeasuredOnly = view === 'benchmarks' && state.only === 'measured';
  const sentence = `Measured teams gained ${describeRange(financeAgent)}, and lost ${describeRange(planCraft)}.`;
  const bar = (
    <>
      <div className="segments architecture-tabs" role="group" aria-label="View">
        {architectureViews.map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === view}
            onClick={() => onChange({ view: name })}
          >
            {viewLabels[name]}
          </button>
        ))}
      </div>
      <div className="question-actions">
        <ArchitectureMethod />
      </div>
    </>
  );
  const Controls = view === 'run' ? BenchmarkControls : ExploreControls;
  return (
    <QuestionFrame
      title={architectureEntry.title}
      description={`One study compared four team designs with a single agent on four benchmarks.${isMeasuredOnly ? '' : ' The simulation is fitted to its results.'}`}
      controls={(view === 'run' || view === 'explore') && <Controls {...{ state, onChange }} />}
      card={hasRun && <RunCard />}
      bar={bar}
      answer={
        <div className="question-answer">
          <Finding sentence={sentence}>
            Task success relative to a single agent, from {paper.citation}.
          </Finding>
        </div>
      }
      playback={hasRun && <PlaybackBar shortcuts showsSeed={false} />}
    >
      <div className="report">
        {view === 'run' && <BenchmarkRun {...{ state, hasRun }} />}
        {view === 'benchmarks' && <BenchmarksView isMeasuredOnly={isMeasuredOnly} />}
        {view === 'explore' && <ExploreView {...{ state, onChange }} />}
        {view === 'effects' && <EffectsView />}
        {view === 'coordination' && <CoordinationView />}
        {view !== 'effects' && !isMeasuredOnly && <TeamModelNote />}
      </div>
    </QuestionFrame>
  );
}

interface ArchitectureViewProps {
  /** The initial state. */
  link: string;
  onLinkChange?: (link: string) => void;
}

/** The architecture question. It does not own the URL, so lessons can embed it. */
export function ArchitectureView({ link, onLinkChange }: ArchitectureViewProps): ReactNode {
  const opened = parseArchitectureLink(link);
  // The page opens on the stage. In a lesson or an embed, a link that names no view means the benchmarks.
  const opensOnRun = useOwnPageId() !== null && !link.includes('?');
  const [state, setState] = useState<ArchitectureState>(
    opensOnRun ? { ...opened.state, view: 'run' } : opened.state,
  );
  useLinkProblems(opened.problems);
  const update = (changes: Partial<ArchitectureState>): void => {
    setState({ ...state, ...changes });
    onLinkChange?.(formatArchitectureLink({ ...state, ...changes }));
  };
  return (
    <BenchmarkScope state={state}>
      <Layout state={state} onChange={update} />
    </BenchmarkScope>
  );
}
