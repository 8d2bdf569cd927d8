import { questions } from '../../../src/content/questions/index.ts';
import { defaultSetting, settingPatch } from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { isReadable, type ResponsivenessCheck } from './fuzzer.ts';
import { createLongTextPatch, longTexts } from './longTexts.ts';
import { Random } from './random.ts';
import { randomScenario } from './settings.ts';
import { validateInSlices, runStudyInSlices, runSessionInSlices } from './threads.ts';

function ignoreReadableError(error: unknown): void {
  if (!(error instanceof RangeError && isReadable(error.message))) throw error;
}

const slices: ResponsivenessCheck = {
  description: 'worker response time on random scenarios',
  async runCase(seed, timed, limit) {
    const scenario = randomScenario(new Random(seed));
    // A small scenario reaches all of its code paths within one slice.
    const count = limit ?? (Number(scenario.agents) > 100 ? 8 : 1);
    const study = { scenario, vary: {}, designs: { drawn: {} }, seeds: 1, measure: ['world.sent'] };
    await runSessionInSlices(timed, count, scenario).catch(ignoreReadableError);
    await runStudyInSlices(timed, count, study, 'drawn', Number(scenario.seed)).catch(ignoreReadableError);
  },
};

const designs = questions.flatMap((question) => question.designs.map(({ id }) => ({ question, design: id })));

const largest: ResponsivenessCheck = {
  description: 'worker response time for every design of every question, at its last x-axis value',
  cases: designs.length,
  async runCase(seed, timed, limit = Infinity) {
    const { question, design } = designs[seed];
    const { id, axis, scenario, run: view } = question;
    const setting = { ...defaultSetting(question), design, at: axis.values[axis.values.length - 1] };
    const labelled: typeof timed = (label, request) => timed(`${id}, ${design}: ${label}`, request);
    await runSessionInSlices(
      labelled,
      limit,
      scenario,
      { ...settingPatch(question, setting), ...view.patch },
      view.seconds,
    );
    await runStudyInSlices(labelled, limit, questionStudy(question, setting), design, scenario.seed);
  },
};

let nextTextSeed = 0;

const megabytes: ResponsivenessCheck = {
  description: 'worker response time on datasets, graphs and task lists of the maximum size',
  cases: Object.keys(longTexts).length,
  async runCase(seed, timed, limit = 20) {
    const [name, text] = Object.entries(longTexts)[seed];
    const [question] = questions.filter(({ id }) => id === text.question);
    const { axis, scenario, run: view } = question;
    const start = { ...defaultSetting(question), at: axis.values[axis.values.length - 1] };
    // Use a new seed each time. Parsed texts are cached, so a retry would otherwise time only a cache hit.
    const setting = () => ({ ...start, changes: createLongTextPatch(text, new Random(nextTextSeed++)) });
    const patch = () => ({ ...settingPatch(question, setting()), ...view.patch });
    const labelled: typeof timed = (label, request) => timed(`${name}: ${label}`, request);
    const onError = name.startsWith('refused') ? ignoreReadableError : null;
    await validateInSlices(labelled, scenario, patch());
    await runSessionInSlices(labelled, limit, scenario, patch(), view.seconds).catch(onError);
    // The new environment may lack the question's metrics, so measure one that always exists.
    const study = { ...questionStudy(question, setting()), measure: ['world.sent'] };
    await runStudyInSlices(labelled, limit, study, start.design, scenario.seed).catch(onError);
  },
};

/** These checks time each response, so they are not part of `npm test`. */
export const responsivenessChecks: Readonly<Record<string, ResponsivenessCheck>> = {
  slices,
  largest,
  megabytes,
};
