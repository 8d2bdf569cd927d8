import { type ReactNode, useState } from 'react';
import { buildsDesign } from '../../../content/schema/rows.ts';
import { useScores } from '../headline/useScores.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';
import { describeLive, type LiveFigure } from './liveFigure.ts';
import { useHeaders, useMetrics } from './PaneFigures.tsx';

/** The live figure at the foot of a run's picture, if its header has means. `run` is 0 for the current run. */
export function LiveCaption({ run }: { run: number }): ReactNode {
  const snapshot = useSnapshot();
  const metrics = useMetrics();
  const scores = useScores()?.scores;
  const hasMeans = useHeaders()(run)?.isResult;
  const [last, setLast] = useState<LiveFigure>();
  // The picture of a team has its own live figure.
  if (!snapshot || !hasMeans || buildsDesign(snapshot.document.display)) return null;
  // A run that is catching up has no value for a moment, and the picture must keep its size.
  const live = snapshot.runs.at(run)?.isRecomputing ? last : describeLive(snapshot, run, metrics, scores);
  if (live?.text !== last?.text) setLast(live);
  return (
    live && (
      <p className="playground-live" title={live.method}>
        {live.text && `This run: ${live.text}`}
      </p>
    )
  );
}
