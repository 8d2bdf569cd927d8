/** A schematic example of each reason for an outcome, as a row of the stage's marks. It shows no recorded task. */

export interface Mark {
  kind: 'right' | 'wrong' | 'missing' | 'open' | 'agent' | 'strong' | 'rule' | 'arrow' | 'message' | 'broken';
  text?: string;
}

const MAX_VOTERS = 5;
const RIGHT: Mark = { kind: 'right', text: '✓' };
const MISTAKE: Mark = { kind: 'wrong', text: 'a' };
const WRONG: Mark = { kind: 'wrong', text: '×' };
const AGENT: Mark = { kind: 'agent' };
const MESSAGE: Mark = { kind: 'message' };
const STRONG: Mark = { kind: 'strong' };
const ARROW: Mark = { kind: 'arrow' };

const repeat = (mark: Mark, count: number): Mark[] => Array<Mark>(count).fill(mark);
const parts = (kind: Mark['kind'], ...numbers: number[]): Mark[] =>
  numbers.map((number) => ({ kind, text: String(number) }));

/** All agents but the last give the `common` answer. */
const choose = (agents: number, common: Mark, last: Mark, rule: string, chosen: Mark): Mark[] => [
  ...repeat(common, Math.min(agents, MAX_VOTERS) - 1),
  last,
  { kind: 'rule', text: rule },
  chosen,
];

/** Those that take `agents` need at least two. */
export const pictograms = {
  shared: (agents: number) => choose(Math.min(agents, 3), MISTAKE, MISTAKE, 'Vote', MISTAKE),
  outvoted: (agents: number) => choose(agents, MISTAKE, RIGHT, 'Vote', MISTAKE),
  checkSaves: (agents: number) => choose(agents, MISTAKE, RIGHT, 'Checker', RIGHT),
  checkSpoils: (agents: number) => choose(agents, RIGHT, MISTAKE, 'Checker', MISTAKE),
  debateSaves: () => [MISTAKE, MESSAGE, RIGHT],
  debateSpoils: () => [RIGHT, MESSAGE, MISTAKE],
  cascadeSaves: () => [MISTAKE, { kind: 'wrong', text: 'b' }, MESSAGE, STRONG, ARROW, RIGHT],
  cascadeSpoils: () => [RIGHT, MISTAKE, MESSAGE, STRONG, ARROW, MISTAKE],
  handoff: () => [AGENT, ...parts('right', 1, 2), { kind: 'broken' }, AGENT, ...parts('wrong', 3)],
  missingPart: () => [...parts('open', 1, 2, 3), ARROW, ...parts('right', 1, 2), ...parts('missing', 3)],
  wrongOfTen: (count: number) => [...repeat(RIGHT, 10 - count), ...repeat(WRONG, count)],
} satisfies Record<string, (count: number) => Mark[]>;
