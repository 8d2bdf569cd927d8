/** Places the runs that the reader has kept on a question's curve. */
import type { Study } from '../../../../analysis/studies/study.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { designsAt } from '../../../../content/questions/setting.ts';
import { interactiveStudy, questionStudy } from '../../../../content/questions/study.ts';
import { type Catalog, findParameter, withLiveValues } from '../../../../document/parameters.ts';
import type { StoredResult } from '../../../../findings/points/measurement.ts';
import { type SweepTable, findResult } from '../../../../findings/sweep/comparison.ts';
import type { KeptResult } from '../../../../findings/sweep/headline.ts';
import { designScenario, type Experiment, isSameSystem, readSetting, shownQuestion } from './experiment.ts';

interface KeptRun extends Omit<KeptResult, 'outcomes'> {
  /** The id of the design that it is a copy of. */
  design: string;
  /** Measures its one point. Absent if that lies on its design's present line. */
  study?: Study;
}

/** Without those that are the same as a design on screen, or that no setting of the question gives. */
export function listKeptRuns(
  catalog: Catalog,
  experiment: Experiment,
  { pinned }: PlaygroundDocument,
): KeptRun[] {
  const { question, setting } = experiment;
  return pinned.flatMap((run, index): KeptRun[] => {
    if (run.linked) return [];
    const scenario = withLiveValues(run.scenario, run.commands);
    const at = Number(findParameter(catalog, scenario, question.axis.path)?.value);
    if (!question.axis.values.includes(at)) return [];
    const [design] = designsAt(shownQuestion(experiment), at);
    const kept = { design: design.id, at, colourIndex: index + 1 };
    const present = designScenario(catalog, question, { ...setting, at }, design);
    if (isSameSystem(catalog, scenario, present)) return at === setting.at ? [] : [kept];
    const own = readSetting(catalog, question, { ...setting, at, changes: {} }, [{ design, scenario }]);
    if (!own) return [];
    const alone = { ...question, designs: [design], baselines: [], details: [] };
    const vary = question.axis.path in design.patch ? {} : { [question.axis.path]: [at] };
    // Other seeds than those of the curve would open a gap of their own.
    const { seeds } = interactiveStudy(question, setting);
    const study = { ...questionStudy(alone, own, catalog), vary, seeds };
    return [{ ...kept, study }];
  });
}

/** Those that have a mean. `results` are those of their studies, in order. */
export function readKeptRuns(
  runs: readonly KeptRun[],
  comparison: SweepTable,
  results: readonly StoredResult[],
): KeptResult[] {
  const measured = runs.filter(({ study }) => study);
  return runs.flatMap((run) => {
    const sample = run.study
      ? results[measured.indexOf(run)].samples.at(0)
      : findResult(comparison, run.design, run.at)?.sample;
    const outcomes = sample?.outcomes.map((value) => value ?? NaN) ?? [NaN];
    return outcomes.some(Number.isNaN) ? [] : { ...run, outcomes };
  });
}
