import { type ReactNode, useSyncExternalStore } from 'react';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { Lazy } from '../../common/Lazy.tsx';
import { useFailure } from '../../views/drawing/useFailure.ts';
import { useSource } from '../source.ts';
import { Fold } from '../charts/Fold.tsx';
import { useOptionalSession, usePlayground } from '../context.ts';
import { FrameCharts } from '../charts/FrameCharts.tsx';
import { useShowsRanking, WhyPlace } from '../charts/WhyPlace.tsx';
import { RunView } from '../picture/RunView.tsx';
import { comparedPicture } from '../../../document/presentation.ts';
import { hasChartsBeside, tabOf, type Views } from '../store/views.ts';
import type { Panels } from '../usePanels.ts';
import { useHost } from '../host.ts';

const loadCodeSide = async () => (await import('../code/CodeSide.tsx')).CodeSide;
const loadRules = async () => (await import('../picture/RulesPanel.tsx')).RulesPanel;

/** A window of this height holds the card and two charts, unless Present enlarges them. */
const MIN_TALL_HEIGHT = 860;

function watchWindow(onResize: () => void): () => void {
  addEventListener('resize', onResize);
  return () => removeEventListener('resize', onResize);
}

interface LayoutProps {
  views: Views;
  panels: Panels;
  isNarrow: boolean;
}

function useHasStateTile({ views, panels, isNarrow }: LayoutProps): boolean {
  const allowsScenes = useHost().views.includes('environment');
  const hasRoom = !isNarrow && !panels.enlarged.isOn;
  return allowsScenes && hasRoom && views.main === 'network' && panels.state?.isOn === true;
}

/** What the agents store, as a small view that accompanies the network. */
export function StateTile(props: LayoutProps): ReactNode {
  const data = useOptionalSession()?.data;
  const hasOnlyBars = data?.scenesAt(data.end).every(({ main, kind }) => !main || kind === 'bars');
  return (
    useHasStateTile(props) && (
      <div className="playground-tile playground-state" data-low={hasOnlyBars}>
        <RunView picture="environment" compact />
      </div>
    )
  );
}

interface SidePanelsProps extends LayoutProps {
  maxCharts?: number;
  /** A narrow frame has a place for charts under its picture. */
  hasChartBelow?: boolean;
  /** The card about the selection, which comes first. It leaves room for one chart, or in a tall window for two. */
  card?: ReactNode;
}

/** The right column: the charts, and the panels that are open. */
export function SidePanels(props: SidePanelsProps): ReactNode {
  const { views, panels, isNarrow, maxCharts, hasChartBelow, card } = props;
  const { offered, main } = views;
  const data = useOptionalSession()?.data;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { hidesCharts } = useSource();
  const isExplainingFailure = useFailure(data) !== undefined;
  const hasRoom = !isNarrow && !panels.enlarged.isOn;
  const showsState = useHasStateTile(props);
  const showsRanking = useShowsRanking();
  const isTall =
    useSyncExternalStore(watchWindow, () => innerHeight >= MIN_TALL_HEIGHT) && maxCharts === undefined;
  // The rules come with the run, and would push aside a curve that was there before.
  const awaitsRules = usePlayground('opened').display?.panels?.includes('rules') && !data;
  if (main === 'code')
    return (
      hasRoom && (
        <section className="playground-side" aria-label="Details">
          {card}
          <ErrorBoundary name="Code">
            <Lazy load={loadCodeSide} props={{}} />
          </ErrorBoundary>
        </section>
      )
    );
  const showsFailureNetwork =
    hasRoom && main === 'environment' && isExplainingFailure && offered.includes('network') && data?.n !== 1;
  const showsRules = tabOf(main) === 'run' && !panels.enlarged.isOn && panels.rules?.isOn;
  const picture = main === 'compare' ? comparedPicture(catalog, document) : main;
  const showsCharts =
    hasRoom && !hidesCharts && hasChartsBeside(picture, document.view) && offered.includes('charts');
  const showsProgress = showsState || (hasRoom && main === 'network' && panels.isStateInNetwork);
  // The stored state and the rules leave room for one chart. The state shows progress, so that is the scaling curve.
  const isFull = showsProgress && showsRules;
  // Among charts, the list stands under the curve.
  const showsLoneList = showsRanking && !showsCharts && !hasChartBelow && !panels.enlarged.isOn;
  if (!showsState && !showsFailureNetwork && !showsRules && !showsCharts && !showsLoneList && !card)
    return null;
  return (
    <section
      className="playground-side"
      aria-label="Details"
      data-learns={Boolean(document.scenario.learner)}
    >
      <div className="playground-tiles">
        {card}
        {showsState && !panels.isStateBelow && <StateTile {...props} />}
        {showsFailureNetwork && (
          <div className="playground-tile">
            <RunView picture="network" title="Network" compact />
          </div>
        )}
        {showsCharts && panels.offersRules && panels.rules && (
          <Fold label="Rules" isOpen={panels.rules.isOn} onChange={panels.rules.set} />
        )}
        {showsRules && (
          <Lazy
            load={loadRules}
            props={{
              isComparing: main === 'compare',
              offersCode: offered.includes('code'),
              isBrief: showsProgress,
            }}
          />
        )}
        {showsLoneList && <WhyPlace />}
        {showsCharts && !awaitsRules && (
          <FrameCharts
            offered={offered}
            limit={isFull ? 1 : maxCharts}
            isUnderCard={Boolean(card) && !isTall}
          />
        )}
      </div>
    </section>
  );
}
