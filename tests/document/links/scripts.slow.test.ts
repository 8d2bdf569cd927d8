import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../../../src/node/package/run.ts';
import { flagsOf } from '../../helpers/command.ts';
import { readCorpus, team } from './fixtures.ts';
import { BUILD_TIMEOUT_MS } from './releases.ts';

it(
  'lab accepts its original arguments and agrees with the library',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'lab-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const out = join(folder, 'results.json');
    const flags =
      '--scenario - --sweep agents=2,3 --against population.id=alike --replicates 2 --seconds 3000 --jobs 1';
    const printed = execFileSync(
      process.execPath,
      ['src/node/tools/cli.mjs', 'lab', ...flags.split(' '), '--json', out],
      { input: JSON.stringify(team), encoding: 'utf8', stdio: 'pipe' },
    );
    expect(printed).toMatch(/^success:\nagents/);
    const [column] = JSON.parse(readFileSync(out, 'utf8'));
    const { measures } = run({ ...team, population: { id: 'alike' } }, { seed: team.seed + 1 });
    expect(column.points[1].runs[1]).toMatchObject({
      seconds: measures['world.seconds'],
      metrics: { success: measures['environment.allRight'] },
    });
  },
  BUILD_TIMEOUT_MS,
);

it.each(Object.entries<string[]>(JSON.parse(readCorpus('flags'))))(
  'the command "%s" keeps its released flags',
  async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  },
  BUILD_TIMEOUT_MS,
);
