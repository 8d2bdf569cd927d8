/** One team and a single agent on the stage, at work on the simulated counterpart of a benchmark. */
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { architectureDocument, type ArchitectureState } from '../../../content/documents/architectureLink.ts';
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { SUCCESS } from '../../../content/questions/architecture/comparison.ts';
import { type Benchmark, benchmarks, type TeamId } from '../../../content/questions/architecture/paper.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import { showError } from '../../common/store/errors.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import { CompareView } from '../../playground/compare/CompareView.tsx';
import { ControllerContext, FixedScenarioContext, SessionContext } from '../../playground/context.ts';
import { PlaygroundController } from '../../playground/store/controller.ts';
import { STAGE_SEEDS } from '../store/runDocument.ts';
import { useRepeat } from '../useRuns.ts';
import { BenchmarksView } from './BenchmarksView.tsx';
import { type ExploreViewProps, teamOf, TeamPicker } from './ExploreView.tsx';

/** In simulated seconds. By then, enough tasks are finished for the figures. */
const START = 1000;

const benchmarkOf = (state: ArchitectureState): Benchmark =>
  benchmarks.find(({ id }) => id === state.benchmark) ?? benchmarks[0];

function stageDocument(benchmark: Benchmark, team: TeamId): PlaygroundDocument {
  const document = architectureDocument(benchmark, team);
  const figures = { charts: [SUCCESS, 'environment.tokens'], window: 0, seeds: STAGE_SEEDS };
  return {
    ...document,
    view: {
      ...document.view,
      ...figures,
      main: 'compare',
      compared: 'stage',
      start: START,
      duration: 2 * START,
    },
  };
}

/** Plays the chosen benchmark and team while the Run tab is open, and provides those runs to its children. */
export function BenchmarkScope({
  state,
  children,
}: {
  state: ArchitectureState;
  children: ReactNode;
}): ReactNode {
  const [controller] = useState(() => new PlaygroundController());
  const session = useStore(controller.store, (playground) => playground.session);
  const [benchmark, team] = [benchmarkOf(state), teamOf(state)];
  const isShown = state.view === 'run';
  useEffect(() => {
    if (!isShown) return;
    controller
      .open(stageDocument(benchmark, team), { undo: false, play: !prefersReducedMotion() })
      .catch(showError);
  }, [controller, isShown, benchmark, team]);
  useEffect(() => (isShown ? () => controller.close() : undefined), [controller, isShown]);
  useRepeat(controller, isShown);
  return (
    <ControllerContext value={controller}>
      <SessionContext value={isShown ? session : null}>
        <FixedScenarioContext value>{children}</FixedScenarioContext>
      </SessionContext>
    </ControllerContext>
  );
}

export function BenchmarkControls({ state, onChange }: ExploreViewProps): ReactNode {
  return (
    <div className="playground-panel">
      <Picker
        label="Benchmark"
        value={benchmarkOf(state).id}
        options={benchmarks.map(({ id, label }) => ({ value: id, label }))}
        onChange={(benchmark) => onChange({ benchmark })}
      />
      <TeamPicker {...{ state, onChange }} />
    </div>
  );
}

export function BenchmarkRun({ state, hasRun }: { state: ArchitectureState; hasRun: boolean }): ReactNode {
  return (
    <>
      <div className="playground-view question-runs">
        {hasRun ? <CompareView toolbarTarget={null} editable={false} /> : <p className="muted">Starting…</p>}
      </div>
      <div className="architecture-strip">
        <BenchmarksView isMeasuredOnly={false} only={teamOf(state)} />
      </div>
    </>
  );
}
