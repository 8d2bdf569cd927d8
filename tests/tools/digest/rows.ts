import { openWorld } from '../../../src/engine/open.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import { Digest } from '../../../src/engine/kernel/recording/digest.ts';
import * as mathematics from '../../../src/engine/math/index.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Question, Setting } from '../../../src/content/questions/question.ts';
import { baseScenario, settingPatch, defaultSetting } from '../../../src/content/questions/setting.ts';
import { installCompiler } from '../../../src/engine/programs.ts';
import { starters } from '../../../src/programs/starters.ts';
import { createCompiler } from '../../../src/programs/sandbox/compile.ts';
import { boundaryValues, scenarioWith } from '../../../src/analysis/conformance/scenarios.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';

/** A named digest of 16 hexadecimal digits, which must be the same in every JavaScript engine. */
export interface Row {
  name: string;
  digest: string;
}

const INPUTS = 20_000;
const MAX_EVENTS = 2000;
/** The event limit for a module's default settings, which run longer than its other settings. */
const MAX_EVENTS_WITH_DEFAULTS = 20_000;

const takeEvery = <T>(list: readonly T[], step: number): T[] => list.filter((_, index) => index % step === 0);

/** Digests each deterministic math function on inputs of varied magnitude and sign. */
function digestMathFunctions(): Row[] {
  return Object.entries(mathematics).map(([name, apply]) => {
    const digest = new Digest();
    const chance = new Chance(7, name);
    const argument = (): number => {
      const size = chance.below(4);
      const x = chance.uniform() * 2 - 1;
      return size === 0 ? x : size === 1 ? x * 40 : size === 2 ? x * 1e6 : Math.abs(x) * 10;
    };
    for (let i = 0; i < INPUTS; i++) digest.number(apply(argument(), argument()));
    return { name: `mathematics ${name}`, digest: digest.toString() };
  });
}

/** Adds the result of a run to the digest, or the error if the scenario is rejected. */
function digestRun(digest: Digest, scenario: unknown, maxEvents = MAX_EVENTS): void {
  try {
    const world = openWorld(scenario, [], { digest: true });
    world.advance(60, maxEvents);
    digest.text(world.digest.toString());
    digest.number(world.now);
    digest.number(world.events);
  } catch (error) {
    digest.text(String(error));
  }
}

/** Digests each module with its defaults, and with each option and range limit of each parameter. */
function digestModules(oneIn: number): Row[] {
  return takeEvery(everyEntry, oneIn).map(({ family, entry, name }) => {
    const digest = new Digest();
    for (const seed of [1, 2, 3])
      digestRun(digest, { ...scenarioWith(family, entry.id), seed }, MAX_EVENTS_WITH_DEFAULTS);
    for (const [key, param] of Object.entries(entry.params))
      for (const value of boundaryValues(param))
        digestRun(digest, scenarioWith(family, entry.id, { [key]: value }));
    return { name, digest: digest.toString() };
  });
}

/**
 * For each design of a question: every axis value, and every parameter option with the others at their
 * defaults.
 */
function listSettings(question: Question): Setting[] {
  const { axis, designs, parameters } = question;
  const defaults = defaultSetting(question);
  const at = axis.values[axis.values.length - 1];
  return designs.flatMap(({ id: design }) => [
    ...axis.values.map((at) => ({ ...defaults, at, design })),
    ...parameters.flatMap(({ id, options }) =>
      options.map(({ value }) => ({ ...defaults, at, design, values: { ...defaults.values, [id]: value } })),
    ),
  ]);
}

/** Digests every setting of every built-in question. */
function digestQuestions(oneIn: number): Row[] {
  return takeEvery(questions, oneIn).map((question) => {
    const digest = new Digest();
    for (const setting of listSettings(question))
      digestRun(digest, patched(baseScenario(question, setting), settingPatch(question, setting)));
    return { name: `question ${question.id}`, digest: digest.toString() };
  });
}

/** Digests every starter program. One that fails to run is an error, because it would fail alike everywhere. */
function digestPrograms(oneIn: number): Row[] {
  installCompiler(createCompiler());
  return takeEvery(starters, oneIn).map(({ id, scenario }) => {
    const world = openWorld(scenario, [], { digest: true });
    world.advance(60, MAX_EVENTS);
    if (world.verdict) throw new Error(`program ${id}: ${world.verdict.text}`);
    return { name: `program ${id}`, digest: world.digest.toString() };
  });
}

/** Every math function, and one in `oneIn` of the modules, questions and programs. */
export const computeDigests = (oneIn: number): Row[] => [
  ...digestMathFunctions(),
  ...digestModules(oneIn),
  ...digestQuestions(oneIn),
  ...digestPrograms(oneIn),
];
