/** The trials of a question, which are measured as the points of its study are. */
import type { Study } from '../../../../analysis/studies/study.ts';
import { axisPhrase } from '../../../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import type { Design, Setting } from '../../../../content/questions/question.ts';
import { defaultSetting, designsAt } from '../../../../content/questions/setting.ts';
import { questionStudy } from '../../../../content/questions/study.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { listChanges } from '../../../../document/changes.ts';
import { type Catalog, findParameter, withLiveValues, withValue } from '../../../../document/parameters.ts';
import { scenarioDifferences } from '../../../../document/differences.ts';
import { findKeptStart, startOf } from '../../../../document/start.ts';
import { POINT_DESIGN, resultKey } from '../../../../findings/points/measurement.ts';
import { rulesFor } from '../../../../findings/sweep/comparison.ts';
import { followTrial } from '../../../../findings/why/rivals.ts';
import type {
  Trial,
  TrialDesign,
  TrialOptions,
  TrialRunner,
  TrialSetup,
} from '../../../../findings/why/trials.ts';
import { runDesignIds } from './document.ts';
import { designScenario, type Experiment, shownQuestion } from './experiment.ts';

/** The setting with which a question opens. A single agent and a team are different designs, so neither starts the other. */
function openingSetting({ question, setting }: Experiment): Setting {
  const opening = defaultSetting(question);
  return [opening.at, setting.at].some((at) => at === question.axis.baselineAt)
    ? { ...opening, at: setting.at }
    : opening;
}

/** A run on screen may have another seed and fewer tasks than the study gives it. */
function asInStudy(
  catalog: Catalog,
  { question, setting }: Experiment,
  design: Design,
  scenario: Scenario,
): Scenario {
  const unpatched = { ...question, run: { ...question.run, patch: undefined } };
  const studied = designScenario(catalog, unpatched, setting, design);
  return Object.keys(question.run.patch ?? {}).reduce(
    (changed, path) => {
      const value = findParameter(catalog, studied, path)?.value;
      return value === undefined ? changed : withValue(changed, path, value);
    },
    { ...scenario, seed: studied.seed },
  );
}

/** `seeds` are as many as the first design's present point has, which may have stopped early. */
export function setUpQuestionTrials(
  catalog: Catalog,
  experiment: Experiment,
  document: PlaygroundDocument,
  seeds: number,
): TrialSetup {
  const { question, setting } = experiment;
  const { axis, metric, parameters, seconds } = question;
  const [design, ...others] = designsAt(shownQuestion(experiment), setting.at);
  const atOpening = (one: Design): Scenario =>
    designScenario(catalog, question, openingSetting(experiment), one);
  const present = withLiveValues(document.scenario, document.commands);
  const hasOwnStart = findKeptStart(document) !== undefined || document.start?.isGiven;
  const start = hasOwnStart ? startOf(document) : atOpening(design);
  const labels = Object.fromEntries([axis, ...parameters].map(({ path, label }) => [path, label]));
  const controls = { view: document.view, display: { labels, sliderStops: { [axis.path]: axis.values } } };
  const [, ...details] = questionStudy(question, setting, catalog).measure;

  async function runDesign(
    one: Design,
    runner: TrialRunner,
    scenario: Scenario,
    options: TrialOptions = {},
  ): Promise<Trial | undefined> {
    const study: Study = {
      scenario: asInStudy(catalog, experiment, one, scenario),
      vary: {},
      designs: { [POINT_DESIGN]: {} },
      seeds: options.seeds ?? seeds,
      measure: [...new Set([one.metric ?? metric.id, ...details, ...(options.metrics ?? [])])],
      seconds,
    };
    const { samples, progress } = await runner.measure(study);
    return progress === 1 ? samples.at(0) : undefined;
  }

  const rivals = runDesignIds(experiment, document).flatMap((id, run): TrialDesign[] => {
    const rival = others.find((other) => other.id === id);
    if (!rival || run === 0 || !document.pinned[run - 1].linked) return [];
    const follow = (scenario: Scenario): Scenario => followTrial(catalog, document, run, scenario);
    // A preset may mean other settings in each design, and then one cannot follow the other.
    const strays = !hasOwnStart && scenarioDifferences(catalog, follow(start), atOpening(rival)).length > 0;
    if (strays) return [];
    return [
      {
        label: rival.label,
        colourIndex: run,
        run: (runner, scenario, options) => runDesign(rival, runner, follow(scenario), options),
      },
    ];
  });
  return {
    key: resultKey([question.id, present, start, seeds, others.length, rivals.map(({ label }) => label)]),
    catalog,
    controls,
    present,
    start,
    changes: listChanges(catalog, controls, [present, start]),
    axisPath: axis.path,
    place: axisPhrase(axis, setting.at),
    // The question holds any other size fixed, and the single agent of its baseline is a design of its own.
    isSizeless: axis.path !== 'agents' || setting.at === axis.baselineAt,
    rivals,
    label: others.length > 0 ? design.label : undefined,
    colourIndex: 0,
    details: question.details,
    measure: metric,
    rules: rulesFor(metric),
    seeds,
    run: (...args) => runDesign(design, ...args),
  };
}
