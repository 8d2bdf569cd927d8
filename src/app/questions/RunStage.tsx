/** Places the Playground's side-by-side view, charts and playback bar on a question's page. */
import { type ReactNode, use, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase } from '../../analysis/studies/sweep/format.ts';
import { allDesigns } from '../../analysis/studies/sweep/sweep.ts';
import { designNote } from '../../content/questions/designNotes.ts';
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
import { choosePanes, type Measured, meanFigure } from './store/panes.ts';
import { chartOverrides, metricOf, orderedDesigns } from './store/runDocument.ts';
import { MenuItem } from '../common/MenuItems.tsx';
import { Tooltip } from '../common/Tooltip.tsx';
import { ViewMenuItems } from '../common/ViewMenuItems.tsx';
import { ChartList } from '../playground/ChartList.tsx';
import { CompareView } from '../playground/compare/CompareView.tsx';
import { HealButton } from '../playground/menus/FaultsMenu.tsx';
import { ChartSettingsGroup, InspectGroup } from '../playground/menus/ViewMenu.tsx';
import { PlaybackBar } from '../playground/PlaybackBar.tsx';
import { useHasEnvironment } from '../playground/RunView.tsx';
import { SelectionCard } from '../playground/SelectionCard.tsx';
import { hasStage } from '../playground/store/presentation.ts';
import { type Picture, runChoiceLabels } from '../playground/store/views.ts';
import { useIsNarrow } from './QuestionFrame.tsx';
import { useHasEnded } from './useRuns.ts';

/** Says that the pictures are single runs, which may rank the designs differently from the answer's means. */
export function RunNote({ comparison }: { comparison: Comparison }): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const { data } = useSession();
  const { runs, remaining } = useStore(useController().background.store);
  // The run on screen has ended, and so have those in the background.
  const hasEnded = useHasEnded(useController()) && remaining === 0;
  // The stage stops before the slower teams have finished.
  const isFinal = usePlayground('document').view.compared !== 'stage' && hasEnded;
  const outcomes = orderedDesigns(state).flatMap((design, index) => {
    // The selected design is the run on screen. The others are computed in the background, and their first seed is shown.
    const run = index === 0 ? data.recording : runs.at(index)?.seeds.at(0);
    const value = run && seriesOf(run, metricOf(question, design))?.values.at(-1);
    return isFinal && value !== undefined ? [[design.id, value]] : [];
  });
  const column = comparison.columns.find(({ at }) => at === setting.at);
  const notes = [
    `The pictures show one seed with ${axisPhrase(question.axis, setting.at)}. The answer and the curve average many finished runs.`,
    question.scenario.architecture?.turnSeconds === 1 && 'A turn takes 1 s.',
    column && describeRunNoise(question, column, Object.fromEntries(outcomes)),
  ];
  return (
    <Tooltip term text={notes.filter(Boolean).join(' ')}>
      One run is pictured
    </Tooltip>
  );
}

/** Provides the question's own Playground to the other components of this file, which also need a started run. */
export function PlaygroundScope({ children }: { children: ReactNode }): ReactNode {
  const [{ question, setting }, { playground }] = useQuestion();
  const session = useStore(playground.store, (state) => state.session);
  const overrides = useMemo(() => chartOverrides({ question, setting }), [question, setting]);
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
  const {
    scenario,
    view: { compared },
  } = usePlayground('document');
  const pictures: (Picture | 'stage')[] = ['network', 'sequence'];
  if (hasStage(usePlayground('catalog'), scenario)) pictures.unshift('stage');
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

/** The runs under their `measured` means. Those know nothing of a manual action, so live figures then take over. */
export function RunPanes({ measured }: { measured?: Measured }): ReactNode {
  const isNarrow = useIsNarrow();
  const [{ question, commands, designActions = [] }] = useQuestion();
  const document = usePlayground('document');
  const inherited = use(ChartOverridesContext);
  const hasActions = commands.length + designActions.length > 0;
  const { panes, overrides } = useMemo(() => {
    // The runs on screen lag behind the selection, so their designs are found by name.
    const runs = [document, ...document.pinned].map(({ label }) =>
      allDesigns(question).find((design) => design.label === label),
    );
    if (!runs.every((run) => run !== undefined)) return { overrides: inherited };
    const means =
      measured && !hasActions ? runs.map((run) => meanFigure(question, run, measured)) : undefined;
    return {
      panes: choosePanes(question, runs, document.view.compared === 'stage', measured?.headline.mentions),
      overrides: { ...inherited, means, notes: runs.map(designNote) },
    };
  }, [question, document, inherited, measured, hasActions]);
  return (
    <div className="playground-view question-runs">
      <ViewMenuItems slot="pictures">
        <PictureItems />
      </ViewMenuItems>
      <ViewMenuItems>
        <InspectGroup />
      </ViewMenuItems>
      <ChartOverridesContext value={overrides}>
        <CompareView toolbarTarget={null} editable={false} {...{ panes, isNarrow }} />
      </ChartOverridesContext>
      <HealButton />
    </div>
  );
}

export function RunCard(): ReactNode {
  const selection = usePlayground('selection');
  return selection && <SelectionCard selection={selection} />;
}

/** The charts of the runs on screen. The stage and a phone leave their room to the curve, unless a chart was chosen. */
export function RunCharts({ hasCurve }: { hasCurve: boolean }): ReactNode {
  const [{ metric }] = useQuestion();
  const { compared, charts = [] } = usePlayground('document').view;
  const lacksRoom = useIsNarrow() || compared === 'stage';
  const isChosen = Boolean(metric) || charts.length > 1;
  return (
    <>
      <ViewMenuItems>
        <ChartSettingsGroup />
      </ViewMenuItems>
      {(isChosen || !hasCurve || !lacksRoom) && <ChartList />}
    </>
  );
}

export function RunPlayback({ shortcuts }: { shortcuts: boolean }): ReactNode {
  const [{ commands, designActions = [] }, model] = useQuestion();
  return (
    <PlaybackBar shortcuts={shortcuts} showsSeed={false}>
      {commands.length + designActions.length > 0 && (
        <button type="button" className="button" onClick={() => model.undoAction()}>
          Undo action
        </button>
      )}
    </PlaybackBar>
  );
}
