import { describe, expect, it } from 'vitest';
import { versionOf } from '../../src/document/links/exampleLink.ts';
import { exampleVersions } from '../../src/document/links/exampleVersions.ts';
import { loadJson } from '../../src/document/links/load.ts';
import { examples } from '../../src/content/examples/index.ts';

const COMMAND = 'npm run unit -- tests/reference/examples --update';
const recorded = Object.values(exampleVersions).flatMap((versions = []) => versions);

describe('the versions of examples that are kept for earlier work', () => {
  it(`include the present ones (${COMMAND} adds them)`, async () => {
    const edition = 1 + Math.max(...recorded.map((version) => version.edition));
    const updated = { ...exampleVersions };
    for (const { id, question, description, document } of examples) {
      const versions = updated[id] ?? [];
      const latest = versions.at(-1);
      if (!latest || versionOf(latest.document) !== versionOf(document))
        updated[id] = [...versions, { edition, question, description, document }];
    }
    const entries = Object.keys(updated)
      .sort()
      .map((id) => `"${id}": [\n${updated[id]?.map((version) => JSON.stringify(version)).join(',\n')}\n]`);
    await expect(`{\n${entries.join(',\n')}\n}\n`).toMatchFileSnapshot(
      '../../src/document/links/exampleVersions.json',
      `An example's runs have changed. Record them with: ${COMMAND}`,
    );
  });

  it('still open', () => {
    expect(recorded.length).toBeGreaterThan(examples.length);
    for (const { document } of recorded) expect(() => loadJson(document), document.example).not.toThrow();
  });
});
