import { useMemo } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { interactiveStudy } from '../../../content/questions/study.ts';
import { listAddedFaults, nameFaults } from '../../../findings/document/addedFaults.ts';
import { type Comparison, compareDesigns } from '../../../findings/sweep/comparison.ts';
import { readQuestionFinding } from '../../../findings/sweep/question.ts';
import { useAsync } from '../../common/useAsync.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { usePlayground } from '../context.ts';
import { runDesignIds } from './store/document.ts';
import { type Experiment, shownQuestion } from './store/experiment.ts';
import { loadAnswers } from './store/shippedAnswers.ts';

export interface Results {
  measuring: Measuring;
  comparison: Comparison;
  /** Absent until every point is measured. */
  headline?: Wording;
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
  const study = interactiveStudy(question, setting, catalog);
  const given = (question.scenario.faults ?? []).map((_, i) => `faults.${i}`);
  const faults = nameFaults(
    listAddedFaults(catalog, document, document).filter(({ path }) => !given.includes(path)),
  );
  const measuring = useMeasurements([study], role === 'runs' && hasShipped && !isGuessing);
  const [{ samples, progress, error }] = measuring.results;
  const results = useMemo(() => {
    const comparison = compareDesigns(shownQuestion(experiment), samples);
    if (progress < 1 || error) return { comparison };
    const worded = shownQuestion({ ...experiment, soleDesign });
    const runs = runDesignIds(experiment, document);
    return {
      comparison,
      headline: readQuestionFinding(
        worded,
        compareDesigns(worded, samples),
        experiment.setting.at,
        runs,
        faults,
      )?.headline,
    };
  }, [experiment, soleDesign, document, faults, samples, progress, error]);
  return { ...results, measuring };
}
