/** The Playground's comparison of the current run with pinned runs, which are copies that the user has kept. */
import { type ReactNode, use, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { comparedPicture, headingOf } from '../../../document/presentation.ts';
import type { PictureShape } from '../../views/drawing/draw/pictureShape.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { CurveFirstContext, useController, useOptionalSession, usePlayground } from '../context.ts';
import { loadStage } from '../picture/RunView.tsx';
import type { Picture } from '../store/views.ts';
import { usePlotSize } from '../../views/drawing/usePlotSize.ts';
import { MAX_TABBED_WIDTH } from './draw/arrangement.ts';
import { RunPane } from './RunPane.tsx';
import { SideBySide } from './SideBySide.tsx';
import { findSubject } from './store/subject.ts';
import { isTiled } from '../../views/network/draw/glyphs.ts';
import { usePanes } from './usePanes.tsx';
import { useRunTabs } from './useRunTabs.tsx';
import { useLiveRuns } from '../useLiveRuns.ts';
import '../picture/stage/stage.css';

const loadRows = async () => (await import('./CompareRows.tsx')).CompareRows;
const loadPanelPicker = async () => (await import('./PanelPicker.tsx')).PanelPicker;

/** The least height of a run on a narrow stage. Where the curve leads the page, the run's figures need no room. */
const MIN_STAGE_ROW = { withFigures: 115, underCurve: 85 };
/** The shape of a compared network, which widens to fill its pane, and of a scene until it has reported its own. */
const WIDE: PictureShape = { aspect: 1.5, minHeight: 0 };
const RING: PictureShape = { aspect: 1, minHeight: 0 };

interface CompareViewProps {
  toolbarTarget: HTMLElement | null;
  editable: boolean;
  /** The right column has a single chart, which can take a spare cell among the pictures. */
  hasLoneChart?: boolean;
}

/** The Stage view, which draws all runs in one picture. */
export function StageFrame(props: CompareViewProps & { panes?: readonly number[] }): ReactNode {
  const session = useOptionalSession();
  const { panes = [0] } = props;
  const [box, { width, height }] = usePlotSize(true);
  const isNarrow = width > 0 && width < MAX_TABBED_WIDTH;
  const minRow = MIN_STAGE_ROW[use(CurveFirstContext) ? 'underCurve' : 'withFigures'];
  const isCramped = panes.length > 1 && isNarrow && height < minRow * panes.length;
  const { shown, tabs } = useRunTabs(panes, isCramped);
  return (
    <div ref={box} className="playground-staged">
      {tabs}
      {session && <Lazy load={loadStage} props={{ ...props, shown }} />}
    </div>
  );
}

/** The current run and the pinned runs side by side, with one clock, legend and colour scale. */
function ComparedPictures(props: CompareViewProps & { picture: Picture | 'stage' }): ReactNode {
  const { toolbarTarget, editable, hasLoneChart, picture } = props;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const session = useOptionalSession();
  const { panes, chooser } = usePanes(editable);
  const live = useLiveRuns(panes);
  const peers = useMemo(() => panes.flatMap((run) => live[run]?.session?.data ?? []), [panes, live]);
  const [sceneShape, setSceneShape] = useState(WIDE);
  // A ring's layout follows from its topology.
  const layout = document.view.layout ?? document.scenario.topology.id;
  const networkShape = picture === 'network' && layout === 'ring' ? RING : WIDE;
  const hasTiles = useStore(useController().clock.status, () => session !== null && isTiled(session.data));
  const subject = picture === 'stage' ? undefined : findSubject(document, picture, hasTiles);
  return (
    <div className="playground-comparison">
      {session && picture === 'environment' && <Lazy load={loadPanelPicker} props={{}} />}
      {picture === 'stage' ? (
        <StageFrame {...{ toolbarTarget, editable, panes }} />
      ) : (
        <SideBySide
          runs={panes}
          picture={picture}
          shape={picture === 'environment' ? sceneShape : networkShape}
          subject={subject}
          hasChartCell={hasLoneChart && panes.length === 3 && !subject}
          caption={`${headingOf(catalog, document).title}. Simulated.`}
        >
          {session &&
            panes.map((index) => (
              <RunPane
                key={index}
                {...{ index, picture, subject, peers, editable }}
                {...(index === 0 ? { session } : live[index])}
                onShape={index === panes[0] ? setSceneShape : undefined}
              />
            ))}
        </SideBySide>
      )}
      {chooser}
    </div>
  );
}

/** The compared runs as pictures, or as the rows of a table. */
export function CompareView(props: CompareViewProps): ReactNode {
  const session = useOptionalSession();
  const picture = comparedPicture(usePlayground('catalog'), usePlayground('document'));
  if (picture !== 'rows') return <ComparedPictures {...props} picture={picture} />;
  return (
    <div className="playground-compare">
      {session && <Lazy load={loadRows} props={{ toolbarTarget: props.toolbarTarget }} />}
    </div>
  );
}
