import { type ReactNode, useState } from 'react';
import type { ViewName } from '../../content/documents/document.ts';
import { useShortcuts } from '../common/controls/useShortcuts.ts';
import { ErrorBoundary } from '../common/ErrorBoundary.tsx';
import { capitalize } from '../common/format.ts';
import { Lazy } from '../common/Lazy.tsx';
import { useSlots } from '../common/useSlots.ts';
import { emptyViewMenu, ViewMenuContext } from '../common/ViewMenuItems.tsx';
import { useController, usePlayground } from './context.ts';
import { type ColumnOptions, ControlColumn, useAllParameters } from './controls/ControlColumn.tsx';
import { FrameCharts } from './FrameCharts.tsx';
import { MainView, SidePanels, StateTile } from './MainView.tsx';
import { CompareMenu } from './menus/CompareMenu.tsx';
import { FaultsMenu, HealButton } from './menus/FaultsMenu.tsx';
import { ViewMenu } from './menus/ViewMenu.tsx';
import { PlaybackBar } from './PlaybackBar.tsx';
import { FindingRow } from './result/FindingRow.tsx';
import { ResultSentence } from './result/ResultSentence.tsx';
import { EditReport, RunStatus } from './RunStatus.tsx';
import { comparedPicture } from './store/presentation.ts';
import { firstRunView, isPicture, keepRun, tabOf } from './store/views.ts';
import { usePanels } from './usePanels.ts';
import { useViews, type Views } from './useViews.ts';
import { ViewTabs } from './ViewTabs.tsx';

const loadCard = async () => (await import('./SelectionCard.tsx')).SelectionCard;

export interface WorkspaceOptions extends ColumnOptions {
  /** The views on offer. Default: all. */
  views?: readonly ViewName[];
  /** Gives each of `views` a tab of its own, as an embed's link asks. */
  tabPerView?: boolean;
  /** The title and description. The result is stated only where there is one. */
  heading?: ReactNode;
  /** A lesson's text, in place of the heading. */
  sidebar?: ReactNode;
  /** Default: true. */
  shortcuts?: boolean;
}

/** Run, Scaling and Code. Run returns to the view that it had last. */
function Tabs({ offered, main, tabPerView }: Views & { tabPerView?: boolean }): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const opened = usePlayground('opened');
  // The latest view of the Run tab. It is forgotten when another document is opened.
  const [last, setLast] = useState<{ opened: unknown; view: ViewName }>();
  const lastView = last?.opened === opened ? last.view : undefined;
  if (tabOf(main) === 'run' && lastView !== main) setLast({ opened, view: main });
  const runView = offered.find((name) => name === lastView) ?? firstRunView(catalog, document, offered);
  const tabs = tabPerView ? offered : [...new Set(offered.map(tabOf))];
  // A comparison of one run shows that run's picture.
  const ownTab = offered.includes(main) ? main : 'compare';
  return (
    tabs.length > 1 && (
      <ViewTabs
        className="segments"
        views={tabs}
        current={tabPerView ? ownTab : tabOf(main)}
        onChange={(tab) => controller.setView({ main: tab === 'run' ? runView : tab })}
      />
    )
  );
}

interface WorkspaceKeys {
  isEnabled: boolean;
  isEditor: boolean;
  toggleEnlarged: () => void;
  /** Present while the sheet with all parameters covers a narrow screen. */
  closeSheet?: () => void;
}

/** F enlarges the picture, P pins the run, and Escape closes the sheet or else clears the selection. */
function useWorkspaceKeys({ isEnabled, isEditor, toggleEnlarged, closeSheet }: WorkspaceKeys): void {
  const controller = useController();
  const selection = usePlayground('selection');
  const keys: Record<string, () => void> = { f: toggleEnlarged };
  if (isEditor) keys.p = () => keepRun(controller);
  if (closeSheet) keys.escape = closeSheet;
  else if (selection) keys.escape = () => controller.select(null);
  useShortcuts(isEnabled ? keys : null);
}

/** The left column, the tab row, the picture with its charts, and the playback bar. A narrow box stacks them. */
export function Workspace(props: WorkspaceOptions & { isNarrow: boolean }): ReactNode {
  const { controls, heading, sidebar, isNarrow, shortcuts = true } = props;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const selection = usePlayground('selection');
  // The full Playground, as opposed to a lesson or an embed that offers only some controls.
  const isEditor = controls === undefined;
  const views = useViews({ allowed: props.views, canWriteCode: isEditor, shortcuts });
  const panels = usePanels(sidebar === undefined && !isNarrow);
  const allParameters = useAllParameters(isNarrow, isEditor && sidebar === undefined);
  // Elements into which the views and the run's status render through portals.
  const [toolbar, setToolbar] = useState<HTMLElement | null>(null);
  const [statusSlot, setStatusSlot] = useState<HTMLElement | null>(null);
  const [menuSlots, menuSlotRefs] = useSlots(emptyViewMenu);

  const { offered, main } = views;
  const tab = tabOf(main);
  const picture = main === 'compare' ? comparedPicture(catalog, document) : main;
  const isStage = picture === 'stage';
  const hasCharts = offered.includes('charts');
  // A narrow screen has one chart under the picture, unless something else needs that space.
  const isSheetOpen = isNarrow && allParameters.isOn;
  const isChartCovered = isSheetOpen || selection !== null || panels.rules?.isOn;
  const showsNarrowChart = isNarrow && hasCharts && (isPicture(picture) || isStage) && !isChartCovered;
  const allowsScenes = props.views?.includes('environment') ?? true;
  // The rules leave no room for what the agents store in the right column.
  const isStateBelow = panels.rules?.isOn === true;
  // Charts under the picture leave no row for the status line.
  const isStatusInBar = !isNarrow && (main === 'compare' || isStage);
  const isCardBeside = !isNarrow && picture === 'network';

  useWorkspaceKeys({
    isEnabled: shortcuts,
    isEditor,
    toggleEnlarged: () => panels.enlarged.set(!panels.enlarged.isOn),
    closeSheet: isSheetOpen ? () => allParameters.set(false) : undefined,
  });

  const text = heading ?? sidebar;
  // An embed without controls gives their column to the picture.
  const hasColumn = isNarrow || sidebar !== undefined || (controls?.some((path) => path !== 'seed') ?? true);
  const statesResult = heading !== undefined && tab === 'run';
  const card = selection && tab !== 'scaling' && (
    <Lazy load={loadCard} props={{ selection, isBeside: isCardBeside }} />
  );
  return (
    <ViewMenuContext value={menuSlots}>
      {isNarrow && (
        <div className="playground-intro">
          {text}
          {statesResult && <ResultSentence />}
        </div>
      )}
      <div className="playground-column" data-all={allParameters.isOn}>
        {hasColumn && (
          <ControlColumn {...props} allParameters={allParameters}>
            {!isNarrow && text}
          </ControlColumn>
        )}
        {!isCardBeside && card}
      </div>
      <div className="playground-bar">
        {!hasColumn && text}
        <Tabs {...views} tabPerView={props.tabPerView} />
        {isStatusInBar && <div className="playground-status" ref={setStatusSlot} />}
        <div className="playground-toolbar" ref={setToolbar} />
        {!hasColumn && <FaultsMenu canAddModules={false} />}
        <ViewMenu {...{ views, panels, isEditor, isNarrow }} slotRefs={menuSlotRefs} />
        {isEditor && !isNarrow && tab === 'run' && <CompareMenu main={main} />}
      </div>
      {!isNarrow && statesResult && <FindingRow key={document.example} />}
      <div className="playground-centre">
        <EditReport />
        <div className="playground-view" role="tabpanel" aria-label={capitalize(main)}>
          <ErrorBoundary key={main} name={capitalize(main)}>
            <MainView {...{ views, panels, isEditor, isNarrow, toolbar }} />
          </ErrorBoundary>
          {isPicture(picture) && <HealButton />}
        </div>
        {allowsScenes && isStateBelow && <StateTile {...{ views, panels, isNarrow }} />}
        {isCardBeside && card}
        {showsNarrowChart && (
          <div className="playground-curve">
            <FrameCharts offered={offered} limit={1} prefersCurve />
          </div>
        )}
        <RunStatus hasCharts={hasCharts} lineTarget={statusSlot} />
      </div>
      <SidePanels {...{ views, panels, isNarrow }} allowsScenes={allowsScenes} isStateBelow={isStateBelow} />
      {tab !== 'scaling' && (
        <PlaybackBar shortcuts={shortcuts} showsSeed={controls?.includes('seed') ?? false} />
      )}
    </ViewMenuContext>
  );
}
