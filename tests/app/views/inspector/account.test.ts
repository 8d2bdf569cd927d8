import { range } from 'd3';
import { expect, it } from 'vitest';
import type { RunData } from '../../../../src/app/session/runData.ts';
import { overlaps } from '../../../../src/app/views/drawing/draw/surface.ts';
import { layOutDiagram } from '../../../../src/app/views/inspector/draw/diagram.ts';
import { accountOfAgent } from '../../../../src/app/views/inspector/store/account.ts';
import { HeldRecord, HOLD_MS } from '../../../../src/app/views/inspector/store/heldRecord.ts';
import type { AgentInside, Part } from '../../../../src/engine/contract/inside.ts';

// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- only the names are read
const data = { agentName: (agent: number) => `Agent ${agent}` } as RunData;
const guess = (label: string, more?: Partial<Part>): Part => ({
  label,
  picture: { kind: 'pixels', weights: new Float64Array(49), status: 0 },
  ...more,
});

/** Agent 0 hears the next `count` agents, and drops the last two. */
const hearing = (count: number, at = 1): AgentInside => ({
  kind: 'agent',
  agent: 0,
  at,
  has: guess('Sees', { note: '7 pixels' }),
  hears: range(1, count + 1).map((from) =>
    guess('A guess', { from, ignored: from > count - 2 ? 'dropped' : undefined }),
  ),
  does: guess('Guesses'),
  sentence: 'It averages.',
});

it('draws six of many inputs, with the ignored ones among them, and lights every sender', () => {
  const account = accountOfAgent(data, hearing(47));
  const { inputs, spotlight } = account;
  expect(inputs.map(({ from }) => from)).toEqual([1, 2, 3, 4, 46, 47]);
  const diagram = layOutDiagram(account, 300, 'square');
  expect(diagram.inputs.map(({ part }) => part)).toEqual(inputs);
  expect(diagram.more?.text).toMatch(/^\+41\b/);
  expect(diagram.headings[1]).toMatchObject({ label: 'Hears', note: '2 dropped' });
  expect(spotlight.links).toHaveLength(47);
  expect(spotlight.links.filter(({ isIgnored }) => isIgnored).map(({ from }) => from)).toEqual([46, 47]);
});

it('lights the path by which news came', () => {
  const { spotlight } = accountOfAgent(data, { kind: 'agent', agent: 2, sentence: '', path: [7, 4, 2] });
  expect(spotlight.links).toMatchObject([
    { from: 7, to: 4 },
    { from: 4, to: 2 },
  ]);
});

it.each([
  ['square', 280],
  ['strip', 350],
] as const)('a %s keeps its parts apart and within its width', (shape, width) => {
  for (const count of [1, 2, 3, 5, 6]) {
    const diagram = layOutDiagram(accountOfAgent(data, hearing(count)), width, shape);
    const boxes = [diagram.first, ...diagram.inputs, diagram.result].flatMap((placed) => placed?.box ?? []);
    expect(boxes).toHaveLength(count + 2);
    for (const box of boxes) {
      expect(box.x + box.width).toBeLessThanOrEqual(width + 1e-9);
      expect(box.y + box.height).toBeLessThanOrEqual(diagram.height);
      expect(boxes.filter((other) => overlaps(box, other))).toEqual([box]);
    }
  }
});

it('holds a decision during playback, and follows a paused run at once', () => {
  const held = new HeldRecord();
  const [first, second, third] = [1, 2, 3].map((at) => hearing(2, at));
  held.offer(first, 1, 0);
  held.offer(second, 2, HOLD_MS - 1);
  expect(held.record).toBe(first);
  held.offer(second, 2, HOLD_MS);
  expect(held.record).toBe(second);
  held.offer(third, null, HOLD_MS + 1);
  expect(held.record).toBe(third);
});

it('dates a held record of the present, until it proves to last or the run pauses', () => {
  const held = new HeldRecord();
  const present: AgentInside = { kind: 'agent', agent: 0, sentence: 'It waits.' };
  held.offer(present, 7, 0);
  expect(held.record).toEqual({ ...present, at: 7 });
  held.offer({ ...present }, 9, HOLD_MS);
  expect(held.record).toBe(present);
  held.offer({ ...present, sentence: 'It works.' }, null, HOLD_MS + 1);
  expect(held.record).not.toHaveProperty('at');
});
