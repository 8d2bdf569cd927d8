/** After an action, the headline gives the run's main figure with and without it. */
import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { remarkOnActions, statesActions } from '../../src/document/settle.ts';
import type { Command } from '../../src/engine/contract/command.ts';
import { headlineOf } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';

const crash = (time: number, agent: number): Command => ({ time, do: 'crash', agent });

/** An example with the same actions in each of its runs. */
function act(id: string, ...commands: Command[]): PlaygroundDocument {
  const { document } = findExample(id);
  return { ...document, commands, pinned: document.pinned.map((run) => ({ ...run, commands })) };
}

const textOf = async (document: PlaygroundDocument) => (await headlineOf(document)).text;

it('does not say that the replicas agree while nothing commits', async () => {
  const document = act('pbft', crash(0.2, 1), crash(0.2, 2));
  expect(await textOf(document)).toBe(
    'By the end of this run, the committed commands come to 1 with your crashes, and 69 without.',
  );
  expect(remarkOnActions(document)).toBe('without your crashes');
});

it('names the design that moved most, with the work that its time leaves out', async () => {
  expect(await textOf(act('microservices', crash(6, 1)))).toMatch(
    /^By the end of this run, the mean latency for Microservices is [\d.]+ s with your crash, and \d+ ms without\. But \d\d% of requests fail or get no full answer, against 0%\.$/,
  );
});

it('leaves the crashes out of the name of the only design that has them', async () => {
  const document = { ...findExample('microservices').document, commands: [crash(10, 4), crash(10, 5)] };
  expect(await textOf(document)).toContain('the mean latency for Microservices is ');
});

it('says that a crash changed nothing, or no more than chance does', async () => {
  expect(await textOf(act('raft', crash(0.3, 1)))).toMatch(/is 219 ms with and without your crash\.$/);
  expect(await textOf(act('majority-vote', crash(120, 1)))).toMatch(/without, which may be chance\.$/);
});

it('covers a crash of the leader past the end of the example', async () => {
  expect(await textOf(act('raft', { ...crash(4, 0), role: 'leader' }))).toMatch(
    /is 4\d\d ms with your crash, and 219 ms without\.$/,
  );
});

it('counts a recovery as part of its crash, and leaves Design a team its diagnosis', () => {
  const recovered = act('raft', crash(1, 0), { time: 2, do: 'restart', agent: 0 });
  expect([statesActions(recovered), remarkOnActions(recovered)]).toEqual([true, 'without your crash']);
  const team = act('design-a-team', crash(1, 0));
  expect([statesActions(team), remarkOnActions(team)]).toEqual([false, 'without your crash']);
});
