import { expect, it, vi } from 'vitest';
import { compareDesigns } from '../../../src/analysis/studies/sweep/comparison.ts';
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
      const sentence = questionHeadline(askAt(question, at), comparison, design)?.answer ?? '';
      const runs = orderedDesigns({ question, setting: { ...start, at, design } });
      const pictured = choosePanes(question, runs, false, sentence).map((run) => runs[run]);
      expect(pictured).toEqual(expect.arrayContaining(runs.filter(({ label }) => sentence.includes(label))));
      const { value } = meanFigure(question, runs[0], { sentence, results, isStale: false });
      if (value === '–' || !(isValue || verdict?.kind === 'winner')) continue;
      expect(sentence).toContain(value);
    }
  },
);

it('stages the team that the sentence sets against a winning single agent', () => {
  const [question] = questions.filter(({ id }) => id === 'recording');
  const runs = orderedDesigns({ question, setting: { ...defaultSetting(question), design: 'alone' } });
  const panes = choosePanes(question, runs, true, 'One agent beat the decentralized team.');
  expect(panes.map((run) => runs[run].id)).toEqual(['alone', 'talk']);
});
