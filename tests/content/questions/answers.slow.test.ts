import { describe, expect, it } from 'vitest';
import {
  compareDesigns,
  isNarrowLead,
  measureLead,
  type Result,
  resultsOf,
} from '../../../src/analysis/studies/sweep/comparison.ts';
import { axisPhrase } from '../../../src/analysis/studies/sweep/format.ts';
import type { Headline } from '../../../src/analysis/studies/sweep/headlineParts.ts';
import { describeColumn } from '../../../src/analysis/studies/sweep/summary.ts';
import { allDesigns, sweptValues } from '../../../src/analysis/studies/sweep/sweep.ts';
import {
  answerKey,
  curveHeadline,
  headlineScope,
  mapScope,
  narrowQuestion,
  questionHeadline,
} from '../../../src/content/questions/answers.ts';
import { causes } from '../../../src/content/questions/causes.ts';
import { designNote } from '../../../src/content/questions/designNotes.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Setting } from '../../../src/content/questions/question.ts';
import {
  baseScenario,
  defaultSetting,
  presetSettings,
  settingPatch,
} from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { readAnswers } from '../../../src/node/generate/answerFiles.ts';
import { computeSamples } from '../../../src/node/tools/computeSamples.ts';
import { guessFeedback } from '../../../src/app/playground/question/store/guesses.ts';

function shipped(id: string, values: Setting['values'] = {}) {
  const [question] = questions.filter((one) => one.id === id);
  const start = defaultSetting(question);
  const setting = { ...start, values: { ...start.values, ...values } };
  const comparison = compareDesigns(
    question,
    readAnswers(question).curves[answerKey(question, setting)].samples,
  );
  const result = (design: string, at: number) =>
    resultsOf(comparison, design).filter((one) => one.at === at)[0];
  return { question, setting, comparison, result };
}

/** A list of tied designs keeps their labels, while a clause has them as nouns. */
const plainNames = (text: string): string =>
  text.toLowerCase().replaceAll(/single agent( \(full budget\))?/g, 'one agent');

const fullText = (headline: Headline | null): string =>
  [headline?.answer, headline?.details].filter(Boolean).join(' ');

describe.each(questions)('shipped answers of $id', (question) => {
  it('give complete sentences for every preset', () => {
    for (const { values } of presetSettings(question)) {
      const { comparison } = shipped(question.id, values);
      const headlines = question.designs.map(({ id }) =>
        fullText(questionHeadline(question, comparison, id)),
      );
      for (const text of headlines) expect(text.toLowerCase()).toContain(question.metric.label.toLowerCase());
      for (const text of [
        ...headlines,
        ...comparison.columns.map((column) => describeColumn(question, column)),
      ]) {
        expect(text).toMatch(/^[A-Z\d].*\.$/);
        expect(text).not.toMatch(/NaN|undefined|∞|Infinity|#| {2}| \./);
      }
    }
  });

  it('name a best design only with all that tie with it, and quote few figures', () => {
    for (const { values } of presetSettings(question)) {
      const { comparison } = shipped(question.id, values);
      const headline = curveHeadline(question, comparison, question.designs[0].id);
      const { answer = '', details = '', claim, focus } = headline ?? {};
      const isNamed = ({ design }: Result): boolean => answer.includes(design.label);
      const praised = question.headline === 'baseline' ? focus : claim?.first;
      if (praised && isNamed(praised)) {
        const results = comparison.columns.find(({ at }) => at === praised.at)?.results ?? [];
        const rivals = results.filter(({ design }) => !design.unranked && design !== praised.design);
        const equals = rivals.filter(
          (other) => measureLead(question.metric, praised, other).relation === 'tied',
        );
        expect(
          equals.filter((other) => !isNamed(other)).map(({ design }) => design.label),
          answer,
        ).toEqual([]);
      }
      if (claim && isNarrowLead(question.metric, claim) && question.headline === 'baseline')
        expect(answer).not.toContain(' beat ');
      // Two results and a place, and a range of the axis for one exception.
      const names = [question.metric, ...allDesigns(question)].map(({ label }) => label);
      const prose = names.reduce((text, name) => text.replaceAll(name, ''), details);
      expect(prose.match(/\d[\d,.]*/g)?.length ?? 0, details).toBeLessThanOrEqual(5);
      expect(details.startsWith(question.metric.label) || details === '', details).toBe(true);
    }
  });

  it('answer the guess in one sentence, whichever design is selected', () => {
    const { guess, axis, designs, metric } = question;
    expect(metric.phrase).toContain('#');
    for (const { values } of presetSettings(question)) {
      const { comparison, result } = shipped(question.id, values);
      const [answer = '', ...others] = new Set(
        designs.map(({ id }) => questionHeadline(question, comparison, id)?.answer),
      );
      expect(others).toEqual([]);
      expect(answer).not.toContain('. ');
      if (guess.kind === 'axis') continue;
      expect(answer).toContain(axisPhrase(axis, guess.at));
      const best = comparison.columns.find(({ at }) => at === guess.at)?.verdict?.best ?? [];
      const named = guess.kind === 'value' ? [result(guess.design ?? designs[0].id, guess.at)] : best;
      if (!answer.includes(`all ${named.length} designs`))
        for (const { design } of named) expect(plainNames(answer)).toContain(plainNames(design.label));
    }
  });

  it('explain their designs in at most eight words', () => {
    for (const design of allDesigns(question))
      expect(designNote(design)?.split(' ').length ?? 0).toBeLessThan(9);
  });

  it('are asked for in words that fit the buttons', () => {
    const { kind, prompt } = question.guess;
    expect(prompt).toMatch(kind === 'design' ? /which|how many opinions/i : /what|how|which interval/i);
    const offersBaseline = kind === 'design' && question.baselines?.some(({ unranked }) => !unranked);
    if (offersBaseline) expect(prompt).toContain('Which design');
  });

  it('match the engine (if not, run `npm run answers`)', () => {
    const { setting, result } = shipped(question.id);
    const at = sweptValues(question.axis)[1];
    const study = { ...questionStudy(question, setting), vary: { [question.axis.path]: [at] }, seeds: 1 };
    for (const { design, outcomes } of computeSamples(study, question.scenario.seed))
      expect(outcomes[0], design).toBe(result(design, at).sample.outcomes[0]);
  });
});

it.each([
  ['liars', 'agree', /100% to 0% between 3 and 4 Byzantine nodes/],
  ['talk', 'all', /quadratically, not exponentially: 4× per doubling/],
  ['save', 'lone', /every (5 to )?10 /],
  ['leader', 'alike', /^Timeout 150–300 ms did best throughout/],
  ['poisoned', '1', /^Median aggregation did best throughout/],
  ['why-fall', 'once', /^Immediate retries .* No retries beat Immediate retries/],
  ['how-many-copies', '1', /0% up to 3 replicas for W=2 R=2 and W=3 R=1, and up to 5 replicas for W=3 R=3/],
])('%s reproduces the textbook result', (id, design, text) => {
  const { question, comparison } = shipped(id);
  expect(fullText(curveHeadline(question, comparison, design))).toMatch(text);
});

it.each([
  ['learn', {}, /^Yes: with 16 agents, Q-value sharing took \d+ steps per agent, against/],
  ['redundancy', {}, /^With 9 agents, the independent \(voting\) team got \d+% of steps right/],
  ['doctors', {}, /^With 8 clinicians, 1 opinion did best/],
  ['hubs', {}, /^With .* for the scale-free graph/],
  ['how-many', {}, /^Teams gained little beyond 6 agents/],
  ['how-many', { bell: 0 }, /^No team size clearly helped: .* a tie with/],
  ['analysts', { dial: 0.5 }, /^With 40 analysts, .* too close to call/],
  ['gossip', { lost: 0.05 }, /Broadcast missed nodes in every run/],
])('%s at %j answers what was asked', (id, values, text) => {
  const { question, setting, comparison } = shipped(id, values);
  expect(questionHeadline(question, comparison, setting.design)?.answer).toMatch(text);
});

it('has a cause for every question, and for nothing else', () => {
  expect(new Set(Object.keys(causes))).toEqual(new Set(questions.map(({ id }) => id)));
});

it('states the deadline with the headline, and its caveat only for the preset task', () => {
  const { question, setting } = shipped('how-many');
  expect(headlineScope(question, setting)).toContain('Deadline: 8 turns, too short for one agent.');
  expect(headlineScope(question, { ...setting, changes: { 'environment.steps': 2 } })).toContain(
    'Deadline: 8 turns.',
  );
});

it('says which row of a Map the headline is about', () => {
  const { question, setting } = shipped('save');
  const [crashes, cost] = question.parameters;
  expect(mapScope(question, setting, cost)).toBe('This is for the row “Checkpoint cost (turns): 1”.');
  expect(mapScope(question, setting, crashes)).toBe('This is for the row “Turns between crashes: 50”.');
  expect(mapScope(question, { ...setting, changes: { [cost.path]: 3 } }, cost)).toContain('has no row');
});

it('names no single winner among teams that tie', () => {
  const { question, setting, comparison } = shipped('how-many');
  const { answer, focus } = curveHeadline(question, comparison, setting.design) ?? {};
  expect(comparison.columns.find(({ at }) => at === focus?.at)?.verdict?.best).toHaveLength(3);
  expect(answer).toMatch(/^Every team design with \d agents beat Single agent/);
});

it('calls a guess among tied designs a tie, not right', () => {
  const { question, comparison } = shipped('services', { often: 0 });
  const guess = { at: question.axis.values.indexOf(6), value: 0, side: 'one' };
  expect(guessFeedback(question, guess, comparison)).toBe(
    'You guessed Monolith with 6 machines: it tied with Microservices.',
  );
});

it('has the two broadcasts tie ahead of gossip at 8 nodes, as the lesson says', () => {
  const { verdict } = shipped('gossip', { lost: 0, rate: 20_000 }).comparison.columns[0];
  expect(verdict?.best.map(({ design }) => design.id)).toEqual(['tell', 'receipts']);
});

describe('fair comparisons', () => {
  it('gossip sends at the rate that limits broadcast', () => {
    const { question } = shipped('gossip');
    for (const setting of presetSettings(question)) {
      const patch = settingPatch(question, { ...setting, design: 'gossip' });
      const rate = Number(patch['protocol.fanout']) / Number(patch['protocol.periodSeconds']);
      expect(rate).toBeCloseTo(
        Number(baseScenario(question, setting).network.bandwidth) /
          Number(question.scenario.environment.bytes),
      );
    }
  });

  it('the deploy strategy affects both service designs', () => {
    for (const design of ['one', 'three']) {
      const missed = (deploy: string) => shipped('services', { deploy }).result(design, 48).mean;
      expect(missed('all-at-once')).toBeGreaterThan(missed('rolling') + 1);
    }
  });

  it('specialist referrals are an opt-in advantage of extra opinions', () => {
    expect(shipped('doctors', { refer: 'specialist' }).result('three', 20).mean).toBeGreaterThan(
      shipped('doctors').result('three', 20).mean + 2,
    );
  });

  it.each([
    ['data', 'noise', 'models', 8],
    ['privacy', 'dial', '1', 12],
  ])('%s labels each option with the ε that the engine measures', (id, key, design, at) => {
    const [{ options }] = shipped(id).question.parameters.filter((parameter) => parameter.id === key);
    for (const { value, label } of options) {
      const measured = shipped(id, { [key]: value }).result(design, at).sample.means['learner.epsilon'];
      expect(label).toBe(`ε = ${Number(measured.toPrecision(2))}`);
    }
  });
});

it('describes the curve of one design when the question is narrowed to it', () => {
  const { question, setting } = shipped('how-many');
  const { samples } = readAnswers(question).curves[answerKey(question, setting)];
  const narrowed = narrowQuestion(question, 'talk');
  expect(allDesigns(narrowed).map(({ id }) => id)).toEqual(['talk', 'alone']);
  const headline = questionHeadline(narrowed, compareDesigns(narrowed, samples), 'lead');
  expect(headline?.answer).toMatch(/^For Decentralized, steps correct peaked/);
});
