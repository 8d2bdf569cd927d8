import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { root } from '../../helpers/source.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

const file = createTempFolder();
const scenario = file('gossip.json', gossip.scenario);
/** Half a simulated second of a continuous stream of updates, which never ends by itself. */
const endless = { ...(gossip.scenario as object), environment: { id: 'facts', meanSeconds: 1 } };

it('studies a saved file and prints a summary', async () => {
  const { code, out, error } = await murmuration(
    ...['study', scenario, '--vary', 'agents=8,16', '--vary', 'network.meanSeconds=0.1,0.2'],
    ...[
      '--design',
      'gossip:',
      '--design',
      'tell everyone: protocol.id=flooding',
      '--metric',
      'world.seconds,sent',
    ],
    ...['--seeds', '3'],
  );
  // Piped output has only the results, without a progress bar.
  expect({ code, error }).toEqual({ code: 0, error: '' });
  const lines = out.split('\n').map((line) => line.trim().split(/ {2,}/));
  expect(lines[0]).toEqual([
    'agents',
    'network.meanSeconds',
    'design',
    'seeds',
    'ended',
    'world.seconds',
    'sent',
  ]);
  // The second --vary adds a column beside the first.
  expect(lines[8].slice(0, 6)).toEqual(['16', '0.2', 'tell everyone', '3', 'converged', '0.2']);
  expect(out).toContain('24 of 24 runs, engine');
});

it('opens files with commands, question links and v1 links', async () => {
  const saved = file('moment.json', {
    scenario: gossip.scenario,
    commands: [{ time: 0, do: 'crash', agent: 7 }],
  });
  expect((await murmuration('run', saved)).out).toMatch(/world\.alive +7 /);
  const old = deflateRawSync(JSON.stringify({ scenario: gossip.scenario })).toString('base64url');
  const [byLink, byFile, question] = await Promise.all([
    murmuration('run', `https://lab.example/#v1.${old}`, '--json'),
    murmuration('run', scenario, '--json'),
    murmuration('validate', 'https://lab.example/#how-many?agents=4&side=talk'),
  ]);
  expect(byLink.out).toBe(byFile.out);
  expect(question.out).toContain('can run, 4 agents');
});

it('opens a question with a replaced module from its link and from a first-format file', async () => {
  const address = 'how-many?agents=4&side=talk&population.id=specialists';
  const saved = file('specialists.json', { address, scenario: loadLink(address).document.scenario });
  const [byLink, byFile] = await Promise.all([
    murmuration('run', address, '--json'),
    murmuration('run', saved, '--json'),
  ]);
  expect(byLink.out).toContain('stepsRight');
  expect(JSON.parse(byFile.out)).toEqual(JSON.parse(byLink.out));
});

it('runs for the requested duration even after converging', async () => {
  const { out } = await murmuration('run', scenario, '--seconds', '40', '--json');
  expect(JSON.parse(out)).toMatchObject({ ended: 'converged', measures: { 'world.seconds': 40 } });
  const open = await murmuration('run', file('endless.json', endless), '--seconds', '2', '--json');
  expect(JSON.parse(open.out).measures['world.seconds']).toBe(2);
});

it.each([
  ['a mistyped measure', ['--metric', 'snet'], 'measure: snet; unknown metric; expected one of'],
  ['a measure of two layers', ['--metric', 'seconds'], 'expected one of environment.seconds, world.seconds'],
  [
    'seeds as a thing to vary',
    ['--metric', 'sent', '--vary', 'seed=1,2'],
    'vary.seed: the seed cannot be varied',
  ],
  ['a path given twice', ['--vary', 'agents=1', '--vary', 'agents=2'], 'agents is given twice'],
  [
    'an unknown path',
    ['--metric', 'sent', '--vary', 'agnets=1'],
    'vary.agnets: no design has it; expected one of',
  ],
  ['an invalid shard', ['--metric', 'sent', '--shard', '9/8'], 'shard: 9/8; expected an index and a count'],
  ['a table of no known kind', ['--metric', 'sent', '--out', file('runs.txt')], 'ends in .jsonl or .csv'],
  ['an unknown option', ['--sweep', 'agents=1'], "unknown option '--sweep'"],
])('rejects %s before the first run', async (_, options, words) => {
  const asked = options.includes('seconds') ? 'how-many' : scenario;
  const out = file('never.csv');
  const { code, error } = await murmuration('study', asked, '--out', out, ...options);
  expect(code).toBe(2);
  expect(error).toContain(words);
  expect(error).not.toMatch(/\n\s+at /);
  expect(existsSync(out)).toBe(false);
});

it('builds safely from two processes at once', async () => {
  const builds = file('builds');
  const script = `import { built } from './src/node/tools/cli.mjs'; process.stdout.write(await built('murmuration', ${JSON.stringify(builds)}));`;
  const build = () =>
    new Promise<string>((resolve) => {
      const child = spawn(process.execPath, ['--input-type=module', '-e', script], { cwd: root });
      let out = '';
      child.stdout.on('data', (text) => (out += text));
      child.on('close', (code) => resolve(code === 0 ? out : `exit ${code}`));
    });
  const [one, other] = await Promise.all([build(), build()]);
  expect(one).toBe(other);
  expect(readdirSync(builds)).toHaveLength(1);
  expect(readdirSync(one)).toContain('murmuration.js');
});
