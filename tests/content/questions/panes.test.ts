import { expect, it, vi } from 'vitest';
import { compareDesigns, resultsOf } from '../../../src/analysis/studies/sweep/comparison.ts';
import { askAt, promptedDesign } from '../../../src/app/questions/store/guesses.ts';
import { choosePanes, meanFigure } from '../../../src/app/questions/store/panes.ts';
import { orderedDesigns } from '../../../src/app/questions/store/runDocument.ts';
import { answerKey, questionHeadline } from '../../../src/content/questions/answers.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { defaultSetting } from '../../../src/content/questions/setting.ts';
import { readAnswers } from '../../../src/node/generate/answerFiles.ts';

vi.hoisted(() => vi.stubGlobal('navigator', { hardwareConcurrency: 2 }));

it.each(questions.filter(({ guess }) => guess.kind !== 'axis'))(
  '$id quotes the figure of its pane at every point',
  (question) => {
    const start = defaultSetting(question);
    const comparison = compareDesigns(
      question,
      readAnswers(question).curves[answerKey(question, start)].samples,
    );
    for (const { at, results, verdict } of comparison.columns) {
      if (at === question.axis.baselineAt) continue;
      const isValue = question.guess.kind === 'value';
      const design = isValue || !verdict ? promptedDesign(question) : verdict.leader.design.id;
      const headline = questionHeadline(askAt(question, at), comparison, design) ?? expect.unreachable();
      const sentence = headline.answer;
      const runs = orderedDesigns({ question, setting: { ...start, at, design } });
      const pictured = choosePanes(question, runs, false, headline.mentions).map((run) => runs[run]);
      expect(pictured).toEqual(expect.arrayContaining(runs.filter(({ label }) => sentence.includes(label))));
      const { value } = meanFigure(question, runs[0], { headline, results, isStale: false });
      if (value === '–' || !(isValue || verdict?.kind === 'winner')) continue;
      expect(sentence).toContain(value);
    }
  },
);

it.each([
  ['recording', 'alone', ['talk'], ['alone', 'talk']],
  ['storm', 'talk', ['talk', 'lead', 'apart'], ['talk', 'alone', 'lead']],
])('%s stages the single agent and the first teams that the sentence names', (id, design, named, staged) => {
  const [question] = questions.filter((one) => one.id === id);
  const setting = { ...defaultSetting(question), design, at: question.guess.at };
  const runs = orderedDesigns({ question, setting });
  const { samples } = readAnswers(question).curves[answerKey(question, setting)];
  const comparison = compareDesigns(question, samples);
  const mentions = named.map((one) => ({ result: resultsOf(comparison, one)[0] }));
  expect(choosePanes(question, runs, true, mentions).map((run) => runs[run].id)).toEqual(staged);
});
