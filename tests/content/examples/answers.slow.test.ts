import { expect, it } from 'vitest';
import { followCommands } from '../../../src/document/linkedRuns.ts';
import { subjectOfHeadline } from '../../../src/document/settle.ts';
import { plainText, say } from '../../../src/content/examples/finding.ts';
import { contrast, YES_IF_BETTER } from '../../../src/content/examples/verdict.ts';
import { createCurve } from '../../../src/analysis/studies/scaling/curve.ts';
import { type Line, readFinding } from '../../../src/findings/finding.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { catalog, findExample, tweak } from '../../app/playground/tweaks.ts';
import { headlineOf } from '../../../src/node/generate/headlines.ts';

function lineOf(outcomes: number[]): Line {
  const measurements = outcomes.map((value): [number, number] => [1, value]);
  return { ...createCurve('', measurements), colourIndex: 0, setting: () => undefined, samples: [] };
}

it.each([
  [[55, 65, 75], [50, 60, 70], 'Yes: it is 65 to 60.'],
  [[50, 60, 70], [55, 65, 75], 'No: it is 60 to 65.'],
  [[51, 61, 71], [50, 60, 70], 'No real difference: it is 61 to 60.'],
  [[95, 40, 90], [50, 60, 70], 'Too close to call: it is 75 to 60.'],
  // A plain 95% interval would exclude zero, but the page allows for its many comparisons.
  [[58, 70, 82], [50, 60, 70], 'Too close to call: it is 70 to 60.'],
  [[90], [10], 'It is 90 to 10.'],
])('seeds %j against %j give “%s”', (first, second, headline) => {
  const [a, b] = readFinding([first, second].map(lineOf), { better: 'more', isPercent: true }, 1).designs;
  expect(plainText(contrast(a, b, YES_IF_BETTER, say`it is ${a.now.mean} to ${b.now.mean}`))).toBe(headline);
});

it.each<[string, string, Value, RegExp]>([
  ['raft', 'network.meanSeconds', 0.13, /^Elections keep failing/],
  ['retry-storm', 'environment.spikeFactor', 2.6, /it takes \d+ servers to recover/],
  [
    'retry-storm',
    'environment.spikeFactor',
    6,
    /it takes 24 servers to recover from a brief spike\. If retries are rationed, 9/,
  ],
  ['retry-storm', 'environment.spikeFactor', 1.5, /^Both systems recover/],
  ['plumtree', 'network.loss', 0.3, /some updates do not reach every agent for Plumtree/],
  ['quorums', 'network.loss', 0.95, /^At 5 agents, no read finishes\.$/],
  [
    'workflow-patterns',
    'environment.failureRate',
    0.5,
    /^At 6 copies, \d+% of runs fail or have not ended\.$/,
  ],
  ['workflow-patterns', 'environment.pattern', 'chain', /^The width changes nothing in this workflow/],
  [
    'microservices',
    'agents',
    3,
    /^At 3 agents, \d+% of requests fail .+ The servers cannot keep up in either run/,
  ],
  ['model-poisoning', 'faults.0.liars', 8, /^Yes: accuracy with 8 attackers .+ \(84% unattacked\)\.$/],
  ['turned', 'faults.0.turning', 0, /^Over 180\ss, a team that talks/],
  ['model-poisoning', 'faults.0.liars', 0, /^Accuracy with no attackers/],
  ['paxos-duel', 'protocol.timeoutMin', 2, /^Not with these timeouts/],
  ['two-phase-commit', 'faults.0.atSeconds', 1.68, /nobody is blocked/],
  ['healthcare', 'agents', 6, /milder cases pile up/],
  ['votes-level-off', 'agents', 32, /^About 16 votes are enough\. More add little, because/],
  [
    'how-far',
    'architecture.lockShare',
    0.3,
    /levels off if they share a lock, and falls beyond 8 servers if they also update/,
  ],
  ['sir-epidemic', 'protocol.contactRate', 0.1, /^Yes: at the peak.*, 3\.\d% are infected with fewer/],
])('%s with %s = %s says %s', { timeout: 60_000 }, async (id, path, value, sentence) => {
  expect((await headlineOf(tweak(findExample(id).document, path, value))).text).toMatch(sentence);
});

it.each(['partition', 'raft', 'gossip', 'quorums'])(
  '%s has the same finding after a crash, under a headline about the crash',
  async (id) => {
    const { document } = findExample(id);
    const commands: Command[] = [{ do: 'crash', agent: 0, time: 1 }];
    const pinned = followCommands(catalog, document, commands);
    const crashed = { ...document, commands, pinned };
    expect(await headlineOf(subjectOfHeadline(crashed))).toEqual(await headlineOf(document));
    expect((await headlineOf(crashed)).text).toContain('your crash');
  },
);
