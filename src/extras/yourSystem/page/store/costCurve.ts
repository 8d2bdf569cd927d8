/** Turns what is known about a process's cost into the curve under the first. */
import { max, nice } from 'd3';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { runColour } from '../../../../document/runColour.ts';
import { formatMoney } from '../../../../engine/contract/format.ts';
import { hasPrice } from '../../../../engine/contract/processSteps.ts';
import type { AnswerCurve, CurveDot, CurveLine } from '../../../../findings/answer.ts';
import type { ProcessAnswer } from './answerFeed.ts';
import {
  curveOf,
  type DesignLine,
  describeRuns,
  HEADROOM,
  listValidLines,
  MAX_REACH,
  nameMethod,
  showsOnlyMeasured,
} from './pageAnswer.ts';

const dotAt = (label: string, colour: CurveDot['colour'], x: number, y: number): CurveDot => ({
  label,
  colour,
  x,
  y,
  readout: formatMoney(y),
});

/** Empty if the design has no price. */
function toLine({ label, colourIndex, cost }: DesignLine): CurveLine[] {
  if (!cost) return [];
  const runs = describeRuns(cost, (dollars) => dollars);
  return [{ label, colour: runColour(colourIndex), x: cost.sizes, y: cost.values, ...runs }];
}

/** Too few agents look cheap, since the tasks that they leave undone cost nothing. */
function describeUnserved({ finding, stale }: ProcessAnswer): string | undefined {
  if (finding?.work !== 'arrivals' || stale.includes('finding') || finding.size === 1) return undefined;
  return finding.size === Infinity ? 'no team keeps up' : `under ${finding.size} agents fall behind`;
}

/** It shares its x-axis with the first curve. Undefined without a price, or if the steps have no part in the answer. */
export function costCurveOf(answer: ProcessAnswer, document: PlaygroundDocument): AnswerCurve | undefined {
  const { system, ownCost, earlier, stale, error } = answer;
  if (!hasPrice(system.process) || showsOnlyMeasured(answer)) return undefined;
  const first = curveOf(answer, document);
  const isFaded = first.lines.at(0)?.isFaded;
  const designs = listValidLines(answer);
  // A kept run that differs only in size has no line of its own there either.
  const lines = designs
    .flatMap(toLine)
    .filter(({ label }) => first.lines.some((line) => line.label === label));
  const ownLabel = designs.at(0)?.label ?? 'Your system';
  const others = stale.includes('curve') ? [] : designs.slice(1);
  const dots = [
    ...(ownCost === undefined || isFaded ? [] : [dotAt(ownLabel, runColour(0), system.agents, ownCost)]),
    ...others.flatMap(({ label, colourIndex, agents, cost }) => {
      const dollars = cost?.values[cost.sizes.indexOf(agents)];
      return dollars === undefined ? [] : [dotAt(label, runColour(colourIndex), agents, dollars)];
    }),
  ];
  const before = earlier && first.earlier ? toLine(earlier) : [];
  const highest = max([...lines, ...before].flatMap(({ y }) => y)) ?? 0;
  const needed = max(dots, ({ y }) => y) ?? highest;
  const top = HEADROOM * Math.max(needed, Math.min(highest, MAX_REACH * needed));
  const isBatch = system.process.tasks > 0;
  const costs = designs.flatMap(({ cost }) => cost ?? []);
  return {
    x: first.x,
    y: {
      label: isBatch ? 'Bill of the batch' : 'Cost per finished task',
      unit: '$',
      domain: [0, nice(0, top || 1, 3)[1]],
    },
    lines: lines.map((line, index) => ({ ...line, isFaded: isFaded && index === 0 })),
    dots,
    layers: [],
    earlier:
      first.earlier && before.length > 0
        ? { ...first.earlier, lines: [{ ...before[0], successor: lines.length > 0 ? 0 : -1 }] }
        : undefined,
    setting: first.setting,
    prompt: first.prompt,
    better: 'less',
    basis: error ? undefined : [nameMethod(costs), describeUnserved(answer)].filter(Boolean).join('; '),
    isStale: first.isStale,
  };
}
