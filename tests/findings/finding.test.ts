import { randomLcg, randomNormal, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { namedSize, plainText } from '../../src/content/examples/finding.ts';
import { formatPlotted, formatReading } from '../../src/document/format.ts';
import { wordLine } from '../../src/findings/curves/measuredLine.ts';
import { type Line, readFinding } from '../../src/findings/finding.ts';
import { wordMeasure } from '../../src/findings/phrases.ts';
import { lineOf, success, throughput } from './general/lines.ts';

describe('a finding', () => {
  const lines = [lineOf('Flat', [40, 40, 40, 40, 40]), lineOf('Rising', [10, 20, 40, 80, 160])];

  it('has the winner at the visitor’s size, and the leads on both sides of a crossing', () => {
    const { winner, leads, designs } = readFinding(lines, throughput, 2);
    expect(winner).toBe(designs[0]);
    expect(leads.map(({ design, from, to }) => [design.label, from, to])).toEqual([
      ['Flat', 1, 2],
      ['Rising', 8, 16],
    ]);
    expect(designs.map(({ shape }) => shape.kind)).toEqual(['flat', 'improves']);
  });

  it('says why nobody leads where the lines cross, and has no standing between its points', () => {
    expect(readFinding(lines, throughput, 4).noLead?.kind).toBe('tie');
    const { winner, noLead, current } = readFinding(lines, throughput, 3);
    expect([winner, noLead, current.now.mean]).toEqual([undefined, undefined, NaN]);
  });

  it('seldom has a lead or a shape anywhere along two identical, level lines', () => {
    const draw = randomNormal.source(randomLcg(0.25))(100, 20);
    const noise = (): Line =>
      lineOf(
        '',
        range(7).map(() => range(6).map(draw)),
      );
    const findings = range(200).map(() => readFinding([noise(), noise()], throughput, 2));
    // 5% of 200 is 10, with a standard deviation of 3.
    expect(findings.filter(({ leads }) => leads.length > 0).length).toBeLessThan(20);
    const shaped = findings.filter(({ current }) => !['flat', 'unclear'].includes(current.shape.kind));
    expect(shaped.length).toBeLessThan(20);
  });
});

describe('figures and measures in a sentence', () => {
  it('calls a rounding error nearly 0', () => {
    expect([4e-14, 0, 0.002].map((value) => formatPlotted(value))).toEqual(['nearly 0', '0', '0.002']);
  });

  it('gives a huge figure in words', () => {
    expect(formatReading(34_767_366_667)).toBe('35 billion');
    expect(formatReading(85_658_900, 'tokens')).toBe('86 million tokens');
  });

  it.each([
    ['Failed or late', 'the share failed or late is'],
    ['Runs that recover', 'the share of runs that recover is'],
    ['Favourite picked', '“Favourite picked” is'],
    ['Intended cooperation', 'the intended cooperation is'],
  ])('makes a subject of “%s”', (label, words) => {
    expect(wordMeasure({ ...success, label })).toBe(words);
  });
});

describe('the wording', () => {
  it.each([
    [[10, 20, 40], 'Throughput grows from 10 to 40 between 1 and 4 agents.', undefined],
    [[10, 95, 99, 100], 'Throughput grows from 10 to 100, and levels off from 2 agents on.', 2],
    [[10, 40, 70, 30], 'Throughput peaks at 4 agents, with 70, and falls to 30 with 8 agents.', 4],
    [[90, 89, 40], 'Throughput stays near 90 up to 2 agents, then falls to 40 with 4 agents.', 2],
    [[50, 50], 'Throughput stays at 50 between 1 and 2 agents.', undefined],
    [
      [80, 20, 80],
      'Throughput shows no clear trend between 1 and 4 agents, with means from 20 to 80.',
      undefined,
    ],
    [[50], 'Too few points for a curve.', undefined],
  ])('of the measured line %j is “%s”', (means, text, size) => {
    const wording = wordLine(readFinding([lineOf('A', means)], throughput, 2).current, throughput);
    expect([plainText(wording), namedSize(wording)]).toEqual([text, size]);
  });
});
