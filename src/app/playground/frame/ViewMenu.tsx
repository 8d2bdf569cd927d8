/**
 * The Playground's View menu. It chooses how the Run tab draws the run, switches panels on and off, and has the
 * settings and exports of the view on screen. `main` is that view, and `offered` lists the views that are available.
 */
import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { finderOf } from '../../../engine/contract/description.ts';
import { profileOf } from '../../../engine/contract/profile.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { MenuGroup, MenuItem } from '../../common/MenuItems.tsx';
import type { SlotRefs } from '../../common/useSlots.ts';
import { ExportGroup, type ViewMenuSlots } from '../../common/ViewMenuItems.tsx';
import { SlideItems, useSlideCommands } from '../../views/export/SlideItems.tsx';
import { useController, usePlayground } from '../context.ts';
import { startEditing } from '../editors/network/store/editMode.ts';
import { useHasEnvironment } from '../picture/RunView.tsx';
import { comparedPicture, hasStage } from '../../../document/presentation.ts';
import {
  canCompare,
  type RunChoice,
  runChoiceLabels,
  tabOf,
  viewForChoice,
  type Views,
} from '../store/views.ts';
import type { Panels, Switch } from '../usePanels.ts';
import { listExamplePictures } from '../store/examplePictures.ts';
import { CompareItems, loadPinnedRuns } from '../sideBySide/CompareMenu.tsx';
import { useShowsMap } from '../charts/CurveLinks.tsx';
import { useSource } from '../source.ts';
import { useAllows } from '../host.ts';

const loadAgentPicker = async () => (await import('../controls/AgentPicker.tsx')).AgentPicker;
const loadChartSettings = async () => (await import('../charts/ChartSettings.tsx')).AllChartSettings;

const runChoices: readonly RunChoice[] = ['stage', 'network', 'sequence', 'environment', 'rows', 'charts'];

/** One item for each way of drawing the run, if there is more than one. */
function ChoiceItems({ offered, current }: Pick<Views, 'offered'> & { current: string }): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const hasEnvironment = useHasEnvironment();
  const { hasNetwork = true } = profileOf(finderOf(catalog), document.scenario, 'environment');
  const existsInComparison = {
    stage: hasStage(catalog, document.scenario),
    network: hasNetwork,
    sequence: hasNetwork,
    environment: hasEnvironment,
    rows: true,
    charts: false,
  };
  const isComparable = (choice: RunChoice): boolean =>
    canCompare(document, offered) && existsInComparison[choice];
  const choices = runChoices.filter(
    (choice) => choice === current || offered.some((name) => name === choice) || isComparable(choice),
  );
  if (choices.length <= 1) return null;
  return choices.map((choice) => (
    <MenuItem
      key={choice}
      label={runChoiceLabels[choice]}
      help="Show this view"
      keywords="view"
      checked={choice === current}
      onSelect={() => controller.setView(viewForChoice(choice, catalog, document, offered))}
    />
  ));
}

/** The choice between an example's running system and the picture that sums it up. */
function PictureItems({ offered }: Pick<Views, 'offered'>): ReactNode {
  const controller = useController();
  const pictures = listExamplePictures(usePlayground('catalog'), usePlayground('document'), offered);
  if (pictures.length < 2) return null;
  return pictures.map(({ label, isShown, view }) => (
    <MenuItem
      key={label}
      label={label}
      help="Show this picture"
      checked={isShown}
      onSelect={() => controller.setView(view)}
    />
  ));
}

/** Switches a panel on or off. Renders nothing if there is no such panel. */
function SwitchItem({ panel, ...text }: { panel: Switch | null; label: string; help: string }): ReactNode {
  return panel && <MenuItem {...text} checked={panel.isOn} onSelect={() => panel.set(!panel.isOn)} />;
}

/** Opening the chart closes whatever would keep it off the screen. */
function EachAgentItem({ panels, isNarrow }: Pick<ViewMenuProps, 'panels' | 'isNarrow'>): ReactNode {
  const controller = useController();
  const { eachAgent = false } = usePlayground('document').view;
  // A narrow frame has only one place for the map and the charts.
  const isBehindMap = useShowsMap() && isNarrow;
  function open(): void {
    panels.enlarged.set(false);
    if (isNarrow) panels.rules?.set(false);
    controller.store.setState({ showsWhy: false });
    controller.setView({ eachAgent: true, compare: undefined, ...(isBehindMap && { when: false }) });
  }
  return (
    <MenuItem
      label="Each agent"
      help="One bar for each agent, sorted"
      keywords="line-up, load, busiest, overloaded, hub, straggler, distribution"
      checked={eachAgent}
      onSelect={eachAgent ? () => controller.setView({ eachAgent: undefined }) : open}
    />
  );
}

function InspectGroup(): ReactNode {
  return (
    <MenuGroup label="Inspect an agent" keywords="select, inspector">
      <Lazy load={loadAgentPicker} props={{}} />
    </MenuGroup>
  );
}

function ChartSettingsGroup(): ReactNode {
  return (
    <MenuGroup label="Chart settings" keywords="add chart, window, smoothing, seeds, log scale, x-axis">
      <Lazy load={loadChartSettings} props={{}} />
    </MenuGroup>
  );
}

interface ViewMenuProps {
  views: Views;
  panels: Panels;
  isEditor: boolean;
  isNarrow: boolean;
  /** The elements into which the view on screen renders its own settings and exports. */
  slotRefs: SlotRefs<keyof ViewMenuSlots>;
}

/** The items for pinning runs and managing them, which the View menu holds on a narrow screen. */
function ComparisonSection({ main }: Pick<Views, 'main'>): ReactNode {
  const document = usePlayground('document');
  return (
    <div className="menu-section">
      <CompareItems main={main} />
      {document.pinned.length > 0 && (
        <MenuGroup label="Compared runs" keywords="pinned, rename, remove, follow">
          <Lazy load={loadPinnedRuns} props={{}} />
        </MenuGroup>
      )}
    </div>
  );
}

/** The panels, the inspector, the network editor, the chart settings and the exports. */
function ToolsSection({ views, panels, isNarrow, slotRefs }: Omit<ViewMenuProps, 'isEditor'>): ReactNode {
  const { offered, main } = views;
  const { exports } = slotRefs;
  const controller = useController();
  const canEdit = useAllows('document');
  useSlideCommands();
  const tab = tabOf(main);
  const isRun = tab === 'run';
  const { hidesCharts } = useSource();
  return (
    <div className="menu-section">
      {isRun && offered.includes('charts') && !hidesCharts && <EachAgentItem {...{ panels, isNarrow }} />}
      {isRun && <SwitchItem panel={panels.rules} label="Show rules" help="The algorithm, rule by rule" />}
      {main === 'network' && !isNarrow && (
        <SwitchItem
          panel={panels.state}
          label="Show stored state"
          help="What the agents store, such as their logs"
        />
      )}
      {tab !== 'scaling' && <InspectGroup />}
      {isRun && canEdit && (
        <MenuItem
          label="Edit network"
          help="Add, remove, rename, link and partition agents"
          keywords="draw, graph"
          onSelect={() => startEditing(controller)}
        />
      )}
      {isRun && offered.includes('charts') && <ChartSettingsGroup />}
      {tab !== 'scaling' && !isNarrow && (
        <SwitchItem panel={panels.enlarged} label="Enlarge" help="Hide the charts and panels (F)" />
      )}
      <ExportGroup slotRef={exports}>
        <SlideItems />
      </ExportGroup>
    </div>
  );
}

/** What the tab shows and how. Pictures and tabs add their own rows through `ViewMenuItems`. */
export function ViewMenu({ views, panels, isEditor, isNarrow, slotRefs }: ViewMenuProps): ReactNode {
  const { offered, main } = views;
  const { settings } = slotRefs;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const isRun = tabOf(main) === 'run';
  const current = main === 'compare' ? comparedPicture(catalog, document) : main;
  const rows = (
    <>
      <div className="menu-section">{isRun && <PictureItems offered={offered} />}</div>
      <div className="menu-section">{isRun && <ChoiceItems offered={offered} current={current} />}</div>
      <div className="menu-section" ref={settings} />
      {main !== 'code' && isEditor && isNarrow && <ComparisonSection main={main} />}
      <ToolsSection views={views} panels={panels} isNarrow={isNarrow} slotRefs={slotRefs} />
    </>
  );
  const label = (
    <>
      View <ChevronDown />
    </>
  );
  return <Menu label={label} className="text-button playground-view-menu" rows={rows} />;
}
