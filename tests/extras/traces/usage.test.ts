import { expect, it } from 'vitest';
import { readProviderUsage } from '../../../src/extras/traces/usage.ts';

it('cached input that a total includes is not taken for thinking', () => {
  const usage = readProviderUsage({
    inputTokens: 10,
    outputTokens: 5,
    totalTokens: 1015,
    cacheReadInputTokens: 900,
    cacheWriteInputTokens: 100,
  });
  expect(usage).toMatchObject({ input: 1010, output: 5, cacheRead: 900, cacheWrite: 100 });
  expect(usage).not.toHaveProperty('unlisted');
});
