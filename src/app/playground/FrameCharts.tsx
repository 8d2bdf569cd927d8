import { type ReactNode, use } from 'react';
import { ErrorBoundary } from '../common/ErrorBoundary.tsx';
import { Lazy } from '../common/Lazy.tsx';
import { afterFirstPicture } from '../views/drawing/firstPicture.ts';
import { ChartGoalsContext } from './chartGoals.ts';
import { ChartList } from './ChartList.tsx';
import { ChartOverridesContext, usePlayground } from './context.ts';
import { fitFrame, planFrame } from './store/frame.ts';
import type { Views } from './useViews.ts';

async function loadCurves() {
  await afterFirstPicture();
  return (await import('./scaling/SmallCurves.tsx')).SmallCurves;
}

interface FrameChartsProps extends Pick<Views, 'offered'> {
  limit?: number;
  /** Where the limit leaves no room for both, keeps an example's scaling curve rather than its live chart. */
  prefersCurve?: boolean;
}

/** The charts that accompany a picture: the live ones, then the scaling curves. */
export function FrameCharts({
  offered,
  limit = Infinity,
  prefersCurve = false,
}: FrameChartsProps): ReactNode {
  const document = usePlayground('document');
  const { hidesCurves } = use(ChartOverridesContext);
  // A challenge's goal plot and goal lines are among the live charts.
  const hasGoals = use(ChartGoalsContext) !== null;
  const allowsCurve = offered.includes('scaling') && !hidesCurves && !hasGoals;
  const plan = planFrame(usePlayground('catalog'), document, allowsCurve);
  // How many live charts and how many scaling curves to show.
  const { live, curves } = fitFrame(plan, limit, prefersCurve);
  const placeholder = <div className="playground-tile" aria-busy="true" />;
  const fallback = <ChartList from={live} limit={curves} />;
  return (
    <>
      <ChartList limit={live} />
      {curves > 0 && (
        <ErrorBoundary key={document.example} name="Scaling">
          <Lazy
            load={loadCurves}
            props={{ limit: curves, placeholder, fallback }}
            placeholder={placeholder}
          />
        </ErrorBoundary>
      )}
    </>
  );
}
