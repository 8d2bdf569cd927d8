import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { looksLikeTrace } from '../../../src/extras/traces/formats.ts';
import { read } from './fixtures.ts';
import { overOtlp, RUN, writeInspectLog, writeLangSmithRuns, writeSpanFiles } from './spanFiles.ts';

const inspectLog = writeInspectLog(RUN);

const expected = {
  counts: [3, 2, 150, 15, 8],
  links: ['chef > taster', 'taster > chef'],
  agents: [
    { llmCalls: 1, toolCalls: 1 },
    { llmCalls: 2, toolCalls: 1, errors: 1 },
  ],
};

it.each(writeSpanFiles(RUN))('reads %s: %s', (format, _, content) => {
  expect(read(content)).toMatchObject({ format, ...expected });
  expect(looksLikeTrace(typeof content === 'string' ? content : JSON.stringify(content))).toBe(true);
});

it('reads Claude Code’s spans, with one delegation per subagent', () => {
  const names: Record<string, string> = { llm: 'llm_request', tool: 'tool' };
  const content = overOtlp(
    RUN,
    (step) => ({
      ...(step.isCall && {
        input_tokens: 30,
        cache_read_tokens: 15,
        cache_creation_tokens: 5,
        output_tokens: 5,
      }),
      ...(step.kind === 'tool' && { tool_name: step.name, success: String(!step.error) }),
      ...(step.id > 'd' && { agent_id: 'x9' }),
    }),
    (step) => `claude_code.${names[step.kind] ?? (step.parent ? 'tool.execution' : 'interaction')}`,
  );
  expect(read(content)).toMatchObject({ ...expected, links: ['main > Subagent x9', 'Subagent x9 > main'] });
});

it('reads a LangSmith run’s feedback and example as its score and task', () => {
  expect(read(writeLangSmithRuns(RUN)).traces).toMatchObject([{ score: 0.5, task: 'x1' }]);
});

describe('Inspect', () => {
  it('reads scores and attachments, and leaves out the scorer’s calls', () => {
    const result = read(inspectLog);
    expect(result.traces).toMatchObject([{ score: 1, task: 'menu 7' }]);
    expect(result.trace.spans.find(({ name }) => name === 'spoon')?.input).toEqual({ add: 'salt' });
    expect(result.warnings).toContain('scorers, which are left out: 1');
  });

  it('reads an .eval archive, and refuses other archives', () => {
    const { samples, ...header } = inspectLog;
    const entry = (value: unknown) => Buffer.from(JSON.stringify(value));
    expect(
      read(zipSync({ 'header.json': entry(header), 'samples/7_epoch_1.json': entry(samples[0]) })),
    ).toMatchObject(expected);
    expect(() => read(zipSync({ 'notes.txt': entry(1) }))).toThrow('not an Inspect log');
  });
});
