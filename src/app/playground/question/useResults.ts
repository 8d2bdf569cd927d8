import { useMemo } from 'react';
import { withSample } from '../../../analysis/studies/sweep/sweep.ts';
import { findCaveat } from '../../../content/questions/answers.ts';
import { hasChanges } from '../../../content/questions/setting.ts';
import { interactiveStudy } from '../../../content/questions/study.ts';
import { type SweepTable, compareDesigns } from '../../../findings/sweep/comparison.ts';
import { type KeptResult, type QuestionHeadline, wordQuestion } from '../../../findings/sweep/headline.ts';
import type { TrialSetup } from '../../../findings/why/trials.ts';
import { useAsync } from '../../common/useAsync.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { usePlayground } from '../context.ts';
import { runDesignIds } from './store/document.ts';
import { type Experiment, shownQuestion } from './store/experiment.ts';
import { listKeptRuns, readKeptRuns } from './store/keptRuns.ts';
import { loadAnswers } from './store/shippedAnswers.ts';
import { setUpQuestionTrials } from './store/trials.ts';

export interface Results {
  measuring: Measuring;
  /** A first seed stands in for a point until more have run. */
  comparison: SweepTable;
  kept: readonly KeptResult[];
  /** Provisional until every point is measured, and absent until the present one is. */
  headline?: QuestionHeadline;
  /** Absent until the study is finished. */
  trials?: TrialSetup;
}

/**
 * The question's study at its present setting. Only the part that shows the headline runs it, and the others watch.
 * With `soleDesign`, the headline is about that design alone.
 */
export function useResults(
  experiment: Experiment,
  role: 'runs' | 'watches',
  soleDesign = experiment.soleDesign,
): Results {
  const { question, setting, isGuessing } = experiment;
  const document = usePlayground('document');
  const { isCurrent: hasShipped } = useAsync(question.id, () => loadAnswers(question));
  const catalog = usePlayground('catalog');
  const keptRuns = useMemo(
    () => listKeptRuns(catalog, experiment, document),
    [catalog, experiment, document],
  );
  const measuring = useMeasurements(
    [interactiveStudy(question, setting, catalog), ...keptRuns.flatMap(({ study }) => study ?? [])],
    role === 'runs' && hasShipped && !isGuessing,
  );
  const { results: stored, isStopped } = measuring;
  const [{ progress, error }] = stored;
  const { latest, comparison, kept } = useMemo(() => {
    const [{ samples, provisional = [] }, ...ofKept] = stored;
    const known = samples.reduce(withSample, provisional);
    const shown = compareDesigns(shownQuestion(experiment), known);
    return { latest: known, comparison: shown, kept: readKeptRuns(keptRuns, shown, ofKept) };
  }, [experiment, keptRuns, stored]);

  const first = comparison.columns.find(({ at }) => at === setting.at)?.results.at(0);
  const seeds = measuring.progress === 1 && !isGuessing ? first?.sample.outcomes.length : undefined;
  const trials = useMemo(
    () => (seeds ? setUpQuestionTrials(catalog, experiment, document, seeds) : undefined),
    [catalog, experiment, document, seeds],
  );

  const headline = useMemo(() => {
    if (error || (isStopped && progress < 1)) return undefined;
    const worded = shownQuestion({ ...experiment, soleDesign });
    return wordQuestion(worded, compareDesigns(worded, latest), experiment.setting.at, {
      runs: runDesignIds(experiment, document),
      kept: kept.at(-1),
      isChanged: hasChanges(experiment.setting),
      caveat: findCaveat(worded, experiment.setting),
      isProvisional: progress < 1,
    });
  }, [experiment, soleDesign, document, latest, kept, error, progress, isStopped]);
  return { measuring, comparison, kept, headline, trials };
}
