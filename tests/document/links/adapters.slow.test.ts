import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

/** Imports a script as if it were called with `--json FILE`, and returns what it wrote. */
async function runAdapter(load: () => Promise<unknown>): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'adapter-'));
  const out = join(folder, 'results.json');
  const { argv } = process;
  onTestFinished(() => {
    process.argv = argv;
    vi.restoreAllMocks();
    rmSync(folder, { recursive: true });
  });
  vi.spyOn(console, 'log').mockImplementation(() => undefined);
  process.argv = ['node', 'script', '--seeds', '2', '--threads', '0', '--json', out];
  await load();
  return readFileSync(out, 'utf8');
}

it('duel reports team minus single agent for both kinds of task', async () => {
  const results = JSON.parse(await runAdapter(() => import('../../../src/node/tools/duel.ts')));
  expect(results).toMatchObject([{ position: 'Independent parts' }, { position: 'Step by step' }]);
  for (const { single, team, difference, parts } of results) {
    expect(difference.mean).toBeCloseTo(team.mean - single.mean);
    expect(difference.high - difference.mean).toBeCloseTo(difference.mean - difference.low);
    expect(parts.length).toBeGreaterThan(0);
  }
});

it('laws finds that turns grow with team size in all four architectures', async () => {
  const { turns, density, errors } = JSON.parse(
    await runAdapter(() => import('../../../src/node/tools/laws.ts')),
  );
  expect(turns).toHaveLength(4);
  for (const { exponent } of turns) expect(exponent).toBeGreaterThan(0);
  expect(density.slope).toBeTypeOf('number');
  expect(errors[0]).toEqual({ architecture: 'independent', task: expect.any(Number), trace: null });
});

it('cli writes a launcher for each released command', async () => {
  const commands = ['lab', 'duel', 'laws', 'evidence', 'swarm', 'calibrate'];
  for (const command of commands) rmSync(`dist-cli/${command}.js`, { force: true });
  await import('../../../src/node/tools/legacy/launchers.mjs');
  for (const command of commands) {
    expect(readFileSync(`dist-cli/${command}.js`, 'utf8')).toContain(`fileURLToPath(runner), '${command}'`);
  }
});
