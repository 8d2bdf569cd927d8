import { verdictOf } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { runStudy } from '../../../src/analysis/studies/runStudy.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import type { Study } from '../../../src/analysis/studies/study.ts';
import type { Runner } from '../../../src/analysis/studies/thread.ts';
import { createThreadPool } from '../../../src/node/package/threads.ts';
import { howMany } from '../../../src/content/questions/index.ts';
import type { Question, Setting } from '../../../src/content/questions/question.ts';
import { defaultSetting, settingPatch, withValue } from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { bestTimes, type Result } from '../measure.ts';

const FIRST_TARGET = 1;
const FINAL_TARGET = 5;

/** The question's default setting with its first parameter moved to the next preset. */
function changedSetting(question: Question): Setting {
  const setting = defaultSetting(question);
  if (question.parameters.length === 0) return setting;
  const [{ id, options }] = question.parameters;
  const index = options.findIndex(({ value }) => value === setting.values[id]);
  return withValue(setting, id, (options[index + 1] ?? options[index - 1]).value);
}

/** Computes a curve as the page does. `first` is when every point is drawn, from one seed. */
async function timeCurve(study: Study, runners: readonly Runner[]) {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const seen = new Set<string>();
  let first = 0;
  await runStudy(study, runners, {
    provisional: true,
    onPoint({ at, side }) {
      const key = JSON.stringify([side, at]);
      if (!seen.has(key)) first = elapsed();
      seen.add(key);
    },
  });
  return { first, final: elapsed() };
}

/** Two threads that have already run some simulations, as in a page that has been used. */
async function withThreads<T>(work: (runners: readonly Runner[]) => Promise<T>): Promise<T> {
  const threads = createThreadPool(2);
  try {
    await runStudy({ ...changedStudy(howMany), seeds: 2 }, threads.runners);
    return await work(threads.runners);
  } finally {
    await threads.close();
  }
}

const changedStudy = (question: Question): Study => questionStudy(question, changedSetting(question));

const TARGET = `≤ ${FIRST_TARGET} s, ≤ ${FINAL_TARGET} s`;

const questionRow = (name: string, { first, final }: { first: number; final: number }): Result => ({
  work: `Question ${name} after a parameter change, two threads`,
  result: `first curve ${first.toFixed(1)} s, final ${final.toFixed(1)} s`,
  target: TARGET,
});

/** The first change after opening the question, then the fastest of three further slider moves. */
export const firstQuestionCurve = (): Promise<Result[]> =>
  withThreads(async (runners) => {
    const firstChange = questionRow(howMany.id, await timeCurve(changedStudy(howMany), runners));
    const seconds = [];
    for (const spread of [0.41, 0.42, 0.43]) {
      const setting = { ...defaultSetting(howMany), changes: { 'environment.spread': spread } };
      seconds.push((await timeCurve(questionStudy(howMany, setting), runners)).final);
    }
    const result = `final ${Math.min(...seconds).toFixed(2)} s`;
    return [
      firstChange,
      { work: 'Question how-many, best of three further changes', result, target: '≤ 1 s' },
    ];
  });

export const firstQuestionMap = (): Promise<Result> =>
  withThreads(async (runners) => {
    const { id, options } = howMany.parameters[1];
    let seconds = 0;
    for (const { value } of options) {
      const study = questionStudy(howMany, withValue(changedSetting(howMany), id, value));
      seconds += (await timeCurve(study, runners)).final;
    }
    return {
      work: 'Map of the question how-many, two threads',
      result: `${seconds.toFixed(1)} s`,
      target: '≤ 10 s',
    };
  });

export function teamRun(): Result {
  const seeds = 250;
  const trials = howMany.designs.map(({ id }) => () => {
    const patch = settingPatch(howMany, { ...defaultSetting(howMany), at: 6, design: id });
    const scenario = patched(howMany.scenario, { ...patch, 'environment.limit': 20 });
    for (let seed = 1; seed <= seeds; seed++) {
      const world = openWorld({ ...scenario, seed });
      world.advance(3600, Infinity, () => verdictOf(world).state !== 'running');
    }
    return { operations: seeds };
  });
  const milliseconds = Math.max(...bestTimes(2, ...trials)) / 1e6;
  return {
    work: 'A team of 6 on 20 tasks, slowest design',
    result: `${milliseconds.toFixed(1)} ms per run`,
    target: '≤ 5 ms',
  };
}
