import { type ReactNode, useEffect, useMemo, useState } from 'react';
import type { ViewName } from '../../../../content/schema/document.ts';
import { comparedPicture, controlsOf, fewControls } from '../../../../document/presentation.ts';
import { switchPaths } from '../../../../document/switches.ts';
import { capitalize } from '../../../common/format.ts';
import { ChartList } from '../../charts/ChartList.tsx';
import { CompareView, StageFrame } from '../../sideBySide/CompareView.tsx';
import { NamedControls } from '../../controls/NamedControls.tsx';
import { useController, usePlayground } from '../../context.ts';
import { PresentedFrame } from '../Frame.tsx';
import { usePanels } from '../../usePanels.ts';
import { useViews } from '../useViews.ts';
import { PlaybackBar } from '../../playback/PlaybackBar.tsx';
import { RunStatus } from '../RunStatus.tsx';
import { RunView } from '../../picture/RunView.tsx';
import type { HostContent } from '../Workspace.tsx';
import { ErrorBoundary } from '../../../common/ErrorBoundary.tsx';
import { Lazy } from '../../../common/Lazy.tsx';
import { Select } from '../../../common/controls/Select.tsx';
import { FittedText } from './FittedText.tsx';
import { SlideLegend, SlideLegendScope } from './SlideLegend.tsx';
import { useSource } from '../../source.ts';
import { presetControls } from '../../../../content/schema/rows.ts';
import { HostContext, useHost, without } from '../../host.ts';

const loadCode = async () => (await import('../../code/CodeView.tsx')).CodeView;

/** Of a scenario's main controls, as many as fit under its title on a screen 720 px high. */
const MAX_DEFAULT_CONTROLS = 4;

function CodeSlide(): ReactNode {
  const [toolbar, setToolbar] = useState<HTMLElement | null>(null);
  return (
    <div className="present-code">
      <div className="playground-toolbar" ref={setToolbar} />
      <Lazy load={loadCode} props={{ toolbarTarget: toolbar, editable: false, side: 'hidden' }} />
    </div>
  );
}

/** The slide's picture. */
function MainView({ view, isLesson }: { view: ViewName; isLesson: boolean }): ReactNode {
  const { Scaling } = useSource();
  if (view === 'charts') return <ChartList limit={1} />;
  if (view === 'scaling') return <Scaling editable={false} startsExplained={isLesson} />;
  if (view === 'code') return <CodeSlide />;
  if (view === 'stage') return <StageFrame toolbarTarget={null} editable={false} />;
  if (view === 'compare') return <CompareView toolbarTarget={null} editable={false} />;
  return <RunView picture={view} />;
}

interface ViewSelectProps {
  views: readonly ViewName[];
  current: ViewName;
  onChange(view: ViewName): void;
}

function ViewSelect({ views, current, onChange }: ViewSelectProps): ReactNode {
  return (
    <Select
      aria-label="View"
      value={current}
      options={views.map((name) => ({ value: name, label: capitalize(name) }))}
      onChange={onChange}
    />
  );
}

/** A column of text and controls, and the normal view's picture, panels and charts. */
function Presented({ text, task, suggestion }: HostContent): ReactNode {
  const { parts, controls: offered, hasShortcuts } = useHost();
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const views = useViews({ canWriteCode: false, shortcuts: hasShortcuts });
  const { Editor, Switch, measured } = useSource();
  const panels = usePanels(parts.includes('rules'));
  // An inspector that was open while the slide was prepared would take the place of a chart.
  useEffect(() => controller.select(null), [controller]);

  const { main } = views;
  const show = (name: ViewName): void => controller.setView({ main: name });
  const paths =
    offered !== 'all'
      ? offered
      : [
          ...fewControls(
            document,
            [
              ...presetControls(document.display),
              ...(measured ? ['architecture'] : controlsOf(catalog, document)),
            ],
            MAX_DEFAULT_CONTROLS,
          ),
          ...switchPaths(document.display),
        ];
  const picture = main === 'compare' ? comparedPicture(catalog, document) : main;
  const controls = (
    <>
      <FittedText>
        {text}
        {task}
        {suggestion}
      </FittedText>
      {Switch && <Switch />}
      {Editor && offered === 'all' ? <Editor /> : <NamedControls paths={paths} />}
      {parts.includes('status') && <RunStatus hasCharts={false} />}
    </>
  );
  const view = (
    <ErrorBoundary name={capitalize(main)}>
      <MainView view={main} isLesson={parts.includes('lesson')} />
    </ErrorBoundary>
  );
  const playback = parts.includes('playback') && (
    <PlaybackBar showsSeed={paths.includes('seed')}>
      {views.offered.length > 1 && <ViewSelect views={views.offered} current={main} onChange={show} />}
    </PlaybackBar>
  );
  return (
    <SlideLegendScope enabled={picture !== 'stage'}>
      <PresentedFrame {...{ views, panels, controls, view, playback }} legend={<SlideLegend />} />
    </SlideLegendScope>
  );
}

/** Present shows any host as a slide, on which the document cannot be edited. */
export function PresentedWorkspace(content: HostContent): ReactNode {
  const host = useHost();
  const presented = useMemo(() => ({ ...host, edits: without(host.edits, 'document') }), [host]);
  return (
    <HostContext value={presented}>
      <Presented {...content} />
    </HostContext>
  );
}
