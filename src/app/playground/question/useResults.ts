import { useMemo } from 'react';
import { type Comparison, compareDesigns } from '../../../analysis/studies/sweep/comparison.ts';
import type { Headline } from '../../../analysis/studies/sweep/headlineParts.ts';
import { questionHeadline } from '../../../content/questions/answers.ts';
import { interactiveStudy } from '../../../content/questions/study.ts';
import { useAsync } from '../../common/useAsync.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { usePlayground } from '../context.ts';
import { type Experiment, shownQuestion } from './store/experiment.ts';
import { askAt } from './store/guesses.ts';
import { loadAnswers } from './store/shippedAnswers.ts';

export interface Results {
  measuring: Measuring;
  comparison: Comparison;
  /** Null until every point is measured. */
  headline: Headline | null;
}

/** The question's study at its present setting. Only the part that shows the headline runs it, and the others watch. */
export function useResults(experiment: Experiment, role: 'runs' | 'watches'): Results {
  const { question, setting, isGuessing } = experiment;
  const { isCurrent: hasShipped } = useAsync(question.id, () => loadAnswers(question));
  const study = interactiveStudy(question, setting, usePlayground('catalog'));
  const measuring = useMeasurements([study], role === 'runs' && hasShipped && !isGuessing);
  const [{ samples, progress, error }] = measuring.results;
  const results = useMemo(() => {
    const shown = shownQuestion(experiment);
    const { at, design } = experiment.setting;
    const comparison = compareDesigns(shown, samples);
    const isFinal = progress === 1 && !error;
    return { comparison, headline: isFinal ? questionHeadline(askAt(shown, at), comparison, design) : null };
  }, [experiment, samples, progress, error]);
  return { ...results, measuring };
}
