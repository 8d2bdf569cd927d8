import { expect, it } from 'vitest';
import { analyzeAttempts } from '../../src/analysis/attempts/report.ts';
import { compareWithKeys } from '../../src/input/attempts/answers.ts';

const isCorrect = (reply: string, key: string): boolean => compareWithKeys([reply], [key])[0] === 1;

it.each([
  ['7{,}400', '7400'],
  ['\\$26', '26'],
  ['12600', '12,\\!600'],
  ['40', '40^\\circ'],
  ['40^{\\circ}', '40°'],
  ['\\dfrac{2}{7}', '\\frac{2}{7}'],
  ['0.75', '\\frac34'],
  ['-3/4', '-\\frac{3}{4}'],
  ['5\\text{ cm}', 'x = 5'],
  ['\\left( 3, \\tfrac{\\pi}{2} \\right)', '(3,\\frac{\\pi}2)'],
  ['2\\sqrt3', '2\\sqrt{3}'],
])('takes %s for %s', (answer, key) => expect(isCorrect(`So \\boxed{${answer}}.`, key)).toBe(true));

it.each([
  ['\\frac{3}{8}', '\\frac{5}{8}'],
  ['0.33', '\\frac13'],
  ['1\\frac12', '\\frac{11}{2}'],
  ['5\\text{ million}', '5'],
  ['1/0', '2/0'],
])('tells %s from %s', (answer, key) => expect(isCorrect(`So \\boxed{${answer}}.`, key)).toBe(false));

it.each([
  ['Answer: B The other options contradict the passage.', 'B', true],
  [`Answer: B ${'It follows from the table. '.repeat(30)}`, 'B', true],
  ['The answer is C, because it alone agrees with the table.', 'C', true],
  ['Answer: Answer: A', 'A', true],
  ['Answer: B? No. Answer: D', 'D', true],
  ['Answer: B? No. Answer: D', 'B', false],
  ['The answer is B or C', 'B', false],
  ['Answer: A lot depends on the table', 'A', false],
])('reads the letter in reply %#', (reply, key, expected) => expect(isCorrect(reply, key)).toBe(expected));

it('gives no vote if the same answer has both marks', () => {
  const marks = [
    ['10', true],
    ['10', false],
    ['10', true],
    ['11', false],
    ['11', false],
  ] as const;
  const attempts = marks.map(([answer, correct]) => ({ task: 'a', answer, correct }));
  const { models, warnings } = analyzeAttempts({ attempts, columns: {}, warnings: [] });
  expect(models[0].curve.at(-1)).toMatchObject({ n: 5, vote: null, pass: 100 });
  expect(warnings.join()).toContain('the same answer is also marked correct');
});
