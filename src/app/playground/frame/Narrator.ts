import { use, useEffect } from 'react';
import { useStore } from 'zustand';
import { SceneSummaryContext } from '../../views/drawing/sceneSummary.ts';
import { useController, useRunLabels } from '../context.ts';
import { scoreStoreOf } from '../headline/store/shownScores.ts';
import { type SceneSummary, showWords } from '../headline/store/shownWords.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';
import { useSource } from '../source.ts';
import { useCauseNotes } from '../picture/CauseNote.tsx';
import { useMetrics } from '../picture/PaneFigures.tsx';
import { describeSinceAction } from '../picture/paneFigure.ts';
import { describeLive, describeProgress } from '../picture/liveFigure.ts';
import { describeHeader } from '../picture/scoreFigure.ts';
import { listParts, wordParts } from '../picture/summary.ts';
import { announcePlayground } from './store/announcements.ts';
import { useShows } from '../host.ts';

/** Summarizes the scene after each paint of its headers, for the pictures, and announces what actions change. */
export function Narrator({ isSilent }: { isSilent: boolean }): null {
  const controller = useController();
  const description = use(SceneSummaryContext);
  const snapshot = useSnapshot();
  const metrics = useMetrics();
  const labels = useRunLabels();
  const causes = useCauseNotes();
  // A lone run's result is only a dot on its curve, but tells a listener more than the live figure.
  const scores = useStore(scoreStoreOf(controller));
  const { Scorer, hidesCharts } = useSource();
  const hasFigures = useShows('curves') && !hidesCharts && Scorer !== undefined;

  function summarize(): SceneSummary {
    if (!snapshot || metrics.length === 0 || !hasFigures) return { parts: [], isStale: false };
    const { pinned, view } = snapshot.document;
    const names =
      view.main === 'compare' && pinned.length > 0 ? labels.slice(0, 1 + pinned.length) : [undefined];
    const parts = names.flatMap((name, run) => {
      const result = scores?.isStale === false ? describeHeader(snapshot, run, metrics, scores) : undefined;
      const cause = causes.at(run)?.text;
      const live = describeHeader(snapshot, run, metrics);
      const since = live.hasBefore ? describeSinceAction(snapshot, run, metrics[0]) : undefined;
      const hidden = live.hasBefore ? since?.text : describeProgress(snapshot, run, metrics);
      const progress = result ? describeLive(snapshot, run, metrics, scores?.scores)?.text : hidden;
      const own = listParts({ name, result, cause, live, progress, isEarly: since?.isEarly }, run);
      // The live figure of a run that is catching up is a dash.
      return snapshot.runs.at(run)?.isRecomputing ? own.filter(({ kind }) => kind !== 'live') : own;
    });
    return { parts, isStale: scores?.isStale ?? snapshot.runs.some(({ isRecomputing }) => isRecomputing) };
  }
  useEffect(() => {
    const summary = summarize();
    description.setState(wordParts(summary.parts), true);
    return showWords(controller, 'summary', summary);
  });
  useEffect(() => (isSilent ? undefined : announcePlayground(controller)), [controller, isSilent]);
  return null;
}
