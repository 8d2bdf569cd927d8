import { describe } from '../../src/engine/describe.ts';
import { questions } from '../../src/questions/index.ts';
import { questionOf } from '../../src/questions/questionOf.ts';
import { settingOf, watchedPatch } from '../../src/questions/world.ts';
import { storedWorlds } from '../../src/questions/worlds.ts';
import { studyOf } from '../../src/store/answers.ts';
import { isInWords, type Wait } from './kind.ts';
import { changesOf, longTexts } from './longTexts.ts';
import { Random } from './random.ts';
import { anySetting } from './settings.ts';
import { examine, measure, watch } from './threads.ts';

function unlessRefused(error: unknown): void {
  if (!(error instanceof RangeError && isInWords(error.message))) throw error;
}

const slices: Wait = {
  says: 'how long the threads take to answer, on the same settings',
  async ask(seed, timed, atMost) {
    const scenario = anySetting(new Random(seed));
    // Few agents have been through all that they do within one slice.
    const count = atMost ?? (Number(scenario.agents) > 100 ? 8 : 1);
    const study = { scenario, vary: {}, designs: { drawn: {} }, seeds: 1, measure: ['world.sent'] };
    await watch(timed, count, scenario).catch(unlessRefused);
    await measure(timed, count, study, 'drawn', Number(scenario.seed)).catch(unlessRefused);
  },
};

const described = describe();
const sides = [...questions, ...storedWorlds.map((one) => questionOf(one, described))].flatMap((question) =>
  question.sides.map(({ id }) => ({ question, side: id })),
);

const largest: Wait = {
  says: 'the same for whole runs of every side of every question, at the end of its axis',
  cases: sides.length,
  async ask(seed, timed, atMost = Infinity) {
    const { question, side } = sides[seed];
    const { id, axis, world, view } = question;
    const setting = { ...settingOf(question), side, at: axis.values[axis.values.length - 1] };
    const named: typeof timed = (what, request) => timed(`${id}, ${side}: ${what}`, request);
    await watch(named, atMost, world, watchedPatch(question, setting, world.seed), view.seconds);
    await measure(named, atMost, studyOf(question, setting), side, world.seed);
  },
};

let written = 0;

const megabytes: Wait = {
  says: 'the same with tables, graphs and tasks as long as they may be',
  cases: Object.keys(longTexts).length,
  async ask(seed, timed, atMost = 20) {
    const [name, text] = Object.entries(longTexts)[seed];
    const [question] = questions.filter(({ id }) => id === text.question);
    const { axis, world, view } = question;
    const start = { ...settingOf(question), at: axis.values[axis.values.length - 1] };
    // Other numbers each time: a text that has been read is remembered, and a second try would pass for that.
    const setting = () => ({ ...start, changes: changesOf(text, new Random(written++)) });
    const patch = () => watchedPatch(question, setting(), world.seed);
    const named: typeof timed = (what, request) => timed(`${name}: ${what}`, request);
    const excuse = name.startsWith('refused') ? unlessRefused : null;
    await examine(named, world, patch());
    await watch(named, atMost, world, patch(), view.seconds).catch(excuse);
    // With other work in it, a world no longer measures what its question asks.
    const study = { ...studyOf(question, setting()), measure: ['world.sent'] };
    await measure(named, atMost, study, start.side, world.seed).catch(excuse);
  },
};

/** All attacks that are timed answer by answer, and so are no part of `npm test`. */
export const waits: Readonly<Record<string, Wait>> = { slices, largest, megabytes };
