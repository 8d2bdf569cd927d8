import { type ReactNode, use } from 'react';
import { statesActions } from '../../../document/settle.ts';
import { useAsync } from '../../common/useAsync.ts';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { CurveFirstContext, usePlayground } from '../context.ts';
import { tabOf } from '../store/views.ts';
import { type ScorerProps, useSource } from '../source.ts';
import { MEASURING, useReportScores } from '../headline/useScores.ts';
import { useShows } from '../host.ts';

function AwaitedScores(): null {
  useReportScores(MEASURING);
  return null;
}

/** The scorer of a plain scenario. If its code does not arrive, the figures stay live. */
export function LateScorer(props: ScorerProps): ReactNode {
  const { value: code, error } = useAsync('code', () =>
    afterFirstPicture().then(() => import('./ScenarioScorer.tsx')),
  );
  if (code) return <code.ScenarioScorer {...props} />;
  return error === undefined && <AwaitedScores />;
}

/** Has the source score the runs, unless the page withholds their result or an action has made them unlike it. */
export function Scoring(): ReactNode {
  const { Scorer, hidesCharts } = useSource();
  const document = usePlayground('document');
  const hasHeadline = useShows('headline');
  const hasCurves = useShows('curves');
  const hasAnswer = use(CurveFirstContext) || hasHeadline;
  const showsRuns = tabOf(document.view.main ?? 'network') === 'run';
  if (!Scorer || !showsRuns || !hasAnswer || !hasCurves || hidesCharts || statesActions(document))
    return null;
  return <Scorer key={document.example} hasHeadline={hasHeadline} />;
}
