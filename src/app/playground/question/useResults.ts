import { useMemo } from 'react';
import { withSample } from '../../../analysis/studies/sweep/sweep.ts';
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { findCaveat } from '../../../content/questions/answers.ts';
import { withoutChange } from '../../../content/questions/setting.ts';
import { interactiveStudy } from '../../../content/questions/study.ts';
import { listAddedFaults, nameFaults } from '../../../findings/document/addedFaults.ts';
import { type Catalog, modulesOf } from '../../../findings/document/parameters.ts';
import { type Comparison, compareDesigns } from '../../../findings/sweep/comparison.ts';
import {
  type AddedFaults,
  type KeptResult,
  type QuestionHeadline,
  wordQuestion,
} from '../../../findings/sweep/headline.ts';
import { useAsync } from '../../common/useAsync.ts';
import { resultStore } from '../../results/workers.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { usePlayground } from '../context.ts';
import { runDesignIds } from './store/document.ts';
import { type Experiment, shownQuestion } from './store/experiment.ts';
import { listKeptRuns, readKeptRuns } from './store/keptRuns.ts';
import { loadAnswers } from './store/shippedAnswers.ts';

export interface Results {
  measuring: Measuring;
  /** A first seed stands in for a point until more have run. */
  comparison: Comparison;
  kept: readonly KeptResult[];
  /** Provisional until every point is measured, and absent until the present one is. */
  headline?: QuestionHeadline;
}

/** The study without the faults is not run for this. It is known if it is shipped, or was measured before they were added. */
function readAddedFaults(
  catalog: Catalog,
  { question, setting }: Experiment,
  document: PlaygroundDocument,
): AddedFaults | undefined {
  const given = (question.scenario.faults ?? []).map((_, i) => `faults.${i}`);
  const added = listAddedFaults(catalog, document, document).filter(({ path }) => !given.includes(path));
  const name = nameFaults(added);
  if (!name) return undefined;
  const changes = added.reduceRight(
    (rest, { path }) => withoutChange(rest, `${path}.id`),
    setting.changes ?? {},
  );
  const { samples } = resultStore.read(interactiveStudy(question, { ...setting, changes }, catalog));
  const spareSingleAgent = modulesOf(catalog, document.scenario)
    .filter((module) => added.some(({ path }) => path === module.path))
    .every(({ description }) =>
      description.profile?.needs?.some((need) => need === 'messages' || need === 'communication'),
    );
  return { name, spareSingleAgent, without: compareDesigns(question, samples) };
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
  const results = useMemo(() => {
    const [{ samples, provisional = [], progress, error }, ...ofKept] = stored;
    const latest = samples.reduce(withSample, provisional);
    const comparison = compareDesigns(shownQuestion(experiment), latest);
    const kept = readKeptRuns(keptRuns, comparison, ofKept);
    if (error || (isStopped && progress < 1)) return { comparison, kept };
    const worded = shownQuestion({ ...experiment, soleDesign });
    const headline = wordQuestion(worded, compareDesigns(worded, latest), experiment.setting.at, {
      runs: runDesignIds(experiment, document),
      faults: readAddedFaults(catalog, experiment, document),
      kept: kept.at(-1),
      caveat: findCaveat(worded, experiment.setting),
      isProvisional: progress < 1,
    });
    return { comparison, kept, headline };
  }, [catalog, experiment, soleDesign, document, keptRuns, stored, isStopped]);
  return { ...results, measuring };
}
