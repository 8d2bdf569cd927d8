import { range } from 'd3';
import { expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { lines } from './fixtures.ts';

const totalsOf = (files: [name: string, content: string][]) =>
  summarizeTraces(parseTraces(files.map(([name, content]) => ({ name, content })))).totals;

/** A turn that reads `input` tokens, and whose result reports `total` tokens at a cent each. */
function claudeTurn(id: number, input: number, total: number): string {
  const usage = { input_tokens: input, output_tokens: 0 };
  const message = { id: `m${id}`, role: 'assistant', model: 'm', content: [], usage };
  const modelUsage = { m: { inputTokens: total, outputTokens: 0 } };
  return lines(
    { type: 'assistant', session_id: 's', uuid: `a${id}`, message },
    { type: 'result', subtype: 'success', session_id: 's', total_cost_usd: total / 100, usage, modelUsage },
  );
}

it.each([
  ['start again', 300],
  ['run on', 500],
])('counts each turn of Claude Code once if the totals %s', (_, total) => {
  const totals = totalsOf([['run.jsonl', `${claudeTurn(1, 200, 200)}\n${claudeTurn(2, 300, total)}`]]);
  expect(totals).toMatchObject({ inputTokens: 500, costDollars: expect.closeTo(5, 9) });
});

const codexTurn = (turn: number): string =>
  lines(
    { type: 'thread.started', thread_id: 't' },
    { type: 'item.completed', item: { id: `i${turn}`, type: 'agent_message', text: 'Done.' } },
    { type: 'turn.completed', usage: { input_tokens: 100 * turn, output_tokens: turn } },
  );

it.each([
  ['Codex', codexTurn],
  ['Claude Code', (turn: number) => claudeTurn(turn, 100, 100 * turn)],
])('reads the turns of %s in the order of their files’ numbers', (_, write) => {
  const asListed = range(1, 12).toSorted((a, b) => `${a}`.localeCompare(`${b}`));
  expect(totalsOf(asListed.map((turn) => [`turn-${turn}.jsonl`, write(turn)])).inputTokens).toBe(1100);
});
