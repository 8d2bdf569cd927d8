import { type ReactNode, useEffect } from 'react';
import { Lazy } from '../../common/Lazy.tsx';
import { afterPageSettles } from '../../views/drawing/firstPicture.ts';
import { useSource } from '../source.ts';
import { loadScaling } from '../sources/SourceProvider.tsx';
import { ChartList } from '../charts/ChartList.tsx';
import { useOptionalSession, usePlayground } from '../context.ts';
import { useHasLoneCurve } from '../charts/FrameCharts.tsx';
import { RunView } from '../picture/RunView.tsx';
import { isPicture, type Views } from '../store/views.ts';
import type { Panels } from '../usePanels.ts';
import { useOffersAllControls } from '../host.ts';
import './mainView.css';

const loadCompare = async () => (await import('../sideBySide/CompareView.tsx')).CompareView;
const loadStageFrame = async () => (await import('../sideBySide/CompareView.tsx')).StageFrame;
const loadCode = async () => (await import('../code/CodeView.tsx')).CodeView;

interface MainViewProps {
  views: Views;
  panels: Panels;
  isNarrow: boolean;
  toolbar: HTMLElement | null;
}

/** The centre of the workspace: the picture, comparison, charts, Scaling tab or Code tab that `views.main` names. */
export function MainView({ views, panels, isNarrow, toolbar: toolbarTarget }: MainViewProps): ReactNode {
  const editable = useOffersAllControls();
  const { offered, main } = views;
  const document = usePlayground('document');
  const { Scaling, hidesCharts } = useSource();
  const isEnlarged = panels.enlarged.isOn;
  const hasLoneCurve = useHasLoneCurve(offered);
  const hasRun = useOptionalSession() !== null;
  const offersScaling = hasRun && offered.includes('scaling');
  useEffect(() => {
    // Loaded ahead, the tab opens at once. It reports a failure to load when it is opened.
    if (offersScaling)
      afterPageSettles()
        .then(loadScaling)
        .catch(() => null);
  }, [offersScaling]);
  if (isPicture(main)) return hasRun && <RunView picture={main} toolbarTarget={toolbarTarget} />;
  if (main === 'scaling') return hasRun && <Scaling editable={editable} />;
  if (main === 'code') {
    const wideSide = isEnlarged ? 'hidden' : 'beside';
    const side = isNarrow ? 'below' : wideSide;
    return <Lazy load={loadCode} props={{ toolbarTarget, editable, side }} />;
  }
  if (main === 'charts')
    return (
      <div className="playground-charts">
        <ChartList />
      </div>
    );
  const hasLoneChart = hasLoneCurve && !hidesCharts && !isNarrow && !isEnlarged && !panels.rules?.isOn;
  const frame = { toolbarTarget, editable, hasLoneChart };
  // The choice of panes, their shape and their layout belong to one example.
  const key = document.example;
  return <Lazy key={`${key} ${main}`} load={main === 'stage' ? loadStageFrame : loadCompare} props={frame} />;
}
