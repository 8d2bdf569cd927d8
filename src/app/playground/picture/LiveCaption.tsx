import { type ReactNode, useState } from 'react';
import { buildsDesign } from '../../../content/schema/rows.ts';
import { usePlayground } from '../context.ts';
import { useScores } from '../headline/useScores.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';
import { describeLive, type LiveFigure } from './liveFigure.ts';
import { useHeaders, useMetrics } from './PaneFigures.tsx';

/**
 * The live figure at the foot of a run's picture, if its header has means. Its line is there while those are still
 * being measured, so that their arrival does not resize the picture. `run` is 0 for the current run.
 */
export function LiveCaption({ run }: { run: number }): ReactNode {
  const snapshot = useSnapshot();
  const metrics = useMetrics();
  const shown = useScores();
  const { display } = usePlayground('document');
  const hasMeans = useHeaders()(run)?.isResult;
  const [last, setLast] = useState<LiveFigure>();
  // The picture of a team has its own live figure.
  if (!shown || buildsDesign(display)) return null;
  const now = snapshot && hasMeans ? describeLive(snapshot, run, metrics, shown.scores) : undefined;
  // A run that is catching up has no value for a moment.
  const live = hasMeans && snapshot?.runs.at(run)?.isRecomputing ? last : now;
  if (live?.text !== last?.text) setLast(live);
  return (
    <p className="playground-live" title={live?.method}>
      {live?.text && `This run: ${live.text}`}
    </p>
  );
}
