import { expect, it } from 'vitest';
import { iso, lines, read } from './fixtures.ts';

const exchange = (id: string, time: number): Record<string, unknown>[] => [
  { sessionId: 's', uuid: `ask ${id}`, timestamp: iso(time), type: 'user', message: { content: 'Why?' } },
  {
    sessionId: 's',
    uuid: `reply ${id}`,
    requestId: id,
    timestamp: iso(time + 2),
    type: 'assistant',
    message: {
      id,
      content: 'Because.',
      stop_reason: 'end_turn',
      usage: { input_tokens: 10, output_tokens: 1 },
    },
  },
];
const main = exchange('first', 0);

it.each([
  ['the same line ids', main],
  [
    'new line and request ids',
    main.map((line, index) => ({ ...line, uuid: `copy ${index}`, requestId: 'new' })),
  ],
])('keeps the main agent of Claude Code if a side question copies its history with %s', (_, copies) => {
  const side = [...copies, ...exchange('side', 5)].map((line) => ({
    ...line,
    isSidechain: true,
    agentId: 'aside_question-1f',
  }));
  for (const files of [
    [main, side],
    [side, main],
  ]) {
    const { agents, totals } = read(...files.map((file) => lines(...file)));
    expect(agents).toMatchObject([
      { name: 'main', llmCalls: 1 },
      { name: 'Side question', llmCalls: 1, modelSeconds: 2 },
    ]);
    expect(totals.inputTokens).toBe(20);
  }
});

it.each([
  { agentId: 'acompact-1f', prompt: 'Sum up', agents: 1 },
  { agentId: 'aside_question-1f', prompt: 'Why?', agents: 1 },
  { agentId: 'aprompt_suggestion-1f', prompt: 'Suggest', agents: 1 },
  { agentId: 'a6e4019', prompt: 'Warmup', agents: 1 },
  { agentId: 'a6e4019', prompt: 'Find the tests', agents: 2 },
])('counts the tokens of $agentId ($prompt), in a run of $agents', ({ agentId, prompt, agents }) => {
  const [ask, reply] = exchange('side', 5);
  const side = [{ ...ask, message: { content: prompt } }, reply].map((line) => ({
    ...line,
    isSidechain: true,
    agentId,
  }));
  expect(read(lines(...main), lines(...side)).traces).toMatchObject([{ agents, inputTokens: 20 }]);
  expect(read(lines(...side)).traces).toMatchObject([{ agents: 1 }]);
});
