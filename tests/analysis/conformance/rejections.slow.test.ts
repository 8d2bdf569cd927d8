import { afterAll, describe, expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { define } from '../../../src/node/package/define.ts';
import { contract } from '../../../src/node/package/testing.ts';

const common = { label: 'Shout', summary: 'Broadcasts each item.', source: 'A test', params: {} };
const failedChecks = (module: Parameters<typeof contract>[0]): string[] =>
  contract(module).flatMap(({ name, check }) => {
    try {
      check();
      return [];
    } catch {
      return name;
    }
  });

describe('the conformance checks reject a module that', () => {
  // The catalog is shared with the other test files in this worker.
  afterAll(() => {
    for (const id of ['hidden-state', 'malformed']) (catalog.protocol as Map<string, unknown>).delete(id);
  });

  it('keeps data outside its state', () => {
    let shareCount = 0;
    const withHiddenState = define.protocol({
      ...{ ...common, id: 'hidden-state', messages: [{ id: 'news', label: 'News', glyph: 'payload' }] },
      init: () => ({ count: 0 }),
      share(state, host, _values, agent, slot) {
        shareCount += 1;
        state.count = shareCount;
        host.learned(agent, slot, -1);
      },
    });
    expect(failedChecks(withHiddenState)).toContain('is deterministic: the same scenario gives the same run');
  });

  it('keeps a function in its state or has a malformed summary', () => {
    const malformed = define.protocol({
      ...{ ...common, id: 'malformed', summary: 'No full stop' },
      init: () => ({ later: [() => 1] }),
      share: (_state, host, _values, agent, slot) => host.learned(agent, slot, -1),
    });
    const failures = failedChecks(malformed);
    expect(failures).toContain('keeps its state as plain data');
    expect(failures).toContain('has a sentence-case label, a summary and a source');
  });

  it('was not created by a define function', () => {
    expect(() => contract({ ...common, id: 'loose' })).toThrow('expected the result of a define function');
  });
});
