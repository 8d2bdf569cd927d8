/** Places the Playground's side-by-side view, charts and playback bar on a question's page. */
import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase } from '../../analysis/studies/sweep/format.ts';
import { describeRunNoise } from '../../content/questions/runOrder.ts';
import {
  ChartOverridesContext,
  ControllerContext,
  FixedScenarioContext,
  SessionContext,
  useController,
  usePlayground,
  useSession,
} from '../playground/context.ts';
import { seriesOf } from '../session/series.ts';
import { useQuestion } from './context.ts';
import { hasChanges } from './store/changes.ts';
import { chartOverrides, metricOf, orderedDesigns } from './store/runDocument.ts';
import { MenuItem } from '../common/MenuItems.tsx';
import { ViewMenuItems } from '../common/ViewMenuItems.tsx';
import { ChartList } from '../playground/ChartList.tsx';
import { CompareView } from '../playground/compare/CompareView.tsx';
import { HealButton } from '../playground/menus/FaultsMenu.tsx';
import { ChartSettingsGroup, InspectGroup } from '../playground/menus/ViewMenu.tsx';
import { PlaybackBar } from '../playground/PlaybackBar.tsx';
import { RunStatus } from '../playground/RunStatus.tsx';
import { useHasEnvironment } from '../playground/RunView.tsx';
import { SelectionCard } from '../playground/SelectionCard.tsx';
import { type Picture, runChoiceLabels } from '../playground/store/views.ts';
import { FaultMenu } from './FaultMenu.tsx';
import { RunsFrame } from './RunsFrame.tsx';
import '../playground/playground.css';
import '../playground/panels.css';
import { useHasEnded } from './useRuns.ts';

/** Warns if the single runs on screen may rank the designs differently from the answer, which averages many runs. */
function RunNoise({ comparison }: { comparison: Comparison }): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const { data } = useSession();
  const { runs, remaining } = useStore(useController().background.store);
  // The run on screen has ended, and so have those in the background.
  const isFinal = useHasEnded() && remaining === 0;
  const outcomes = orderedDesigns(state).flatMap((design, index) => {
    // The selected design is the run on screen. The others are computed in the background, and their first seed is shown.
    const run = index === 0 ? data.recording : runs.at(index)?.seeds.at(0);
    const value = run && seriesOf(run, metricOf(question, design))?.values.at(-1);
    return isFinal && value !== undefined ? [[design.id, value]] : [];
  });
  const column = comparison.columns.find(({ at }) => at === setting.at);
  return column && describeRunNoise(question, column, Object.fromEntries(outcomes));
}

/** Provides the question's own Playground to the other components of this file, which also need a started run. */
export function PlaygroundScope({ children }: { children: ReactNode }): ReactNode {
  const [{ question }, { playground }] = useQuestion();
  const session = useStore(playground.store, (state) => state.session);
  const overrides = useMemo(() => chartOverrides(question), [question]);
  return (
    <ControllerContext value={playground}>
      <SessionContext value={session}>
        <ChartOverridesContext value={overrides}>
          <FixedScenarioContext value>{children}</FixedScenarioContext>
        </ChartOverridesContext>
      </SessionContext>
    </ControllerContext>
  );
}

/** The View menu's choice of how the runs are drawn. */
function PictureItems(): ReactNode {
  const controller = useController();
  const { compared } = usePlayground('document').view;
  const pictures: Picture[] = ['network', 'sequence'];
  if (useHasEnvironment() || compared === 'environment') pictures.push('environment');
  return pictures.map((picture) => (
    <MenuItem
      key={picture}
      label={runChoiceLabels[picture]}
      keywords="view"
      checked={picture === compared}
      onSelect={() => controller.setView({ compared: picture, panel: undefined })}
    />
  ));
}

export function RunPanes(): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const selection = usePlayground('selection');
  // Baselines are always on the chart, but beside teams they take a pane only when selected.
  const designsWithPane = orderedDesigns(state).filter(
    (design, index) => index === 0 || question.designs.includes(design),
  );
  const isAtBaseline = setting.at === question.axis.baselineAt;
  const maxPanes = isAtBaseline ? undefined : designsWithPane.length;
  return (
    <RunsFrame card={selection && <SelectionCard selection={selection} />}>
      <ViewMenuItems slot="pictures">
        <PictureItems />
      </ViewMenuItems>
      <ViewMenuItems>
        <InspectGroup />
      </ViewMenuItems>
      <CompareView toolbarTarget={null} editable={false} maxPanes={maxPanes} />
      <HealButton />
    </RunsFrame>
  );
}

export function RunCharts({ comparison }: { comparison: Comparison }): ReactNode {
  const [{ question, setting }] = useQuestion();
  const countsTurns = question.scenario.architecture?.turnSeconds === 1;
  return (
    <div className="question-run-chart" data-changed={hasChanges(setting)}>
      <ViewMenuItems>
        <ChartSettingsGroup />
      </ViewMenuItems>
      <ChartList />
      <p className="question-run-note muted">
        One run with {axisPhrase(question.axis, setting.at)}. {countsTurns && 'A turn takes 1 s. '}
        <RunNoise comparison={comparison} />
      </p>
      <RunStatus hasCharts />
    </div>
  );
}

export function RunPlayback({ shortcuts, canEdit }: { shortcuts: boolean; canEdit: boolean }): ReactNode {
  const [{ commands, designActions = [], isRevealed }, model] = useQuestion();
  return (
    <PlaybackBar shortcuts={shortcuts} showsSeed={false}>
      {commands.length + designActions.length > 0 && (
        <button type="button" className="button" onClick={() => model.undoAction()}>
          Undo action
        </button>
      )}
      {isRevealed && canEdit && <FaultMenu />}
    </PlaybackBar>
  );
}
