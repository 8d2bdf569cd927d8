/** A link gives the same run on the page and on the command line, or is refused. */
import { expect, it } from 'vitest';
import { withQuestionSeed } from '../../../src/document/links/fragment.ts';
import { parseQuestionLink } from '../../../src/document/links/questionLink.ts';
import { resolveQuestionLink } from '../../../src/document/links/readQuestion.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import { loadSource } from '../../../src/node/package/source.ts';

it.each([
  ['#playground?module=protocol.voter', /"module=protocol.voter" holds no run.*address/],
  ['https://example.org/#playground?example=raft&module=faults.slow', /"module=faults.slow" holds no run/],
  ['#playground?stored=abc', /"stored=abc" holds no run.*Save/],
])('refuses %s, which only the page can open', (link, message) => {
  expect(() => loadSource(link)).toThrow(message);
});

it('adds the page’s seed to a question’s link, unless it has one', () => {
  const link = withQuestionSeed('leader?agents=5&network.loss=0.1', 7);
  expect(loadSource(link).document.scenario).toMatchObject({ agents: 5, seed: 7, network: { loss: 0.1 } });
  expect(resolveQuestionLink(link)?.isBare).toBe(false);
  expect(withQuestionSeed('leader?seed=3', 7)).toBe('leader?seed=3');
});

it('selects the same point after a bare id has got its seed', () => {
  const questions = questionIds.flatMap((id) => resolveQuestionLink(id)?.question ?? []);
  expect(questions.length).toBeGreaterThan(20);
  for (const question of questions)
    expect(parseQuestionLink(withQuestionSeed(question.id, 7), question)).toMatchObject({
      isBare: true,
      seed: 7,
      setting: { at: question.start.bareAt },
      problems: [],
    });
});
